-- Signs and marks of deletion that a view gives are checked as those of an INSERT: FINAL would leave such rows out in silence.
CREATE TABLE source (k String, version UInt8, mark Int8) ENGINE = Null;
CREATE TABLE marked (k String, version UInt8, deleted UInt8) ENGINE = ReplacingMergeTree(version, deleted) ORDER BY k;
CREATE MATERIALIZED VIEW to_marked TO marked AS SELECT k, version, mark AS deleted FROM source;
INSERT INTO source VALUES ('a', 1, 0), ('b', 1, 1);
INSERT INTO source VALUES ('c', 1, 0), ('d', 1, 2);
INSERT INTO source SETTINGS materialized_views_ignore_errors = 1 VALUES ('e', 1, 2);
INSERT INTO source SETTINGS optimize_on_insert = 0 VALUES ('f', 1, 2);
SELECT * FROM marked ORDER BY k;
DROP VIEW to_marked;
DROP TABLE marked;

CREATE MATERIALIZED VIEW signed ENGINE = CollapsingMergeTree(mark) ORDER BY k AS SELECT k, mark FROM source;
INSERT INTO source VALUES ('a', 1, 1), ('b', 1, -1);
INSERT INTO source VALUES ('c', 1, 1), ('d', 1, 0);
SELECT * FROM signed ORDER BY k;
DROP VIEW signed;

-- A sign that the view forgets is 0.
CREATE TABLE collapsing (k String, sign Int8) ENGINE = CollapsingMergeTree(sign) ORDER BY k;
CREATE MATERIALIZED VIEW to_collapsing TO collapsing AS SELECT k FROM source;
INSERT INTO source VALUES ('a', 1, 1);
SELECT * FROM collapsing ORDER BY k;
DROP VIEW to_collapsing;

-- With versions any sign is taken.
CREATE MATERIALIZED VIEW versioned ENGINE = VersionedCollapsingMergeTree(mark, version) ORDER BY k AS SELECT * FROM source;
INSERT INTO source VALUES ('a', 1, 2);
SELECT * FROM versioned;
