SELECT arrayFold((a,x)->l,range(number),l) r, toTypeName(r) FROM (SELECT number, toLowCardinality(toString(number)) l FROM numbers(3));
SELECT arrayFold((a,x)->upper(a),range(number),l) r, toTypeName(r) FROM (SELECT number, toLowCardinality(toString(number)) l FROM numbers(3));
SELECT arrayFold((a,x)->a,range(number),l) r, toTypeName(r) FROM (SELECT number, toLowCardinality(toString(number)) l FROM numbers(3));
SELECT arrayFold((a,x)->a,[1,2],l) r, toTypeName(r) FROM (SELECT number, toLowCardinality(toString(number)) l FROM numbers(3));
SELECT arrayFold((a,x)->a,[1,2],[l]) r, toTypeName(r) FROM (SELECT number, toLowCardinality(toString(number)) l FROM numbers(3));
SELECT arrayFold((a,x)->l,range(number),'') FROM (SELECT number, toLowCardinality(toString(number)) l FROM numbers(3));

SELECT addMonths(toDateTime(61,'America/New_York'),0), addDays(toDateTime(61,'America/New_York'),0), addYears(toDateTime(61,'America/New_York'),0),addMonths(toDateTime(61,'America/New_York'),1);
SELECT n, toUInt32(addMonths(toDateTime(t,'America/New_York'),n)), toUInt32(addYears(toDateTime(t,'America/New_York'),n)), toUInt32(addQuarters(toDateTime(t,'America/New_York'),n)) FROM values('t UInt32, n Int32',(61,0),(61,-1),(2678461,-1),(2678461-7200,-1),(2678461-86400,-1),(31536061,-1),(31536061-7200,-1),(31536061,-12),(31536061-7200,-12),(31536061,-4));

SELECT toUnixTimestamp(makeDateTime(1969,12,31,19,1,1,'America/New_York'));
SELECT toUInt32(makeDateTime(y,m,d,h,1,1,'America/New_York')), toUInt32(YYYYMMDDhhmmssToDateTime(y*10000000000+m*100000000+d*1000000+h*10000+101,'America/New_York')), toUInt32(makeDateTime(y,m,d,h,1,1,'UTC')) FROM values('y Int64,m Int64,d Int64,h Int64',(1969,12,31,19),(1969,12,31,18),(1969,12,30,19),(1969,12,31,30),(1969,12,30,60),(1969,11,31,23),(1968,12,31,23),(1969,1,1,99),(1969,12,28,99));
SELECT arrayFold((a, x) -> concat(a, x), ['a'], toLowCardinality(toString(number))) FROM numbers(2);
