-- Lengths of texts come from the cache the second time. Granules of empty texts share one page, the short last one too.
CREATE TABLE sizes (k UInt32, s String) ENGINE = MergeTree ORDER BY k;
INSERT INTO sizes SELECT number, if(number < 200000, hex(sipHash64(number)), '') FROM numbers(260001);
DELETE FROM sizes WHERE 0;
SELECT sum(length(s)) FROM sizes WHERE k > 259990;
SELECT sum(length(s)), countIf(empty(s)), sum(k * length(s)) FROM sizes;
SELECT sum(length(s)), countIf(empty(s)), sum(k * length(s)) FROM sizes;
