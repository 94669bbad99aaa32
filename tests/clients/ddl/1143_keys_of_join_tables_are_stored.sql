-- Rows are found by what they store.
CREATE TABLE j (v UInt8, k UInt8 EPHEMERAL) ENGINE = Join(ANY, LEFT, k);
CREATE TABLE j (v UInt8, k UInt8 ALIAS v) ENGINE = Join(ALL, LEFT, v, k);
CREATE TABLE j (v UInt8, k UInt8 MATERIALIZED v + 1) ENGINE = Join(ANY, LEFT, k);
INSERT INTO j VALUES (1), (2);
SELECT joinGet('j', 'v', toUInt8(3));
