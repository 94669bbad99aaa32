-- A signalling NaN keeps its bits.
SELECT reinterpretAsUInt32(reinterpretAsFloat32(0x7f800001)), reinterpretAsUInt32(reinterpret(materialize(0xff800001), 'Float32'));
SELECT reinterpretAsUInt32(reinterpretAsFloat32(0x7fc00001)), reinterpretAsUInt32(toFloat32(nan));
