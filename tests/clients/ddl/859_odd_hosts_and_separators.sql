-- Brackets of a host that are not closed, and all else around them.
SELECT s, domainRFC(s) AS host, portRFC(s) AS port FROM (SELECT arrayJoin(['//a.b@[1', '//a.b@[:', '//u@[a', '//u:p@[::1]:80/', '//[::1]:80', '//[]', '//[a.b]']) AS s);
WITH ['@[', '@', '[', ']', ':', '.', 'a', '/', 'a.b', '1', '?', '%', ' '] AS parts SELECT sum(cityHash64(domainRFC(s))) AS hosts, sum(portRFC(s)) AS ports, sum(cityHash64(topLevelDomainRFC(s))) AS tops FROM (SELECT '//' || arrayStringConcat(arrayMap(i -> parts[1 + cityHash64(number, i) % 13], range(1 + number % 8))) AS s FROM numbers(40000));
-- Only a pattern without any text splits into bytes.
SELECT splitByRegexp('\\Q', 'abc') AS a, splitByRegexp('\\Q\\E', 'abc') AS b, splitByRegexp('', 'abc') AS c;
