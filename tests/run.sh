#!/usr/bin/env bash
# The tests that drive the built server from outside: real clients, chDB beside it, kills, a full disk, hostile queries.
#   tests/run.sh              all of them in the lanes of tests/gate, as CI asks for
#   tests/run.sh all          all of them, one after the other
#   tests/run.sh differential only tests/clients/test_differential.py (further arguments go to pytest)
# OLLY_BESIDE=COMMAND runs beside those of the gate, on what they leave of the processors, and counts as one more test.
# The last line reads 'N passed, N failed, N skipped', the one before how long it took (from OLLY_BEGAN on, where that is given).
set -uo pipefail
began=${OLLY_BEGAN:-$(date +%s)}
cd "$(dirname "$0")/.."
TARGET=$(realpath -m "${CARGO_TARGET_DIR:-target}")
export CARGO_TARGET_DIR=$TARGET PYTHONDONTWRITEBYTECODE=1
[ -f "$TARGET/tools/env.sh" ] || scripts/deps.sh
# shellcheck disable=SC1091
. "$TARGET/tools/env.sh"
export OLLY_PYTHON OLLY_CLICKHOUSE_CLIENT OLLY_CURL
if [ -z "$OLLY_PYTHON" ]; then
    echo "SKIPPED LOUDLY: there is no Python environment, so no client test ran (see make deps)"
    echo "0 passed, 0 failed, 1 skipped"
    exit 0
fi
LANES=$TARGET/tools/lanes
rm -rf "$LANES"
mkdir -p "$LANES"

lane() { # lane NAME ARGUMENTS: pytest in a process of its own; its counts go to $LANES/NAME
    local counts=$LANES/$1 passed failed skipped
    shift
    echo "0 1 0" >"$counts"
    # What runs in the background ignores Ctrl-C otherwise, and so would all that it starts.
    (cd tests/clients && OLLY_COUNTS=$counts env --default-signal=INT "$OLLY_PYTHON" -m pytest "$@") && return
    read -r passed failed skipped <"$counts"
    [ "$failed" -gt 0 ] || echo "$passed 1 $skipped" >"$counts"
}

beside() { # what OLLY_BESIDE names, behind everything else
    echo "0 1 0" >"$LANES/beside"
    if chrt --idle 0 true 2>/dev/null; then set -- chrt --idle 0; else set -- nice -n 19; fi
    "$@" bash -c "$OLLY_BESIDE" && echo "1 0 0" >"$LANES/beside"
}

if [ $# -eq 0 ]; then
    # Lanes run at the same time, each with output of its own; what is in none comes behind them, alone.
    of() { sed -n "s/^$1: *//p" tests/gate; }
    mapfile -t lanes < <(sed -n 's/^\([a-z]*\): .*/\1/p' tests/gate | grep -vx alone | sort -u)
    for module in tests/clients/test_*.py; do
        grep -q ": ${module##*/}$" tests/gate && continue
        echo "$module would not run: give it a lane in tests/gate"
        exit 1
    done
    if [ -n "${OLLY_BESIDE:-}" ]; then
        beside >"$LANES/beside.log" 2>&1 &
        others=$!
    fi
    running=()
    for name in "${lanes[@]}"; do
        mapfile -t modules < <(of "$name")
        lane "$name" "${modules[@]}" >"$LANES/$name.log" 2>&1 &
        running+=($!)
    done
    echo "${lanes[*]} run side by side; what they say follows when they have ended"
    for i in "${!lanes[@]}"; do
        wait "${running[$i]}"
        echo "== ${lanes[$i]}"
        cat "$LANES/${lanes[$i]}.log"
    done
    mapfile -t modules < <(of alone)
    echo "== alone"
    [ ${#modules[@]} -eq 0 ] || lane alone "${modules[@]}"
    if [ -n "${others:-}" ]; then
        wait "$others"
        echo "== beside: $OLLY_BESIDE"
        cat "$LANES/beside.log"
    fi
    # Of a long log the end may be all that is kept.
    find "$LANES" -name '*.failures.log' -exec cat {} +
elif [ "$1" = all ]; then
    lane all
else
    lane "$1" "test_$1.py" "${@:2}"
fi
passed=0 failed=0 skipped=0
for counts in "$LANES"/*; do
    case $counts in *.log) continue ;; esac
    read -r p f s <"$counts"
    passed=$((passed + p)) failed=$((failed + f)) skipped=$((skipped + s))
done
echo "took $(($(date +%s) - began)) s"
echo "$passed passed, $failed failed, $skipped skipped"
[ "$failed" = 0 ]
