"""Random calls of one function at a time, on hard values of the types that it takes: several calls are one statement over the table of
hard values, which is taken apart where one of the engines refuses it."""
import collections
import random
import re

from compare import difference

from . import corpus, digits, generate, hard, written
from .generate import LITERALS, Node, kind_of
from .server import code_of
from .pair import DEFECTS, OTHER_CODE, of_refusals

BATCH = 10
# An extreme may ask for a text of exabytes.
LIMITS = " SETTINGS max_execution_time = 20, max_memory_usage = 1000000000"
# Depend on the moment, the machine, the run, or on blocks.
OPEN = generate.VOLATILE | {"blockSerializedSize", "currentRequestURL", "groupArraySample", "localtime", "tid"}
# Without keys, ties of other values than numbers are open.
TIED = re.compile(r"arg(And)?M|m(in|ax)_by")
# Of extremes they have no digits that count (docs/differences.md).
MODERATE = re.compile(r"TTest")
# Known to differ there (docs/known-problems.md, "Tests that are missing").
OPEN_IN_WINDOWS = re.compile(r"groupArraySorted|quantiles?InterpolatedWeighted|cramersVBiasCorrected")
OPEN_WHEN_MERGED = re.compile(r"deltaSum$")
# Columns of moderate values without ties, by the names and types of hard ones.
PLAIN = {"u8": "toUInt8(id * 37 % 251)", "u16": "toUInt16(id * id)", "u32": "toUInt32(id * 7919 % 1009)", "i8": "toInt8(id * 29 % 101 - 50)",
         "i32": "toInt32(id * 613 % 997 - 400)", "i64": "toInt64(id * id - 17 * intDiv(id, 2))", "f64": "(id * 71 % 89) / 8 - 3",
         "d9": "toDecimal32(id * 43 % 97, 2) / 4", "ni": "nullIf(toInt32(id * 11 % 53), 11)", "s": "toString(id * 83 % 67)",
         "dt": "toDateTime('2026-03-01 00:00:00') + id * 59 % 61", "d": "toDate('2026-03-01') + id * 13 % 47"}
# Types that no column has.
WRAPPED = """[`lc`]; [`lcn`]; [`ns`]; [`dt`]; [`d9`]; [`e`]; [`b`]; [`fs`]; map(`lc`, `s`); map(`s`, `lc`); map(`u8`, `ni`); (`ni`, `lc`); toLowCardinality(`u8`); toLowCardinality(`ni`);
    toLowCardinality(`d`); toLowCardinality(`fs`); toNullable(`d`); toNullable(`dt3`); toNullable(`b`)""".split(";")


def applied(head, arguments, wrap="{}"):
    return Node(wrap.replace("{}", f"{head}({', '.join(['{}'] * len(arguments))})"), "", arguments)


class Maker:
    """Makes the calls of one function. `columns` are those of the table of hard values."""

    combinators = ("If", "OrNull", "OrDefault", "Distinct", "State")
    one_block = True

    def __init__(self, seed, function, aggregate, signatures, columns):
        self.rng = random.Random(f"{seed} {function}")
        self.function, self.aggregate, self.signatures = function, aggregate, signatures
        self.columns = collections.defaultdict(list)
        for column in columns:
            self.columns[kind_of(hard.COLUMNS[column][0])].append(column)
        self.kinds = [kind for kind in self.columns if kind]

    def leaf(self, kind, text):
        roll = self.rng.random()
        if text is not None and (kind is None or roll < 0.4):
            return Node(text, kind)
        if self.columns[kind] and roll < 0.8:
            return Node("`" + self.rng.choice(self.columns[kind]) + "`", kind)
        if self.columns[kind] and roll < 0.95:
            made = self.rng.choice(hard.COLUMNS[self.rng.choice(self.columns[kind])][1])
            return Node(made if self.rng.random() < 0.7 else f"toNullable({made})" if not kind.startswith(("array", "map", "tuple")) else made, kind)
        return Node(self.rng.choice(LITERALS[kind]), kind)

    def call(self):
        signature = self.rng.choice(self.signatures)
        slots = list(signature.slots)
        if slots and self.rng.random() < 0.25:
            # Another type than the examples have.
            at = self.rng.randrange(len(slots))
            if slots[at][0]:
                slots[at] = (self.rng.choice(self.kinds), None)
        arguments = [self.leaf(*slot) for slot in slots]
        name, wrap = self.function, "{}"
        if self.aggregate and self.combinators and self.rng.random() < 0.3:
            combinator = self.rng.choice(self.combinators)
            name += combinator
            if combinator == "If":
                arguments.append(Node(self.rng.choice(["id % 2", "id > 30", "`nu`"]), "int"))
            elif combinator == "State":
                wrap = "finalizeAggregation({})"
        return applied(name + signature.parameters, arguments, wrap)

    def each_type(self):
        """Calls with each column in each place of the shortest and of the longest signature: chance leaves most of these out."""
        names = [column for kind in self.kinds for column in self.columns[kind]]
        values = [f"`{name}`" for name in names] + [text.strip() for text in WRAPPED if set(re.findall(r"`(\w+)`", text)) <= set(names)]
        by_length = {len(signature.slots): signature for signature in reversed(self.signatures)}
        for signature in dict.fromkeys(by_length[length] for length in (min(by_length), max(by_length))):
            # Values of an example go together.
            usual = [Node(text, kind) if text is not None else self.leaf(kind, None) for kind, text in signature.slots]
            for at in (at for at, (kind, _) in enumerate(signature.slots) if kind):
                for value in values:
                    yield applied(self.function + signature.parameters, usual[:at] + [Node(value, "")] + usual[at + 1:])

    def compared(self, answer):
        """What of an answer must be equal."""
        return answer

    def statement(self, calls):
        columns = ", ".join(f"{call} AS c{i}" for i, call in enumerate(calls))
        if self.aggregate:
            return f"SELECT {columns} FROM (SELECT * FROM {hard.TABLE} ORDER BY id)" + LIMITS
        return f"SELECT {columns} FROM {hard.TABLE} ORDER BY id" + LIMITS


class TypesAlone(Maker):
    """Of a function whose values are open: names and types are compared, and no call may fail by a defect."""

    def compared(self, answer):
        return "".join(line + "\n" for line in answer.split("\n")[:2])


class Plain(Maker):
    """Of an aggregate whose values are open of extremes alone: over columns that have none."""

    def __init__(self, seed, function, aggregate, signatures, _columns):
        super().__init__(seed, function, aggregate, signatures, PLAIN)

    def leaf(self, kind, text):
        return Node("`" + self.rng.choice(self.columns[kind] or self.columns["int"]) + "`", kind) if kind else Node(text, kind)

    def statement(self, calls):
        columns = ", ".join(f"{value} AS {name}" for name, value in PLAIN.items())
        return super().statement(calls).replace(f"SELECT * FROM {hard.TABLE} ORDER BY id", f"SELECT number AS id, id % 2 AS nu, {columns} FROM numbers(1, 40)")


class Keyed(Maker):
    """Of an aggregate by a key of several bytes, under which ClickHouse gives it one row after the other."""

    def statement(self, calls):
        return super().statement(calls).replace(LIMITS, " GROUP BY toUInt32(id % 2) AS half ORDER BY half" + LIMITS)


class Windowed(Maker):
    """Of an aggregate over a frame that grows at first, and then moves."""

    combinators = ("If", "OrNull", "OrDefault", "Distinct")

    def statement(self, calls):
        return super().statement([f"{call} OVER w" for call in calls]).replace(LIMITS, " WINDOW w AS (ORDER BY id ROWS 3 PRECEDING) ORDER BY id" + LIMITS)


class Merged(Maker):
    """Of an aggregate whose states of a few groups are merged in turn, as those of a table are."""

    combinators = ()
    one_block = False

    def statement(self, calls):
        heads = [re.match(r"(\w+)(.*)\([{}, ]*\)$", call.text).groups() for call in calls]
        states = ", ".join(f"{applied(f'{name}State{parameters}', call.children)} AS s{i}" for i, ((name, parameters), call) in enumerate(zip(heads, calls)))
        merged = ", ".join(f"{name}Merge{parameters}(s{i}) AS c{i}" for i, (name, parameters) in enumerate(heads))
        return f"SELECT {merged} FROM (SELECT {states} FROM {hard.TABLE} GROUP BY toUInt32(intDiv(id, 9)) AS part ORDER BY part LIMIT {hard.ROWS})" + LIMITS


class Written(Maker):
    """Of a function whose calls are written down."""

    def __init__(self, seed, function, aggregate, signatures, columns):
        super().__init__(seed, function, aggregate and " OVER " not in written.forms()[function], signatures, columns)

    def call(self):
        return written.call(self.function, self.rng, lambda kind: str(self.leaf(self.rng.choice(self.kinds) if kind == "any" else kind, None)))

    def statement(self, calls):
        # Sorted anew, the rows are one block in ClickHouse too.
        sql = super().statement(calls).replace(f"FROM {hard.TABLE} ORDER BY id SETTINGS", f"FROM (SELECT * FROM {hard.TABLE} ORDER BY id % 1000 LIMIT {hard.ROWS}) ORDER BY id SETTINGS")
        return f"{sql}, {written.forms()['setting']}"


def makers(function):
    """How the calls of a function are made from its signatures, and compared."""
    if function in OPEN:
        return [TypesAlone]
    if TIED.match(function):
        return [TypesAlone, Keyed]
    return [TypesAlone, Plain] if MODERATE.search(function) else [Maker]


def further_makers(aggregate):
    """Where else the values of an aggregate are compared, with fewer calls."""
    if makers(aggregate) != [Maker]:
        return []
    return [Keyed] + [Windowed] * (not OPEN_IN_WINDOWS.match(aggregate)) + [Merged] * (not OPEN_WHEN_MERGED.match(aggregate))


class Cases:
    """Asks a pair of engines. `told` is called with (kind, statement, what differs) for each call that differs, until it has answered `most` times
    that this is news: those that are listed would hide others. `noted` is called likewise for each that the two refuse with different codes."""

    def __init__(self, pair, told, noted, most=3):
        self.pair, self.told, self.noted, self.left = pair, told, noted, most

    def run(self, maker, wanted):
        """Counts of what became of the calls, until as many as `wanted` were answered by both or enough was tried."""
        count = collections.Counter()
        for _ in range(4):
            left = wanted - count["equal"] - count["different"] - count["refused"]
            if left <= 0:
                break
            made = [maker.call() for _ in range(left)]
            while made:
                # Where most statements would be taken apart, that takes twice as many as a statement for each call.
                size = 1 if 8 * (count["both refuse"] + count[OTHER_CODE]) > count.total() and not self.pair.haste else BATCH
                calls, made = made[:size], made[size:]
                if self.pair.haste:
                    answered = self.answered(maker, calls)
                    count["both refuse"] += len(calls) - len(answered)
                    calls = answered
                self.ask(maker, calls, count)
        return count

    def each_type(self, maker):
        """Counts of what became of these calls. Most are refused, so that chDB is asked for each by itself."""
        calls = list(maker.each_type())
        answered = [call for call in calls if self.answered(maker, [call])]
        count = collections.Counter({"chDB refuses": len(calls) - len(answered)})
        for call in answered:
            self.ask(maker, [call], count)
        return count

    def answered(self, maker, calls):
        """Those that chDB answers: the others need not take the statement of all apart for both."""
        if not calls or self.pair.theirs(maker.statement(calls))[1] is None:
            return calls
        half = len(calls) // 2
        return self.answered(maker, calls[:half]) + self.answered(maker, calls[half:]) if half else []

    def ask(self, maker, calls, count):
        if not calls:
            return
        sql = maker.statement(calls)
        (mine, refused), (theirs, error) = self.pair.both(sql)
        if refused is None and error is None:
            if len(calls) == 1 and "AggregateFunction(" in theirs.split("\n")[1]:
                count["states"] += 1  # bytes of each system's own
                return
            told = difference(maker.compared(mine), maker.compared(theirs), corpus.Query("", 0, sql, tolerance=digits.are_open(sql, maker.one_block)))
            if not told:
                count["equal"] += len(calls)
                return
        if len(calls) > 1:
            half = len(calls) // 2
            self.ask(maker, calls[:half], count)
            self.ask(maker, calls[half:], count)
        elif refused is None and error is None:
            self.tell("different", maker, calls[0], told, count)
        elif refused is not None and code_of(refused) in DEFECTS:
            self.tell("defect", maker, calls[0], refused[:300], count)
        elif refused is not None and error is not None:
            kind, why = of_refusals(refused, error)
            count[kind] += 1
            if kind == OTHER_CODE:
                self.noted(kind, sql.removesuffix(LIMITS), why)
        elif refused is not None:
            count["refused"] += 1
        else:
            count["only ours"] += 1

    def tell(self, kind, maker, call, why, count):
        count[kind] += 1
        if self.left <= 0:
            return
        if not maker.aggregate and not isinstance(maker, (TypesAlone, Written)):
            rows = [int(n) for n in re.findall(r"row (\d+) of", why)] + list(range(hard.ROWS))
            for row in dict.fromkeys(rows):
                if found := self.constant(kind, call, row):
                    self.left -= self.told(kind, *found)
                    return
        self.left -= self.told(kind, maker.statement([call]).removesuffix(LIMITS), why)

    def constant(self, kind, call, row):
        """(statement, what differs) with the values of a row in the place of columns, where that differs too."""
        for form in ("{}", "materialize({})"):
            text = re.sub(r"`(\w+)`", lambda m, form=form: form.format(hard.value(m[1], row)) if m[1] in hard.COLUMNS else m[0], str(call))
            found, why, _ = self.pair.outcome(generate.Statement([f"SELECT {text} AS c" + LIMITS], unordered=False))
            if found == kind:
                return f"SELECT {text} AS c", why
        return None
