-- Those of another format than the table's change no rows.
CREATE TABLE a (x UInt8) ENGINE = File(TSV) SETTINGS input_format_csv_skip_first_lines = 1;
CREATE TABLE b (x UInt8) ENGINE = File(CSV) SETTINGS input_format_tsv_skip_first_lines = 1;
CREATE TABLE c (x Float64) ENGINE = File(Parquet) SETTINGS output_format_float_precision = 1;
INSERT INTO a VALUES (1);
INSERT INTO b VALUES (2);
INSERT INTO c VALUES (1.2345);
SELECT * FROM a, b, c;
-- ours: input_format_tsv_skip_first_lines
CREATE TABLE d (x UInt8) ENGINE = File(RawWithNames) SETTINGS input_format_tsv_skip_first_lines = 1;
