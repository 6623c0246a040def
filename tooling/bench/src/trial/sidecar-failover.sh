#!/usr/bin/env bash
# Measures the time from kill -9 of a service to its successor's first line, with two sidecars. Needs bash 5 and running servers.
#   tooling/bench/src/trial/sidecar-failover.sh HOST:PORT,... python3 examples/python/service.py
set -eu
export LC_ALL=C
[ $# -ge 2 ] || { echo "usage: sidecar-failover.sh SERVERS SERVICE_COMMAND..." >&2; exit 2; }
servers=$1
shift
matriarch=${MATRIARCH:-$(dirname "$0")/../../../../bin/matriarch}
work=$(mktemp -d)
sidecars=() leader='' next=''
trap 'kill -9 $leader $next 2> /dev/null || :; kill "${sidecars[@]}"; wait; rm -r "$work"' EXIT

await() { # waits for up to a minute until the test succeeds
    for _ in $(seq 600); do test "$@" && return; sleep 0.1; done
    echo "sidecar-failover.sh: timed out waiting for $2" >&2
    exit 1
}
for i in 0 1; do
    "$matriarch" sidecar --servers "$servers" --listen "$work/socket$i" 2> /dev/null &
    sidecars+=($!)
    await -S "$work/socket$i"
done
for i in $(seq 0 20); do
    "$@" "$work/socket$((i % 2))" "/sidecar-failover-$$" > "$work/$i" &
    next=$!
    disown
    if [ -n "$leader" ]; then
        sleep 0.5
        killed=$EPOCHREALTIME
        kill -9 "$leader"
        sleep 0.1
    fi
    await -s "$work/$i"
    [ -z "$leader" ] || awk -v killed="$killed" 'NR == 1 { print ($1 - killed) * 1000 }' "$work/$i" >> "$work/millis"
    leader=$next
done
sort -n "$work/millis" | awk '{ ms[NR] = $1 } END { printf "%d kills: median %.1f ms, longest %.1f ms\n", NR, (ms[10] + ms[11]) / 2, ms[NR] }'
ps -o rss= -p "${sidecars[0]}" | awk '{ printf "sidecar: %d MB resident\n", $1 / 1024 }'
