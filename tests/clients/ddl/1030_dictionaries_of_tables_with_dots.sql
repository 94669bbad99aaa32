-- The TABLE of a source is one name, whatever is in it.
CREATE TABLE `service.teams` (k UInt64, v String) ORDER BY k;
INSERT INTO `service.teams` VALUES (1, 'x');
CREATE DICTIONARY d (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'service.teams')) LAYOUT(HASHED()) LIFETIME(0);
SELECT dictGet(d, 'v', 1);
DROP TABLE `service.teams`;
CREATE DICTIONARY one (dummy UInt64) PRIMARY KEY dummy SOURCE(CLICKHOUSE(TABLE 'system.one')) LAYOUT(HASHED()) LIFETIME(0);
SELECT * FROM one;
