-- ASOF LEFT JOIN takes constants in ON, as tools write them.
CREATE TABLE l (k UInt8, t UInt8) ENGINE = MergeTree ORDER BY t;
CREATE TABLE r (k UInt8, t UInt8) ENGINE = MergeTree ORDER BY t;
INSERT INTO l VALUES (1, 1), (1, 4), (2, 5), (1, 9);
INSERT INTO r VALUES (1, 2), (1, 3), (1, 8);
SELECT l.t, r.t FROM l ASOF LEFT JOIN r ON 1 = 1 AND l.k = r.k AND l.t >= r.t ORDER BY l.t;
SELECT l.t, r.t FROM l ASOF LEFT JOIN r ON l.k = r.k AND l.t >= r.t AND l.t < 9 AND 1 ORDER BY l.t;
SELECT l.t, r.t FROM l ASOF LEFT JOIN r ON l.k = r.k AND l.t >= r.t AND 0 ORDER BY l.t;
SELECT l.t, r.t FROM l ASOF LEFT JOIN r ON l.k = r.k AND l.t >= r.t AND NULL ORDER BY l.t;

-- It compares intervals.
SELECT l.t, r.t FROM l ASOF JOIN r ON l.k = r.k AND toIntervalDay(l.t) < toIntervalDay(r.t) ORDER BY l.t;
