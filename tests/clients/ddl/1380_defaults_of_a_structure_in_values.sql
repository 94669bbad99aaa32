-- NULL in Values is the DEFAULT of a structure whatever `input_format_defaults_for_omitted_fields` says; not so in other formats, nor in an INSERT.
SELECT * FROM format(Values, 'a Int8 DEFAULT 5, b Int8', '(NULL, 1), (2, NULL)') SETTINGS input_format_defaults_for_omitted_fields = 0;
SELECT * FROM format(Values, 'a Int8 DEFAULT b + 1, b Int8, e Enum8(''a'' = 1, ''b'' = 2) DEFAULT ''b''', '(NULL, 1, NULL)') SETTINGS input_format_defaults_for_omitted_fields = 0;
SELECT * FROM format(JSONEachRow, 'a Int8 DEFAULT 5, b Int8', '{"a":null} {"b":1}') SETTINGS input_format_defaults_for_omitted_fields = 0;
CREATE TABLE t (a Int8 DEFAULT 5, b Int8) ENGINE = Memory;
INSERT INTO t SETTINGS input_format_defaults_for_omitted_fields = 0 VALUES (NULL, 1);
SELECT * FROM t;
