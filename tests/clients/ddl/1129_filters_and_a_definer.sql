-- The reader's additional_table_filters do not reach into a view that has a definer.
CREATE TABLE p (k UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO p VALUES (1), (2), (3);
CREATE VIEW invoked SQL SECURITY INVOKER AS SELECT * FROM p;
CREATE VIEW defined DEFINER = CURRENT_USER AS SELECT * FROM invoked WHERE k IN (SELECT k FROM p);
CREATE VIEW around AS SELECT * FROM defined;
CREATE VIEW own DEFINER = CURRENT_USER AS SELECT * FROM p SETTINGS additional_table_filters = {'p': 'k = 2'};
CREATE VIEW above DEFINER = CURRENT_USER AS SELECT * FROM p WHERE k > {least:UInt8};
SELECT count() FROM invoked SETTINGS additional_table_filters = {'p': 'k = 1'};
SELECT count() FROM defined SETTINGS additional_table_filters = {'p': 'k = 1'};
SELECT count() FROM defined SETTINGS additional_table_filters = {'p': 'k = 1', 'defined': 'k < 3'};
SELECT count() FROM around SETTINGS additional_table_filters = {'p': 'k = 1'};
SELECT * FROM own SETTINGS additional_table_filters = {'p': 'k = 1'};
SELECT count() FROM above(least = 0) SETTINGS additional_table_filters = {'p': 'k = 1'};
CREATE MATERIALIZED VIEW follower ENGINE = Memory DEFINER = CURRENT_USER AS SELECT k FROM p;
INSERT INTO p SETTINGS additional_table_filters = {'p': 'k = 4'} VALUES (4), (5);
SELECT * FROM follower ORDER BY k;
