-- Parts are not encrypted, and no setting may promise it.
-- ours: codec AES_
CREATE TABLE a (k UInt8) ENGINE = MergeTree ORDER BY k SETTINGS default_compression_codec = 'ZSTD(3), aes_256_gcm_siv';
-- ours: codec AES_
CREATE TABLE b (k UInt8) ENGINE = MergeTree ORDER BY k SETTINGS primary_key_compression_codec = 'AES_256_GCM_SIV';
CREATE TABLE c (k UInt8) ENGINE = MergeTree ORDER BY k SETTINGS default_compression_codec = 'ZSTD(3)';
-- ours: codec AES_
ALTER TABLE c MODIFY SETTING default_compression_codec = 'AES_128_GCM_SIV';
