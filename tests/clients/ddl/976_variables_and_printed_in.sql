SELECT @@session.max_allowed_packet, @@global.version, @@SESSION.tx_isolation, @@version, @@version_comment;
SELECT @@max_allowed_packet + 1, [@@version], @@version AS v, toString(@@session.version AS w), @@global.version = '', @@version u, `@@version`;
SELECT formatQuerySingleLine('SELECT @@session.version, @@a + 1, @@b AS c, f(@@x)');
CREATE VIEW variables AS SELECT @@session.version, @@max_allowed_packet + 1;
SELECT * FROM variables;

-- IN has parentheses at any depth of a call with several arguments.
SELECT formatQuerySingleLine('SELECT f(g(h(a IN (1, 2))), 0), f(a IN (1, 2), 0), g(a IN (1, 2)), f(g(a NOT IN (1, 2)) + 1, 0), f([a IN (1, 2)], 0), f(x -> g(x IN (1, 2)), a), f(x -> x IN (1, 2), a)') AS text;
SELECT formatQuerySingleLine('SELECT (g(a IN (1, 2)), 1), q(1, 2)(g(a IN (1, 2))), q(g(a IN (1, 2)), 2)(x), f(g(a IN (1, 2) AS z), 1), f(1, (SELECT g(a IN (1, 2)) FROM t WHERE b IN (1)))') AS text;
SELECT formatQuerySingleLine('SELECT f(g((a IN (1, 2) AS z) + 1), 1), f((a IN (1, 2) AS z), 1), f(1, 2) OVER (PARTITION BY a IN (1, 2)), f(g(a IN (1, 2)).1, 1)') AS text;
CREATE VIEW shares AS SELECT round(countIf(number IN (1, 2)) / count(), 2) AS share FROM numbers(7);
SHOW CREATE shares;
SELECT * FROM shares;

CREATE DICTIONARY by_text (k String, v UInt8) PRIMARY KEY k SOURCE(NULL()) LAYOUT(HASHED()) LIFETIME(0);
CREATE DICTIONARY by_two (k UInt64, j UInt64, v UInt8) PRIMARY KEY k, j SOURCE(NULL()) LAYOUT(SPARSE_HASHED()) LIFETIME(0);
CREATE DICTIONARY by_number (k Int32, v UInt8) PRIMARY KEY k SOURCE(NULL()) LAYOUT(HASHED()) LIFETIME(0);
CREATE DICTIONARY by_decimal (k Decimal(5, 2), v UInt8) PRIMARY KEY k SOURCE(NULL()) LAYOUT(HASHED()) LIFETIME(0);
CREATE DICTIONARY by_wide (k UInt128, v UInt8) PRIMARY KEY k SOURCE(NULL()) LAYOUT(HASHED()) LIFETIME(0);
SHOW CREATE DICTIONARY by_text;
SELECT create_table_query FROM system.tables WHERE database = currentDatabase() AND name LIKE 'by%' ORDER BY name;
