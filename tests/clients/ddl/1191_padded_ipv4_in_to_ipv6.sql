-- `toIPv6` and comparisons read an IPv4 with zeros before its later numbers, as formats do.
SELECT toIPv6('192.168.001.001') AS a, toIPv6(materialize('1.02.3.4')) AS b, toIPv6(toNullable('1.02.3.4')) AS c;
SELECT s, toIPv6OrNull(s) AS a, toIPv6OrZero(s) AS b, toIPv6OrDefault(s) AS c FROM (SELECT arrayJoin(['1.02.3.4', '0.02.3.0004', '01.2.3.4']) AS s);
SELECT toIPv6('01.2.3.4');
SELECT materialize(toIPv6('1.2.3.4')) = '1.02.3.4' AS same;
SELECT CAST('[\'1.02.3.4\']', 'Array(IPv6)') AS a;
