-- ZSTD and LZ4HC take negative levels, also as SHOW CREATE writes them.
CREATE TABLE s (a Int32) ENGINE = MergeTree ORDER BY a SETTINGS default_compression_codec = 'ZSTD(-3)', marks_compression_codec = 'LZ4HC(-1)';
SHOW CREATE s;
CREATE TABLE c (a Int32 CODEC(ZSTD(-1)), b Int32 CODEC(ZSTD(-1, 24)), c Int32 CODEC(LZ4HC(-1)), d Int32 CODEC(ZSTD(18446744073709551615))) ENGINE = MergeTree ORDER BY a;
SHOW CREATE c;
INSERT INTO c VALUES (1, 2, 3, 4);
SELECT * FROM c;
CREATE TABLE high (a Int32 CODEC(ZSTD(23))) ENGINE = MergeTree ORDER BY a;
