-- Equalities that no type is exact for, and functions of the order of rows in ARRAY JOIN and in keys of joins.
CREATE TABLE w (k UInt8, f Float64, n Int64) ENGINE = MergeTree ORDER BY k;
INSERT INTO w VALUES (1,9007199254740992,7),(2,0,8),(3,-0.,0),(4,5,1);
SELECT k, (SELECT count() FROM w b WHERE b.f=a.n) c FROM w a ORDER BY k;
SELECT k, (SELECT count() FROM (SELECT toDecimal128(1,20)+toDecimal128('0.00000000000000000001',20)*number d FROM numbers(3)) b WHERE b.d=toFloat64(a.k)) c FROM w a ORDER BY k;
SELECT number n, r FROM numbers(6) ARRAY JOIN [rowNumberInAllBlocks()] AS r WHERE n%2=1;
SELECT * FROM (SELECT number n, arrayJoin([rowNumberInAllBlocks()]) r FROM numbers(6)) WHERE n%2=1;
SELECT a.k, b.k FROM w a JOIN w b ON a.k+rowNumberInAllBlocks()=b.k WHERE a.k%2=0 ORDER BY 1;
SELECT materialize(toDate32('2020-01-01')) IN (1577836800) x;
SELECT k, EXISTS(SELECT 1 FROM w b WHERE b.k=a.k AND b.f < 9007199254740993 AND b.f >= 9007199254740992.) e FROM w a ORDER BY k;
