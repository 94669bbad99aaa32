-- What Superset sends: clickhouse-connect's SQLAlchemy dialect, with literals in place.

-- == data
-- SQL Lab: a table's preview, and a query with its limit
SELECT `id` AS `id`, `person_id` AS `person_id`, `total` AS `total`, `discount` AS `discount`, `status` AS `status`, `created_at` AS `created_at`, `paid_at` AS `paid_at`
FROM `shop`.`orders` ORDER BY `id`
 LIMIT 100

SELECT * FROM shop.products ORDER BY id LIMIT 1001

SELECT * FROM shop.kinds
LIMIT 1001

-- A dataset's samples; the type of an expression; a filter's values and range
SELECT `id` AS `id`, `name` AS `name`, `email` AS `email`, `city` AS `city`, `birth_date` AS `birth_date`, `created_at` AS `created_at`
FROM `shop`.`people` ORDER BY `id`
 LIMIT 1000 OFFSET 50

SELECT count(*) AS `rowcount`
FROM `shop`.`people`

SELECT multiIf(total > 100, 'much', 'little') AS `size`, created_at + INTERVAL 1 DAY AS `next`
FROM `shop`.`orders`
WHERE false

SELECT * FROM (
-- who asked
SELECT total * 2 AS `twice` FROM `shop`.`orders` WHERE false
) AS __superset_type_probe LIMIT 0

SELECT DISTINCT `city` AS `city`
FROM `shop`.`people` ORDER BY `city` ASC
 LIMIT 1000

SELECT min(`total`) AS `min`, max(`total`) AS `max`
FROM `shop`.`orders`

SELECT DISTINCT arrayJoin(`list`) AS `list`
FROM `shop`.`kinds` ORDER BY `list`
 LIMIT 1000

-- Charts over time as 6.1 asks: the name of the bucket hides that of its column, also in WHERE
SELECT dateTrunc('MINUTE', toDateTime("created_at")) AS "created_at", COUNT(*) AS "count"
FROM "shop"."orders"
WHERE "created_at" >= toDateTime('2026-01-01 03:00:00') AND "created_at" < toDateTime('2030-01-01 00:00:00') GROUP BY "created_at" ORDER BY "created_at"
LIMIT 10000

SELECT dateTrunc('DAY', toDateTime("created_at")) AS "created_at", COUNT(*) AS "count"
FROM "shop"."orders"
WHERE "created_at" >= toDateTime('2026-01-01 03:00:00') AND "created_at" < toDateTime('2030-01-01 00:00:00') GROUP BY "created_at" ORDER BY "created_at"
LIMIT 10000

SELECT dateTrunc('WEEK', toDateTime("created_at")) AS "created_at", COUNT(*) AS "count"
FROM "shop"."orders"
WHERE "created_at" >= toDateTime('2026-01-01 03:00:00') AND "created_at" < toDateTime('2030-01-01 00:00:00') GROUP BY "created_at" ORDER BY "created_at"
LIMIT 10000

SELECT dateTrunc('QUARTER', toDateTime("created_at")) AS "created_at", COUNT(*) AS "count"
FROM "shop"."orders"
WHERE "created_at" >= toDateTime('2026-01-01 03:00:00') AND "created_at" < toDateTime('2030-01-01 00:00:00') GROUP BY "created_at" ORDER BY "created_at"
LIMIT 10000

-- More as 6.1.2 sends it: buckets of a Nullable time with a zone, and of a date
SELECT toDateTime(intDiv(toUInt32(toDateTime("paid_at")), 600) * 600) AS "paid_at", COUNT(*) AS "count"
FROM "shop"."orders"
WHERE "paid_at" >= toDateTime('2026-01-02 00:00:00', 'UTC') AND "paid_at" < toDateTime('2026-01-05 00:00:00', 'UTC') GROUP BY "paid_at" ORDER BY "count" DESC, "paid_at"
LIMIT 10000

SELECT dateTrunc('MONTH', toDateTime("paid_at")) AS "paid_at", COUNT(*) AS "count"
FROM "shop"."orders"
WHERE "paid_at" >= toDateTime('2020-01-01 00:00:00', 'UTC') AND "paid_at" < toDateTime('2030-01-01 00:00:00', 'UTC') GROUP BY "paid_at" ORDER BY "count" DESC, "paid_at"
LIMIT 10000

SELECT dateTrunc('YEAR', toDateTime("birth_date")) AS "birth_date", COUNT(*) AS "count"
FROM "shop"."people"
WHERE "birth_date" >= toDate('1990-01-01') AND "birth_date" < toDate('2030-01-01') GROUP BY "birth_date" ORDER BY "count" DESC, "birth_date"
LIMIT 10000

-- The driver asks again for the columns of an empty answer
SELECT * FROM (SELECT dateTrunc('WEEK', toDateTime("birth_date")) AS "birth_date", COUNT(*) AS "count"
FROM "shop"."people"
WHERE "birth_date" >= toDate('2020-01-01') AND "birth_date" < toDate('2030-01-01') GROUP BY "birth_date" ORDER BY "count" DESC
LIMIT 10000) LIMIT 0

-- Filters: with NULL among the values, of a Bool, without regard to case; the values of a map
SELECT COUNT(*) AS "count" FROM "shop"."kinds" WHERE "flag" IS NULL OR "flag" IN (TRUE) LIMIT 10000

SELECT COUNT(*) AS "count" FROM "shop"."kinds" WHERE "flag" IS TRUE LIMIT 10000

SELECT COUNT(*) AS "count" FROM "shop"."products" WHERE NOT lower("title") LIKE lower('%LAMP%') AND NOT ("category" IS NULL) LIMIT 10000

SELECT DISTINCT `tags` AS `column_values` FROM `shop`.`kinds` LIMIT 10000

-- The largest series by two columns, one of them Nullable; by an expression, of a virtual dataset, with a metric that is named by its text
SELECT dateTrunc('MONTH', toDateTime("created_at")) AS "created_at", "status" AS "status", "discount" AS "discount", sum("total") AS "SUM(total)"
FROM "shop"."orders" INNER JOIN (SELECT "status" AS "status__", "discount" AS "discount__", sum("total") AS "mme_inner__"
FROM "shop"."orders"
WHERE "created_at" >= toDateTime('2020-01-01 00:00:00', 'UTC') GROUP BY "status__", "discount__" ORDER BY sum("total") DESC, "status__", "discount__"
LIMIT 5) AS "series_limit" ON "status" = "status__" AND "discount" = "discount__"
WHERE "created_at" >= toDateTime('2020-01-01 00:00:00', 'UTC') GROUP BY "created_at", "status", "discount" ORDER BY "SUM(total)" DESC, "created_at", "status", "discount"
LIMIT 10000

SELECT dateTrunc('MONTH', toDateTime("created_at")) AS "created_at", person_id % 7 AS "group", countIf(status = 'back') / count(*) AS "countIf(status = \'back\') / count(*)"
FROM (SELECT * FROM shop.orders /* all */) AS "virtual_table" INNER JOIN (SELECT person_id % 7 AS "group__", countIf(status = 'back') / count(*) AS "mme_inner__"
FROM (SELECT * FROM shop.orders /* all */) AS "virtual_table" GROUP BY "group__" ORDER BY countIf(status = 'back') / count(*) DESC, "group__"
LIMIT 3) AS "series_limit" ON person_id % 7 = "group__" GROUP BY "created_at", "group" ORDER BY "countIf(status = \'back\') / count(*)" DESC, "created_at", "group"
LIMIT 10000

-- Those of earlier versions: each grain
SELECT toStartOfSecond(toDateTime64(`created_at`, 3)) AS `__timestamp`, count(*) AS `count`
FROM `shop`.`people`
WHERE `created_at` >= toDateTime('2025-11-01 00:00:00', 'UTC') AND `created_at` < toDateTime('2025-11-02 00:00:00', 'UTC') GROUP BY `__timestamp` ORDER BY `__timestamp`
 LIMIT 10000

SELECT toStartOfMinute(toDateTime(`created_at`)) AS `__timestamp`, count(*) AS `count`
FROM `shop`.`orders`
WHERE `created_at` >= toDateTime('2026-01-02 00:00:00', 'UTC') AND `created_at` < toDateTime('2026-01-03 00:00:00', 'UTC') GROUP BY `__timestamp` ORDER BY `count` DESC, `__timestamp`
 LIMIT 10000

SELECT toDateTime(intDiv(toUInt32(toDateTime(`created_at`)), 300)*300) AS `__timestamp`, sum(`quantity`) AS `SUM(quantity)`
FROM `shop`.`orders`
WHERE `created_at` >= toDateTime('2026-01-02 00:00:00', 'UTC') GROUP BY `__timestamp` ORDER BY `SUM(quantity)` DESC, `__timestamp`
 LIMIT 50000

SELECT toDateTime(intDiv(toUInt32(toDateTime(`paid_at`)), 1800)*1800) AS `__timestamp`, sum(`quantity`) AS `SUM(quantity)`
FROM `shop`.`orders`
WHERE `paid_at` IS NOT NULL GROUP BY `__timestamp` ORDER BY `__timestamp`
 LIMIT 50000

SELECT toStartOfHour(toDateTime(`created_at`)) AS `__timestamp`, `status` AS `status`, avg(`total`) AS `AVG(total)`
FROM `shop`.`orders`
WHERE `created_at` >= toDateTime('2026-01-02 00:00:00', 'UTC') AND `created_at` < toDateTime('2026-01-05 00:00:00', 'UTC') AND `status` IN ('new', 'sent') GROUP BY `__timestamp`, `status` ORDER BY `__timestamp`, `status`
 LIMIT 10000

SELECT toStartOfDay(toDateTime(`created_at`)) AS `__timestamp`, `status` AS `status`, sum(`total`) AS `SUM(total)`
FROM `shop`.`orders`
WHERE `created_at` >= toDateTime('2026-01-01 00:00:00', 'UTC') GROUP BY `__timestamp`, `status` ORDER BY `SUM(total)` DESC, `__timestamp`
 LIMIT 10000

SELECT toMonday(toDateTime(`created_at`)) AS `__timestamp`, count(DISTINCT `person_id`) AS `COUNT_DISTINCT(person_id)`
FROM `shop`.`orders` GROUP BY `__timestamp` ORDER BY `__timestamp`
 LIMIT 10000

SELECT toStartOfMonth(toDateTime(`created_at`)) AS `__timestamp`, max(`total`) - min(`total`) AS `range`
FROM `shop`.`orders` GROUP BY `__timestamp` ORDER BY `__timestamp`
 LIMIT 10000

SELECT toStartOfQuarter(toDateTime(`created_at`)) AS `__timestamp`, toStartOfYear(toDateTime(`created_at`)) AS `year`, count(*) AS `count`
FROM `shop`.`people` GROUP BY `__timestamp`, `year` ORDER BY `count` DESC
 LIMIT 10000

-- A grain that keeps the column's name: the alias is what GROUP BY sees
SELECT toStartOfDay(toDateTime(`created_at`)) AS `created_at`, count(*) AS `count`
FROM `shop`.`orders` GROUP BY `created_at` ORDER BY `created_at`
 LIMIT 1000

-- The largest series, by a join with a query of their own
SELECT toStartOfDay(toDateTime(`created_at`)) AS `__timestamp`, `product_id` AS `product_id`, sum(`total`) AS `SUM(total)`
FROM `shop`.`orders` INNER JOIN (SELECT `product_id` AS `product_id__`, sum(`total`) AS `mme_inner__`
FROM `shop`.`orders`
WHERE `created_at` >= toDateTime('2026-01-01 00:00:00', 'UTC') GROUP BY `product_id` ORDER BY `mme_inner__` DESC, `product_id__`
 LIMIT 5) AS `series_limit` ON `product_id` = `product_id__`
WHERE `created_at` >= toDateTime('2026-01-01 00:00:00', 'UTC') GROUP BY `__timestamp`, `product_id` ORDER BY `SUM(total)` DESC, `__timestamp`, `product_id`
 LIMIT 50000

-- Tables, pies, big numbers, pivots
SELECT `status` AS `status`, count(*) AS `count`, sum(`total`) AS `SUM(total)`, sum(`discount`) AS `SUM(discount)`, avg(`quantity`) AS `AVG(quantity)`, count(DISTINCT `product_id`) AS `products`
FROM `shop`.`orders` GROUP BY `status` HAVING ((sum(`total`) > 10)) ORDER BY `count` DESC, `status`
 LIMIT 1000

SELECT `category` AS `category`, quantile(0.9)(price) AS `p90`, median(price) AS `median`, stddevPop(price) AS `deviation`
FROM `shop`.`products` GROUP BY `category` ORDER BY `p90` DESC
 LIMIT 100

SELECT sum(total) FILTER (WHERE status = 'sent') / sum(total) AS `share`
FROM `shop`.`orders`
 LIMIT 50000

SELECT `category` AS `category`, `rating` AS `rating`, count(*) AS `COUNT(*)`
FROM `shop`.`products`
WHERE `category` IS NOT NULL AND `title` ILIKE '%lamp%' OR `price` BETWEEN 10 AND 20 AND `title` NOT LIKE 'Small%' GROUP BY `category`, `rating` ORDER BY `COUNT(*)` DESC, `category` ASC, `rating`
 LIMIT 10000

SELECT count(*) AS `count`
FROM `shop`.`kinds`
WHERE `flag` = true AND hasAny(`list`, array('a', 'b')) AND hasAll(`list`, array('a')) AND length(`list`) > 1 AND `d` = toDate('2026-03-01')
 LIMIT 50000

SELECT CASE WHEN total < 50 THEN 'a: < 50' WHEN total < 200 THEN 'b: < 200' ELSE 'c' END AS `class`, count(*) AS `count`
FROM `shop`.`orders` GROUP BY `class` ORDER BY `class`
 LIMIT 10000

SELECT `person_id` AS `person_id`, sum(`total`) AS `SUM(total)`
FROM `shop`.`orders`
WHERE `person_id` NOT IN (1, 2, 3) AND (`discount` IS NULL OR `discount` != 0) GROUP BY `person_id` ORDER BY `SUM(total)` DESC, `person_id`
 LIMIT 20 OFFSET 10

-- Virtual datasets
SELECT toStartOfDay(toDateTime(`day`)) AS `__timestamp`, `city` AS `city`, sum(`sales`) AS `SUM(sales)`
FROM (SELECT toDate(o.created_at) AS day, p.city AS city, sum(o.total) AS sales
FROM shop.orders AS o
JOIN shop.people AS p ON o.person_id = p.id
GROUP BY day, city) AS `virtual_table`
WHERE `day` >= toDate('2026-01-05') AND `day` < toDate('2026-02-01') GROUP BY `__timestamp`, `city` ORDER BY `__timestamp`, `city`
 LIMIT 10000

WITH `__cte` AS (SELECT category, count() AS n FROM shop.products GROUP BY category)
SELECT `category` AS `category`, sum(`n`) AS `SUM(n)`
FROM (SELECT * FROM __cte) AS `virtual_table` GROUP BY `category` ORDER BY `SUM(n)` DESC, `category`
 LIMIT 1000

SELECT count(*) AS `rowcount`
FROM (SELECT `status` AS `status`
FROM `shop`.`orders` GROUP BY `status`
 LIMIT 50000) AS `rowcount_qry`

-- A sample of a table that is larger than the server lets one query read
SELECT `id` AS `id`
FROM `shop`.`orders` ORDER BY `id`
 LIMIT 5
SETTINGS read_overflow_mode='break'

EXISTS DATABASE `shop`

EXISTS TABLE `shop`.`orders`

SHOW TABLES FROM `shop`

DESCRIBE TABLE `shop`.`products`

SELECT engine, comment FROM system.tables WHERE database = 'shop' AND name = 'products'

SELECT name FROM system.tables WHERE database = 'shop' AND engine IN ('View', 'WindowView') ORDER BY name

SELECT name FROM system.tables WHERE database = 'shop' AND engine = 'MaterializedView' ORDER BY name

-- == server
SELECT version(), timezone()

SELECT name, value, readonly FROM system.settings LIMIT 10000

SELECT 1 AS check

SELECT currentDatabase()

SHOW DATABASES

SHOW TABLES

SELECT engine, engine_full, comment FROM system.tables WHERE database = 'shop' AND name = 'orders'

SELECT name FROM system.functions UNION ALL SELECT name FROM system.table_functions LIMIT 10000
