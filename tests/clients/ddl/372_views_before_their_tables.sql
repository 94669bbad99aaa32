-- A dump lists definitions by their names: a view with its columns may come before what it reads.
CREATE VIEW busy (host String, n UInt64) AS SELECT host, count() AS n FROM calls GROUP BY host;
CREATE VIEW busiest (host String) AS SELECT host FROM busy ORDER BY n DESC LIMIT 1;
CREATE VIEW owned (owner String) AS SELECT dictGet('ddl.owners', 'owner', 'a') AS owner;
SHOW CREATE busy;
DESCRIBE busiest;
SELECT * FROM busiest;
CREATE TABLE calls (host String) ENGINE = MergeTree ORDER BY host;
INSERT INTO calls VALUES ('a'), ('b'), ('b');
SELECT * FROM busy ORDER BY host;
SELECT * FROM busiest;
CREATE DICTIONARY owners (host String, owner String) PRIMARY KEY host SOURCE(CLICKHOUSE(QUERY 'SELECT ''a'' AS host, ''ops'' AS owner')) LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0);
SELECT * FROM owned;

CREATE VIEW slow (ms UInt32) AS SELECT max(took) AS ms FROM calls;
SELECT * FROM slow;
ALTER TABLE calls ADD COLUMN took UInt8 DEFAULT 7;
SELECT * FROM slow;
CREATE VIEW far (a UInt8) AS SELECT a FROM nowhere.t;
CREATE VIEW chosen (a String) AS SELECT getSetting('SQL_choice') AS a;

-- Without the list there is no other way to know the columns.
CREATE VIEW unlisted AS SELECT a FROM missing;
CREATE VIEW named (a) AS SELECT b FROM missing;
CREATE MATERIALIZED VIEW following TO calls (host String) AS SELECT host FROM missing;

CREATE VIEW hen (a UInt8) AS SELECT a FROM egg;
CREATE VIEW egg (a UInt8) AS SELECT a FROM hen;
SHOW TABLES;
SHOW FILESYSTEM CACHES;
