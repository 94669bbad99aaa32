-- `peer.service.name` is not `service.name`, nor that `name`.
CREATE TABLE e (id UInt32, `service.name` String, `peer.service.name` String) ORDER BY id;
CREATE TABLE peers (id UInt32, p String) ORDER BY id;
CREATE MATERIALIZED VIEW m TO peers AS SELECT id, `peer.service.name` AS p FROM (SELECT * FROM e);
ALTER TABLE e DROP COLUMN `peer.service.name`;
INSERT INTO e VALUES (2, 'own', 'other');
SELECT * FROM peers;

-- Also where a table or its database is called as the first word.
CREATE TABLE service (id UInt32) ORDER BY id;
CREATE MATERIALIZED VIEW named (id UInt32, name String DEFAULT 'none', code String DEFAULT 'none') ENGINE = MergeTree ORDER BY id AS SELECT * FROM service;
ALTER TABLE service ADD COLUMN `service.name` String, ADD COLUMN `ddl.code` String;
INSERT INTO service VALUES (2, 'api', 'c');
SELECT * FROM named;
ALTER TABLE service ADD COLUMN name String;
INSERT INTO service (id, service.name) VALUES (3, 'bare');
INSERT INTO service (id, `service.name`) VALUES (4, 'whole');
INSERT INTO service (* EXCEPT name) VALUES (5, 'matched', 'c');
INSERT INTO service (id, COLUMNS('^service')) VALUES (6, 'matched');
INSERT INTO service (*) VALUES (7, 'whole', 'c', 'plain');
INSERT INTO service (service.id, service.name, COLUMNS('code')) VALUES (8, 'bare', 'c');
SELECT * FROM service ORDER BY id;

CREATE TABLE x (id UInt32, `service.name` String) ORDER BY id;
INSERT INTO x VALUES (3, 'api');
SELECT x.* REPLACE ('X' AS name), name FROM x JOIN service AS a USING id;
SELECT * EXCEPT name REPLACE ('X' AS name) FROM service WHERE name = 'bare';
SELECT * EXCEPT '^name' REPLACE ('X' AS name) FROM service WHERE name = 'bare';

CREATE TABLE f (id UInt32, service String, `service.name` String) ORDER BY id;
INSERT INTO f SETTINGS input_format_import_nested_json = 1 FORMAT JSONEachRow {"id":1,"service":{"name":"x"}};
INSERT INTO f FORMAT JSONEachRow {"id":2,"service":{"name":"x"}};
SELECT * FROM f ORDER BY id;
