-- A word that begins a property of a column is no type, also in quotes.
CREATE TABLE t (a `ttl`) ENGINE = Memory;
CREATE TABLE t (a `codec`(1)) ENGINE = Memory;
SELECT formatQuery('CREATE TABLE t (a `default`)');
CREATE TABLE t (a `nope`) ENGINE = Memory;
CREATE TABLE t (a `UInt8`, b Tuple(`ttl` UInt8)) ENGINE = Memory;
