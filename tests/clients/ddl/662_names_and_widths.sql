-- Elements of tuples that need backticks or escapes.
SELECT CAST((1, 2, 3, 4) AS Tuple(top UInt8, Some UInt8, infinity UInt8, `a\tb\n\\\`'` UInt8)) AS t, toTypeName(t) AS name;
CREATE TABLE named (t Tuple(top UInt8, `a\tb` String)) ENGINE = Memory;
INSERT INTO named VALUES ((1, 'x'));
SELECT t, t.top, tupleElement(t, 'a\tb') AS second FROM named;
SHOW CREATE named;

-- A float that lies exactly between two shortest texts.
SELECT 78.147003173828125, 1e21, 1e20, 1e-7, 0.000001, -0., 1.5e300, 100.;
SELECT formatQuerySingleLine('SELECT 78.147003173828125') AS text;

-- Characters of Unicode 11 and later ones, unassigned and invisible ones, and wide scripts.
SELECT h, visibleWidth(unhex(h)) AS width
FROM (SELECT arrayJoin(['C3A9', 'CC81', 'C2AD', 'CDB8', 'D880', 'E1B3B2', 'E280A8', 'EE8080', 'EFB790', 'F0978080', 'F09B8082', 'F09FA5B0', 'F09FA5B1', 'F09FABA0']) AS h);
