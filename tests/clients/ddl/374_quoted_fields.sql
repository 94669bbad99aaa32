-- Fields by the rule Quoted are in SQL's notation also where nobody has told their type.
SET format_custom_escaping_rule = 'Quoted', format_custom_field_delimiter = '|';
SELECT * FROM format(CustomSeparated, $$1|[1, NULL]|['a]', 'b\'|']|(1, 'x)')|{'k':[2]}
NULL|[]|[]|(2, 'y')|{}
$$);
SELECT * FROM format(CustomSeparated, '-1.5|nan|-inf|true|+3\n2.|1|1|false|4\n');
SELECT * FROM format(CustomSeparatedWithNames, 'b UInt8', $$'a'|'b'|'c'
['x', NULL]|1|NULL
({'|':(1, 2)}, 3)|2|inf
$$);
SELECT * FROM format(CustomSeparated, '1|[2\n');
