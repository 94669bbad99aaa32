"""Measures by how much ClickHouse corrects the estimates of uniqCombined, and prints query/src/agg/uniq_biases.tsv.

    python tests/clients/uniq_biases.py > query/src/agg/uniq_biases.tsv

chDB is given states that have a raw estimate of our choice. Bisection finds raw estimates at which its whole answer steps up, so that
the corrected one is known there to some seven digits behind the point. These lie on straight lines, whose corners are the table.
"""
import tempfile

import numpy

from lib.peer import Peer

REGISTERS = 1 << 17
SCALE = 0.7213 / (1 + 1.079 / REGISTERS) * REGISTERS**2
# From below the least raw estimate that is corrected up to the greatest one. Each line gets several points.
PLACES = numpy.arange(190_000, 5 * REGISTERS - 5, 400.0)
# A state is its kind, registers of 6 bits, and 200 bytes of counts that ClickHouse makes anew. Four equal registers are three bytes.
# The sum of 2^-rank is made of some zeros (more would give a linear estimate), of ones, and of a four for each further bit.
# The other registers have rank 48, and add next to nothing.
STATES = f"""
WITH if(d > 60000 * 0x100000000, 8000, 0) AS zeros, bitShiftRight(d, 33) - 2 * zeros AS ones,
    arrayFilter(r -> bitTest(d, 34 - r), range(2, 35)) AS bits,
    (r, n) -> repeat(left(reinterpretAsString(toUInt32(0x1000000 + r * 0x41041)), 3), n) AS fours,
    concat('\\x03', fours(0, zeros), fours(1, ones), arrayStringConcat(arrayMap(r -> fours(r, 1), bits)),
        fours(48, {REGISTERS // 4} - zeros - ones - length(bits)), repeat('\\0', 200)) AS state
SELECT finalizeAggregation(CAST(state AS AggregateFunction(uniqCombined64, UInt64)))"""


def raw(sums):
    """The raw estimates of sums in units of 2^-32."""
    return SCALE / (sums / 2**32)


def answers(peer, sums):
    text = peer.run(f"{STATES} FROM (SELECT toInt64(arrayJoin({sums.tolist()})) AS d)")
    return numpy.array(text.split(), dtype=numpy.int64)


def points(peer):
    """Raw estimates, each with what is taken off it."""
    low, high = ((SCALE / places * 2**32).astype(numpy.int64) for places in (PLACES + 3, PLACES))
    before = answers(peer, high)
    while (high - low).max() > 1:
        middle = (low + high) // 2
        stays = answers(peer, middle) == before
        low, high = numpy.where(stays, low, middle), numpy.where(stays, middle, high)
    return raw(low), raw(low) - (before + 0.5)


def corners(x, y):
    """Where the lines meet on which at least three points lie."""
    lines, first = [], 0
    while first + 2 < len(x):
        slope = lambda last: (y[last] - y[first]) / (x[last] - x[first])
        last = first + 1
        while last + 1 < len(x) and abs(slope(last + 1) - slope(last)) < 1e-9:
            last += 1
        assert last >= first + 2, f"too few points near {x[first]}"
        lines.append((x[first], y[first], slope(last)))
        first = last + 1
    yield lines[0][:2]
    for (x0, y0, a), (x1, y1, b) in zip(lines, lines[1:]):
        step = (y1 - y0 + b * (x0 - x1)) / (a - b)
        yield x0 + step, y0 + a * step
    x0, y0, a = lines[-1]
    yield 5 * REGISTERS, y0 + a * (5 * REGISTERS - x0)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as folder:
        for estimate, bias in corners(*points(Peer(folder))):
            print(f"{estimate:.7f}\t{bias:.7f}")
