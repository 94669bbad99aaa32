-- ClickHouse finds one of the two.
-- ours: letters beyond ASCII
SELECT countMatchesCaseInsensitive('Ää', 'ä');
-- ours: letters beyond ASCII
SELECT countMatchesCaseInsensitive('[Ää', '\\[ää');
SELECT countMatchesCaseInsensitive('Ää', '[ä]'), countMatchesCaseInsensitive('A€ a€', 'a€'), countMatches('Ää', '(?i)ä');
