-- values() refuses what CAST would cut or wrap.
SELECT * FROM values('a Date', 1, 65535);
SELECT * FROM values('a Date', 100000);
SELECT * FROM values('a Nullable(Date)', 100000, NULL);
SELECT * FROM values('a Date', -1);
SELECT * FROM values('a Date', 1.5);
SELECT * FROM values('a Date', toDateTime(1000000, 'UTC'), toDate32(5), '2020-01-01');
SELECT * FROM values('a Date', toDate32('1950-01-01'));
SELECT * FROM values('a Date32', 2932896, -719528, 100000, toDate(5));
SELECT * FROM values('a Date32', 2932897);
SELECT * FROM values('a Date32', -719529);
SELECT * FROM values('a DateTime(''UTC'')', 4294967295, 0, toDateTime(5, 'Asia/Tokyo'));
SELECT * FROM values('a DateTime', 10000000000);
SELECT * FROM values('a DateTime', -1);
SELECT * FROM values('a DateTime', 1.5);
SELECT * FROM values('a DateTime', toDateTime64(1.5, 3));
SELECT * FROM values('a DateTime64(9)', 100000000000);
SELECT * FROM values('a DateTime64(9)', toDecimal64(100000000000, 1));
SELECT * FROM values('a Int8', '-1', '+1', 1., toInt256(-128), true, toDate(3), CAST('a', 'Enum16(''a'' = 3)'));
SELECT * FROM values('a UInt8', '256');
SELECT * FROM values('a UInt8', toDecimal32(1.5, 1));
SELECT * FROM values('a UInt8', toInt128(256));
SELECT * FROM values('a UInt8', toDate(300));
SELECT * FROM values('a Int8', CAST('a', 'Enum16(''a'' = 300)'));
SELECT * FROM values('a Int128', 1., 5, -5, toUInt256(7));
SELECT * FROM values('a Int128', 1.5);
SELECT * FROM values('a UInt128', -1);
SELECT * FROM values('a LowCardinality(Nullable(UInt8))', toNullable(1), NULL, 2.);

-- Inside of arrays, tuples and maps; there it is NULL where it may be.
SELECT * FROM values('a Array(Int8), b Array(Float32), c Array(Bool)', ([1., -2], [0.1], [2]), ([], [16777217], [0]));
SELECT * FROM values('a Array(UInt8)', [256]);
SELECT * FROM values('a Array(UInt8)', [1.5]);
SELECT * FROM values('a Array(UInt8)', ['256']);
SELECT * FROM values('a Array(Int128)', [1.5]);
SELECT * FROM values('a Array(Date)', [100000]);
SELECT * FROM values('a Array(Date)', [toDateTime(1000000, 'UTC')]);
SELECT * FROM values('a Array(Date)', [toDateTime64(1000000, 3, 'UTC')]);
SELECT * FROM values('a Map(UInt8, UInt8)', map(256, 1));
SELECT * FROM values('a Tuple(UInt8, UInt8), b UInt8', ((256, 1), 1));
SELECT * FROM values('a Array(Nullable(Date)), b Array(Nullable(Int128)), c Array(Nullable(UInt8))', ([100000, 1], [1.5, 1], ['256', '1']));

-- Without a structure nothing is lost.
SELECT * FROM values((1, toDate(1), [1], toDecimal32(1.5, 1)), (-300, toDate32(-1), [-1], 2));
