-- An integer is a decimal's ticks only where ClickHouse takes it so: elsewhere 5 must not become 0.05.
SELECT * FROM format(Avro, 'a Decimal(18, 2)', unhex('4f626a0102166176726f2e736368656d6184017b2274797065223a227265636f7264222c226e616d65223a2272222c226669656c6473223a5b7b226e616d65223a2261222c2274797065223a226c6f6e67227d5d7d003030303030303030303030303030303002020a30303030303030303030303030303030'));
SELECT * FROM format(Avro, 'a Decimal(20, 2)', unhex('4f626a0102166176726f2e736368656d6184017b2274797065223a227265636f7264222c226e616d65223a2272222c226669656c6473223a5b7b226e616d65223a2261222c2274797065223a226c6f6e67227d5d7d003030303030303030303030303030303002020a30303030303030303030303030303030'));
SELECT * FROM format(Avro, 'a Decimal(40, 2)', unhex('4f626a0102166176726f2e736368656d6184017b2274797065223a227265636f7264222c226e616d65223a2272222c226669656c6473223a5b7b226e616d65223a2261222c2274797065223a226c6f6e67227d5d7d003030303030303030303030303030303002020a30303030303030303030303030303030'));
SELECT * FROM format(BSONEachRow, 'a Decimal(9, 2)', unhex('0c0000001061000500000000'));
SELECT * FROM format(BSONEachRow, 'a Decimal(18, 2)', unhex('0c0000001061000500000000'));
SELECT * FROM format(BSONEachRow, 'a Decimal(20, 2)', unhex('0c0000001061000500000000'));
SELECT * FROM format(BSONEachRow, 'a Decimal(40, 2)', unhex('0c0000001061000500000000'));
SELECT * FROM format(BSONEachRow, 'a Decimal(9, 2)', unhex('10000000126100050000000000000000'));
SELECT * FROM format(BSONEachRow, 'a Decimal(18, 2)', unhex('10000000126100050000000000000000'));
SELECT * FROM format(BSONEachRow, 'a Decimal(20, 2)', unhex('10000000126100050000000000000000'));
SELECT * FROM format(BSONEachRow, 'a Decimal(40, 2)', unhex('10000000126100050000000000000000'));

-- MsgPack has a UUID's bytes in the text's order as an extension, and each half turned round as binary data.
SELECT * FROM format(MsgPack, 'a UUID', unhex('d802000102030405060708090a0b0c0d0e0f'));
SELECT * FROM format(MsgPack, 'a UUID', unhex('c410000102030405060708090a0b0c0d0e0f'));
SELECT * FROM format(MsgPack, 'a UUID', unhex('b0000102030405060708090a0b0c0d0e0f'));
SELECT * FROM format(MsgPack, 'a UUID', concat(unhex('d924'), '00010203-0405-0607-0809-0a0b0c0d0e0f'));
SELECT hex(formatRowNoNewline('MsgPack', toUUID('00010203-0405-0607-0809-0a0b0c0d0e0f'))) AS a SETTINGS output_format_msgpack_uuid_representation = 'ext';
SELECT hex(formatRowNoNewline('MsgPack', toUUID('00010203-0405-0607-0809-0a0b0c0d0e0f'))) AS a SETTINGS output_format_msgpack_uuid_representation = 'bin';
SELECT hex(formatRowNoNewline('MsgPack', toUUID('00010203-0405-0607-0809-0a0b0c0d0e0f'))) AS a SETTINGS output_format_msgpack_uuid_representation = 'str';

-- A setting that is set to its default is changed, until it is set to DEFAULT.
SET join_use_nulls = 0;
SELECT value, changed FROM system.settings WHERE name = 'join_use_nulls';
SET join_use_nulls = DEFAULT;
SELECT value, changed FROM system.settings WHERE name = 'join_use_nulls';
