"""Variants of queries that people wrote: a part of a query is wrapped, or stands in a second place, or the query gets another clause.

The generator (`generate.py`) draws each part by itself, so that the same constant or call is seldom in two clauses. Here that is the
rule. The text is only cut into words and parentheses: many variants mean nothing, and both systems refuse them.
"""
import functools
import re
from dataclasses import dataclass, field

from . import corpus

TOKEN = re.compile(r"""\s*(?:--[^\n]*|/\*.*?\*/|'(?:[^'\\]|\\.|'')*'|`[^`]*`|"[^"]*"|\{[^{}]*\}|\d[\w.]*|\w+|->|::|\S)""", re.S)
CLAUSES = ["WITH", "SELECT", "FROM", "PREWHERE", "WHERE", "GROUP", "HAVING", "WINDOW", "QUALIFY", "ORDER", "LIMIT", "OFFSET", "SETTINGS", "FORMAT"]
SET_OPERATORS = {"UNION", "INTERSECT", "EXCEPT"}
KEYWORDS = {*CLAUSES, *SET_OPERATORS, *"""ALL AND ANTI ANY APPLY ARRAY AS ASC ASOF BETWEEN BY CASE COLLATE CROSS CUBE CURRENT DAY DESC DISTINCT ELSE END EXISTS FILL
    FINAL FIRST FOLLOWING FULL GLOBAL GROUPING HOUR ILIKE IN INNER INTERPOLATE INTERVAL IS JOIN LAST LEFT LIKE MINUTE MONTH NOT NULLS ON OR OUTER OVER PARTITION
    PRECEDING RANGE RECURSIVE REPLACE RIGHT ROLLUP ROW ROWS SECOND SEMI SETS STEP THEN TIES TO TOTALS UNBOUNDED USING WHEN YEAR""".split()}
WRAPPED = ["materialize({0})", "toNullable({0})", "toLowCardinality({0})", "identity({0})", "(SELECT {0})", "[{0}][1]", "tuple({0}).1", "if(1, {0}, {0})", "({0} AS twin)",
           "arrayJoin([{0}])", "arrayMap(item -> {0}, [1])[1]", "arrayMap(item -> item, [{0}])[1]", "map(1, {0})[1]", "coalesce({0}, {0})", "max({0})", "max({0}) OVER ()",
           "if({0} = {1}, {0}, NULL)", "({0}, {1})", "[{0}]", "NULL"]
ADDED = {
    "WITH": ["WITH {0} AS twin"],
    "PREWHERE": ["PREWHERE {0} = {0}", "PREWHERE {0} >= {1}"],
    "WHERE": ["WHERE {0} = {0}", "WHERE {0} != {1}", "WHERE {0} IS NOT NULL", "WHERE {0} IN ({1})", "WHERE {0} IN (SELECT {1})", "WHERE 0", "WHERE NOT ignore({0})"],
    "GROUP": ["GROUP BY ALL", "GROUP BY ALL WITH TOTALS", "GROUP BY ALL WITH ROLLUP", "GROUP BY {0}", "GROUP BY {0}, {1}", "GROUP BY {0}, {1} WITH CUBE",
              "GROUP BY GROUPING SETS (({0}), ({0}, {1}), ())", "GROUP BY 1"],
    "HAVING": ["HAVING {0} = {0}", "HAVING {0} != {1}", "HAVING {0} IS NOT NULL"],
    "QUALIFY": ["QUALIFY {0} = max({0}) OVER (PARTITION BY {1})", "QUALIFY rank() OVER (ORDER BY {0}) < 3"],
    "ORDER": ["ORDER BY ALL", "ORDER BY {0}", "ORDER BY {0} DESC, {1}", "ORDER BY 1 DESC", "ORDER BY ({0}, {1})"],
    "LIMIT": ["LIMIT 0", "LIMIT 1000000", "LIMIT 1000000 BY {0}", "LIMIT 1000000 BY {0}, {1} LIMIT 1000000", "LIMIT -1000000"],
}
SETTINGS = ["group_by_use_nulls = 1", "join_use_nulls = 1", "transform_null_in = 1", "prefer_column_name_to_alias = 1", "aggregate_functions_null_for_empty = 1", "cast_keep_nullable = 1"]
JOINS = ["", "LEFT", "RIGHT", "FULL", "LEFT SEMI", "LEFT ANTI", "RIGHT SEMI", "RIGHT ANTI"]
JOIN_WORDS = {"INNER", "LEFT", "RIGHT", "FULL", "OUTER", "SEMI", "ANTI", "ALL", "ANY"}
AROUND = ["SELECT * FROM ({0})", "SELECT DISTINCT * FROM ({0})", "SELECT count() FROM ({0})", "SELECT tuple(*) FROM ({0})", "SELECT * FROM view({0})",
          "SELECT * FROM ({0}) WHERE {1} = {1}", "SELECT {1} FROM ({0})", "SELECT {1}, count() FROM ({0}) GROUP BY ALL", "({0}) UNION ALL ({0})", "({0}) INTERSECT DISTINCT ({0})",
          "WITH twins AS ({0}) SELECT * FROM twins AS one JOIN twins AS other USING ({1})", "SELECT * FROM ({0}) AS one FULL JOIN (SELECT 1 AS twin) AS other ON twin = isNull({1})",
          "SELECT * FROM ({0}) WHERE tuple(*) IN ({0})", "SELECT EXISTS ({0})"]
SOURCES = ["(SELECT * FROM {0})", "(SELECT * FROM {0} UNION ALL SELECT * FROM {0} WHERE 0)", "(SELECT DISTINCT * FROM {0})", "(SELECT * FROM {0} LIMIT 1000000)", "(SELECT * FROM {0} WHERE 0)"]


@dataclass
class Select:
    """Places are those of tokens. `clauses`: where each begins."""
    clauses: dict = field(default_factory=dict)
    end: int = 0
    operands: list = field(default_factory=list)
    tables: list = field(default_factory=list)

    def place_of(self, clause):
        """Where a clause would begin that it has not."""
        return min((at for name, at in self.clauses.items() if CLAUSES.index(name) > CLAUSES.index(clause)), default=self.end)


class Text:
    """A query as tokens, with its SELECTs."""

    def __init__(self, sql):
        self.tokens = [t for t in TOKEN.findall(sql) if not t.strip().startswith(("--", "/*"))]
        self.words = [t.strip().upper() for t in self.tokens] + ["", ""]
        self.closing, opened = {}, []
        for at, word in enumerate(self.words):
            if word in ("(", "["):
                opened.append(at)
            elif word in (")", "]") and opened:
                self.closing[opened.pop()] = at
        self.selects = []
        self._read(0, len(self.tokens), None)
        self.selects = [s for s in self.selects if "SELECT" in s.clauses]

    def _end_of(self, at):
        """Behind the name, constant or call that begins here."""
        at = self.closing.get(at, at) + 1
        while True:
            if at in self.closing and not self.tokens[at][0].isspace():
                at = self.closing[at] + 1
            elif self.words[at] in (".", "OVER"):
                at = self.closing.get(at + 1, at + 1) + 1
            else:
                return at

    def _read(self, start, end, around):
        select, clause, at = around, "WHERE", start
        while at < end:
            word, before = self.words[at], self.words[at - 1] if at > start else ""
            if word in ("SELECT", "WITH") and (select is around or clause is None):
                select = Select(end=end)
                self.selects.append(select)
            is_own = select is not around
            if is_own and word in SET_OPERATORS and self.words[at + 1] in ("ALL", "DISTINCT", "SELECT"):
                select.end, clause = at, None
            elif is_own and word in CLAUSES and (word != "WITH" or not select.clauses):
                select.clauses.setdefault(clause := word, at)
            elif select and clause not in (None, "SETTINGS", "FORMAT") and before not in ("AS", ".", "::", "OVER", "COLLATE"):
                is_keyword = word in KEYWORDS and (self.words[at + 1] != "(" or self.tokens[at + 1][0].isspace())
                if re.match(r"""[\w'`"{(\[]""", word) and not is_keyword and not (at in self.closing and at > start and re.match(r"[\w)\]]", before) and before not in KEYWORDS):
                    is_table = before in ("FROM", "JOIN") and clause == "FROM" and self.words[at - 2] != "ARRAY"
                    (select.tables if is_table else select.operands).append((at, min(self._end_of(at), end)))
            if at in self.closing:
                self._read(at + 1, self.closing[at], select)
            at = self.closing.get(at, at) + 1

    def of(self, span):
        return "".join(self.tokens[span[0]:span[1]]).strip()

    def changed(self, span, text):
        return f"{self.of((0, span[0]))} {text} {self.of((span[1], len(self.tokens)))}".strip()


@functools.cache
def originals():
    """The short queries of the corpus that need no parameters, and make no large numbers of rows."""
    return [q.sql for q in corpus.load() if not q.params and len(q.sql) < 600 and not re.search(r"numbers\w*\([^)]*\d{5}|system\.(numbers|zeros)|sleep", q.sql)]


def variant(sql, rng):
    """The query with one change; as it is where that does not fit."""
    text = Text(sql)
    selects = [s for s in text.selects if s.operands]
    if not selects:
        return sql
    select = rng.choice(selects)
    # Mostly of the same SELECT, where they have a meaning.
    parts = [text.of(rng.choice(rng.choice([select, select, select, rng.choice(selects)]).operands)) for _ in range(2)]
    span, first = rng.choice(select.operands), select.clauses["SELECT"] + 1
    has_distinct = text.words[first] == "DISTINCT"
    kind = rng.choice(["wrapped"] * 4 + ["replaced"] * 2 + ["listed"] * 3 + ["clause"] * 6 + ["distinct", "around", "around", "source", "join", "setting"])
    if kind == "wrapped":
        return text.changed(span, rng.choice(WRAPPED).format(text.of(span), parts[0]))
    if kind == "replaced":
        return text.changed(span, parts[0])
    if kind == "listed":
        at = select.place_of("SELECT")
        return text.changed((at, at), f", {parts[0]}")
    if kind == "distinct" and not has_distinct:
        return text.changed((first, first), rng.choice(["DISTINCT", f"DISTINCT {parts[0]},"]))
    if kind == "around":
        return rng.choice(AROUND).format(sql, parts[0])
    if kind == "source" and select.tables:
        span = rng.choice(select.tables)
        return text.changed(span, rng.choice(SOURCES).format(text.of(span)))
    if kind == "join" and (joins := [at for at, word in enumerate(text.words) if word == "JOIN" and text.words[at - 1] != "ARRAY"]):
        start = end = rng.choice(joins)
        while text.words[start - 1] in JOIN_WORDS:
            start -= 1
        return text.changed((start, end), rng.choice(JOINS))
    if kind == "setting" and "SETTINGS" not in text.words:
        return f"{sql} SETTINGS {rng.choice(SETTINGS)}"
    clause = rng.choice(list(ADDED))
    if clause not in select.clauses:
        at = select.place_of(clause)
        return text.changed((at, at), rng.choice(ADDED[clause]).format(*parts))
    if clause in ("GROUP", "ORDER"):
        at = select.clauses[clause] + 2
        return text.changed((at, at), f"{parts[0]},")
    if clause in ("PREWHERE", "WHERE", "HAVING"):
        at = select.clauses[clause] + 1
        return text.changed((at, at), f"{parts[0]} = {rng.choice(parts)} {rng.choice(['AND', 'OR'])}")
    return sql
