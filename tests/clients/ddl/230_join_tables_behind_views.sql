-- A Join table keeps the first or the last row of a key, whichever way the rows came.
CREATE TABLE events (k UInt64, v UInt64) ENGINE = MergeTree ORDER BY k;
CREATE TABLE passed (k UInt64, v UInt64) ENGINE = Null;
CREATE TABLE summed (k UInt64, v UInt64) ENGINE = Null;
CREATE TABLE earliest (k UInt64, v UInt64) ENGINE = Join(ANY, LEFT, k);
CREATE TABLE latest (k UInt64, v UInt64) ENGINE = Join(ANY, LEFT, k) SETTINGS join_any_take_last_row = 1;
INSERT INTO earliest VALUES (1, 1);
INSERT INTO latest VALUES (1, 1);
CREATE MATERIALIZED VIEW m1 TO earliest AS SELECT * FROM events;
CREATE MATERIALIZED VIEW m2 TO latest AS SELECT * FROM events;
CREATE MATERIALIZED VIEW m3 TO earliest AS SELECT * FROM passed;
CREATE MATERIALIZED VIEW m4 TO latest AS SELECT * FROM passed;
INSERT INTO events VALUES (1, 2), (2, 2), (3, 2);
INSERT INTO passed VALUES (1, 3), (2, 3), (4, 3);
INSERT INTO earliest VALUES (3, 4), (4, 4);
INSERT INTO latest VALUES (3, 4), (4, 4);
SELECT * FROM earliest ORDER BY k;
SELECT * FROM latest ORDER BY k;
INSERT INTO events VALUES (4, 5);
SELECT joinGet('ddl.latest', 'v', toUInt64(4));

-- Also from a table that fills one which folds rows, and through a chain.
CREATE MATERIALIZED VIEW sums ENGINE = SummingMergeTree ORDER BY k AS SELECT * FROM summed;
CREATE MATERIALIZED VIEW m5 TO passed AS SELECT * FROM summed;
INSERT INTO summed VALUES (3, 6), (4, 6), (5, 6);
INSERT INTO events VALUES (5, 7);
SELECT * FROM earliest ORDER BY k;
SELECT * FROM latest ORDER BY k;

-- Large INSERTs and small ones.
INSERT INTO events SELECT number, 8 FROM numbers(70000);
INSERT INTO events SELECT number, 9 FROM numbers(1000);
SELECT v, count() FROM latest GROUP BY v ORDER BY v;
