-- What `toTime` means in a view is settled when that is made under `use_legacy_to_time`.
CREATE TABLE s (t DateTime) ENGINE = MergeTree ORDER BY t;
SET use_legacy_to_time = 1;
CREATE VIEW v AS SELECT toTime(t) AS x, toTime(t), toTime(t) + 1, t FROM s WHERE toTime(t) > 86400;
CREATE VIEW inside AS SELECT `toTime(t)` FROM (SELECT toTime(t) FROM s);
CREATE MATERIALIZED VIEW m ENGINE = Memory AS SELECT toTime(t) AS x, toTime(t) FROM s;
CREATE VIEW without AS SELECT toTime(t) AS x FROM s SETTINGS use_legacy_to_time = 0;
SET use_legacy_to_time = 0;
CREATE VIEW own AS SELECT toTime(t) AS x FROM s SETTINGS use_legacy_to_time = 1;
INSERT INTO s VALUES ('2020-01-02 03:04:05');
SELECT * FROM v;
SELECT * FROM inside;
SELECT * FROM m;
SELECT * FROM without;
SELECT * FROM own;
SHOW CREATE v;
SHOW CREATE own;
