-- A text beside a time is read by the mode of the whole statement: 01/02 would be February in a subquery that means January.
CREATE TABLE o (k UInt8, t DateTime('UTC'), u Nullable(DateTime64(3, 'UTC'))) ENGINE = Memory;
INSERT INTO o VALUES (1, '2020-01-02 00:00:00', '2020-01-02 00:00:00');
SELECT * FROM (SELECT t = '01/02/2020' AS v FROM o) SETTINGS cast_string_to_date_time_mode = 'best_effort_us';
-- ours: of a part of the statement
SELECT * FROM (SELECT t = '01/02/2020' AS v FROM o SETTINGS cast_string_to_date_time_mode = 'best_effort_us');
-- ours: of a part of the statement
SELECT * FROM (SELECT k FROM o WHERE '01/02/2020' <= u SETTINGS cast_string_to_date_time_mode = 'best_effort_us');
-- ours: of a part of the statement
SELECT * FROM (SELECT (t, k) >= ('01/02/2020', 1) AS v FROM o SETTINGS cast_string_to_date_time_mode = 'best_effort_us');
-- ours: of a part of the statement
SELECT * FROM (SELECT nullIf(t, '01/02/2020') AS v FROM o SETTINGS cast_string_to_date_time_mode = 'best_effort_us');
-- ours: of a part of the statement
SELECT * FROM (SELECT CASE t WHEN '01/02/2020' THEN k END AS v FROM o SETTINGS cast_string_to_date_time_mode = 'best_effort_us');
-- ours: of a part of the statement
SELECT * FROM (SELECT t = s AS v FROM (SELECT t, '01/02/2020' AS s FROM o) SETTINGS cast_string_to_date_time_mode = 'best_effort_us');
-- ours: of a part of the statement
CREATE VIEW v AS SELECT k FROM o WHERE t = '01/02/2020' SETTINGS cast_string_to_date_time_mode = 'best_effort_us';
-- What all modes read alike, and the statement's own mode.
SELECT * FROM (SELECT t = '2020-01-02' AS a, t < '2020-01-02 00:00:01' AS b, u < '2020-01-02 00:00:00.001' AS c FROM o SETTINGS cast_string_to_date_time_mode = 'best_effort_us');
SELECT * FROM (SELECT t BETWEEN '2020-01-01' AND '2020-01-02 00:00:00' AS v FROM o SETTINGS cast_string_to_date_time_mode = 'basic');
SELECT * FROM (SELECT t = '2020-01-02T02:00:00+02:00' AS v FROM o SETTINGS cast_string_to_date_time_mode = 'best_effort');
