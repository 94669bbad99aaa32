-- Rows are folded as they are stored, expired or not; what a TTL reads is stored when it is applied.

-- GROUP BY sees the amounts.
CREATE TABLE g6 (k UInt8, t DateTime, v UInt64 TTL t + INTERVAL 1 DAY, tot UInt64) ENGINE=SummingMergeTree ORDER BY (k,t) TTL t + INTERVAL 1 DAY GROUP BY k SET tot=sum(tot)+sum(v);
INSERT INTO g6 VALUES (1,'2020-01-01 00:00:00',1,0),(1,'2020-02-01 00:00:00',2,0);
OPTIMIZE TABLE g6 FINAL;
SELECT * FROM g6;

-- Nothing goes while TTL merges are stopped.
CREATE TABLE s1 (k UInt8, t DateTime, v UInt64 TTL t + INTERVAL 1 DAY) ENGINE=SummingMergeTree ORDER BY k;
SYSTEM STOP TTL MERGES s1;
INSERT INTO s1 VALUES (1,'2020-01-01 00:00:00',5),(2,'2020-01-01 00:00:00',7);
INSERT INTO s1 VALUES (1,'2020-01-01 00:00:00',3);
OPTIMIZE TABLE s1 FINAL;
ALTER TABLE s1 MODIFY COLUMN v REMOVE TTL;
SELECT * FROM s1 ORDER BY k;

-- A version that has expired still decides.
CREATE TABLE r1 (k UInt8, t DateTime, ver UInt64 TTL t + INTERVAL 1 DAY, s String) ENGINE=ReplacingMergeTree(ver) ORDER BY k;
SYSTEM STOP TTL MERGES r1;
INSERT INTO r1 VALUES (1,'2020-01-01 00:00:00',5,'five');
INSERT INTO r1 VALUES (1,'2020-01-01 00:00:00',3,'three');
SELECT s FROM r1 FINAL;
OPTIMIZE TABLE r1 FINAL;
SELECT s FROM r1;

-- A later default moves no TTL.
CREATE TABLE ef (k UInt8, t DateTime) ENGINE=MergeTree ORDER BY k;
INSERT INTO ef VALUES (1,'2020-01-01 00:00:00');
ALTER TABLE ef ADD COLUMN days UInt16 DEFAULT 10000;
ALTER TABLE ef MODIFY TTL t + toIntervalDay(days) SETTINGS mutations_sync=2;
ALTER TABLE ef MODIFY COLUMN days DEFAULT 30;
OPTIMIZE TABLE ef FINAL;
SELECT * FROM ef;

-- FINAL hides values by the time of the folded row.
CREATE TABLE latest (k UInt8, t SimpleAggregateFunction(max, DateTime), v SimpleAggregateFunction(sum, UInt64) TTL t + INTERVAL 1 DAY, twice ALIAS v * 2) ENGINE = AggregatingMergeTree ORDER BY k;
SYSTEM STOP MERGES latest;
INSERT INTO latest VALUES (1, '2020-01-01 00:00:00', 5);
INSERT INTO latest VALUES (1, '2090-01-01 00:00:00', 3);
SELECT k, v, twice FROM latest FINAL WHERE v > 0;

-- A row without a partner has the default of the type, not that of a column which has expired.
CREATE TABLE sevens (k UInt64, t DateTime, v UInt8 DEFAULT 7 TTL t + INTERVAL 1 DAY) ENGINE = MergeTree ORDER BY k;
INSERT INTO sevens VALUES (1, '2090-01-01 00:00:00', 1);
SELECT number, v FROM numbers(2) AS n LEFT JOIN sevens ON number = k ORDER BY number;
SELECT number, v FROM numbers(2) AS n LEFT JOIN sevens ON number = k ORDER BY number SETTINGS join_use_nulls = 1;
