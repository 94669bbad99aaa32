-- Zeros before the numbers of an IPv4 address, in the functions that do not fail.
SELECT s, toIPv4OrNull(s), toIPv4OrZero(s), toIPv6OrNull(s), toIPv6OrZero(s) FROM (SELECT arrayJoin(['010.0.0.1', '1.2.3.04', '0001.2.3.4', '1.2.3.00004', '::ffff:01.2.3.4', '1::01.2.3.4']) AS s);
