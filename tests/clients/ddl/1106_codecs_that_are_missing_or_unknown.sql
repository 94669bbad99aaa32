-- Experimental codecs are refused by name, and a table's settings name only codecs that exist.
-- ours: codec ZXC
CREATE TABLE z (x Float32 CODEC(ZXC)) ENGINE = MergeTree ORDER BY () SETTINGS enable_zxc_codec = 1;
-- ours: codec Quantized
CREATE TABLE q (x Array(Float32) CODEC(Quantized('int8', 4))) ENGINE = MergeTree ORDER BY () SETTINGS enable_quantized_codec = 1;
CREATE TABLE a (x Float32 CODEC(zxc)) ENGINE = MergeTree ORDER BY ();
CREATE TABLE a (x UInt8) ENGINE = MergeTree ORDER BY x SETTINGS default_compression_codec = 'nope';
CREATE TABLE a (x UInt8) ENGINE = MergeTree ORDER BY x SETTINGS marks_compression_codec = 'LZ4, nope';
CREATE TABLE a (x UInt8) ENGINE = MergeTree ORDER BY x SETTINGS primary_key_compression_codec = 'Delta, LZ4';
CREATE TABLE a (x UInt8) ENGINE = MergeTree ORDER BY x SETTINGS default_compression_codec = 'ZSTD(99)';
CREATE TABLE a (x UInt8) ENGINE = MergeTree ORDER BY x SETTINGS default_compression_codec = 'zstd(3)', marks_compression_codec = '', primary_key_compression_codec = ' none ';
ALTER TABLE a MODIFY SETTING default_compression_codec = 'nope';
ALTER TABLE a MODIFY SETTING default_compression_codec = 'lz4hc';
SHOW CREATE TABLE a;
