"""Random lives of a table: rows come, change and go, columns too, and after each step all is read. Only OPTIMIZE merges, so that
ClickHouse's answers do not depend on when it would."""
import random

ENGINES = ["MergeTree"] * 3 + ["ReplacingMergeTree", "ReplacingMergeTree(v)", "SummingMergeTree", "SummingMergeTree(a)", "CoalescingMergeTree", "AggregatingMergeTree"]
PARTITIONS = ["tuple()", "tuple()", "p", "p % 2", "toYYYYMM(d)"]
KEYS = ["k", "k", "(p, k)", "(k, toDate(d))", "k % 2"]
DAYS = ["2020-01-01", "2020-01-02", "2020-02-01", "2090-01-01"]


class Life:
    """The statements of one table. `columns`: the types of those that steps may change, by name."""

    def __init__(self, seed):
        self.random, self.name = random.Random(seed), f"life{seed}"
        self.columns = {"a": "UInt32", "s": "String", "n": "Nullable(Int16)"}
        self.added = 0

    def statements(self):
        """CREATE first; each change has a SELECT behind it."""
        pick = self.random.choice
        engine = pick(ENGINES)
        columns = f"a UInt32{pick(['', ' DEFAULT 7'])}, s String{pick(['', ' DEFAULT toString(k)'])}, n Nullable(Int16)" + pick(["", "", ", m String MATERIALIZED concat(s, 'm')"])
        yield (f"CREATE TABLE {self.name} (p UInt8, k UInt8, v UInt8, d DateTime('UTC'), {columns}) ENGINE = {engine} PARTITION BY {pick(PARTITIONS)} ORDER BY {pick(KEYS)} "
               "SETTINGS max_bytes_to_merge_at_max_space_in_pool = 1")
        yield self.insert()
        for _ in range(self.random.randint(4, 9)):
            yield pick([self.insert, self.change_rows, self.change_rows, self.change_columns, self.change_default])()
            final = " FINAL" if engine != "MergeTree" and pick([False, True]) else ""
            yield f"SELECT * FROM {self.name}{final} ORDER BY ALL SETTINGS asterisk_include_materialized_columns = 1"

    def value(self, column):
        number = self.random.randint(1, 9)
        if self.columns[column].startswith("Nullable") and number > 6:
            return "NULL"
        return f"'{number}'" if "String" in self.columns[column] else str(number)

    def default(self, column):
        """A constant, or an expression over a column of a lesser name, so that there is no cycle."""
        other = self.random.choice(["k", *(c for c in self.columns if c < column)])
        return self.random.choice([str(self.random.randint(10, 20)), f"ifNull(toUInt8OrZero(toString({other})), 0) + 1"])

    def insert(self):
        between, given = self.random.randint, [c for c in self.columns if self.random.random() < 0.75]
        rows = (", ".join([f"{between(1, 3)}, {between(1, 4)}, {between(1, 3)}, '{self.random.choice(DAYS)} 00:00:00'", *map(self.value, given)]) for _ in range(between(1, 4)))
        return f"INSERT INTO {self.name} ({', '.join(['p, k, v, d', *given])}) VALUES ({'), ('.join(rows)})"

    def change_rows(self):
        pick = self.random.choice
        column, meant = pick(list(self.columns)), pick(["1", "k = 1", "p = 2", "k > 2"])
        return pick([f"OPTIMIZE TABLE {self.name} FINAL", f"ALTER TABLE {self.name} UPDATE {column} = {self.value(column)} WHERE {meant}",
                     f"ALTER TABLE {self.name} DELETE WHERE {meant} AND v = 1", f"DELETE FROM {self.name} WHERE {meant} AND v = 2"])

    def change_default(self):
        column = self.random.choice(list(self.columns))
        commands = [f"CLEAR COLUMN {column}", f"MODIFY COLUMN {column} DEFAULT {self.default(column)}", f"MODIFY COLUMN {column} REMOVE DEFAULT", f"MATERIALIZE COLUMN {column}"]
        return f"ALTER TABLE {self.name} {self.random.choice(commands)}"

    def change_columns(self):
        pick, alter = self.random.choice, f"ALTER TABLE {self.name}"
        column = pick(list(self.columns))
        match pick(["add", "add", "retype", "rename", "drop"]):
            case "retype":
                nullable = self.columns[column].startswith("Nullable")
                self.columns[column] = pick(["Nullable(String)", *(["Nullable(Int64)"] if nullable else ["UInt64", "String"])])
                return f"{alter} MODIFY COLUMN {column} {self.columns[column]}"
            case "rename":
                self.columns[column + "r"] = self.columns.pop(column)
                return f"{alter} RENAME COLUMN {column} TO {column}r"
            case "drop" if len(self.columns) > 1:
                del self.columns[column]
                return f"{alter} DROP COLUMN {column}"
        self.added += 1
        column = f"x{self.added}"
        default = pick(["", f" DEFAULT {self.default(column)}"])
        self.columns[column] = pick(["UInt32", "String", "Nullable(Int16)", "LowCardinality(String)"])
        return f"{alter} ADD COLUMN {column} {self.columns[column]}{default}"
