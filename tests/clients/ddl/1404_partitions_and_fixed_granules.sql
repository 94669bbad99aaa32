-- A table whose granules go by rows alone takes no parts of another kind; its own go anywhere.
CREATE TABLE usual (k Int32) ENGINE = MergeTree ORDER BY k;
CREATE TABLE fixed (k Int32) ENGINE = MergeTree ORDER BY k SETTINGS index_granularity_bytes = 0;
ALTER TABLE fixed ATTACH PARTITION tuple() FROM usual;
INSERT INTO usual VALUES (1);
INSERT INTO fixed VALUES (2);
ALTER TABLE fixed ATTACH PARTITION tuple() FROM usual;
ALTER TABLE fixed REPLACE PARTITION tuple() FROM usual;
ALTER TABLE usual MOVE PARTITION tuple() TO TABLE fixed;
SELECT * FROM fixed;
ALTER TABLE fixed MOVE PARTITION tuple() TO TABLE usual;
SELECT * FROM usual ORDER BY k;
