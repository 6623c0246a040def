#!/bin/bash
# Fake parts for the tests of the runner. They communicate with a test through files beside the repository.
# shellcheck disable=SC2119,SC2120 # The runner passes the arguments.
set -eu
repository=$(git remote get-url origin)
shared=$(cd "$repository/.." && pwd)

pass() { echo "ok $*"; }
missing() { [ -e "$shared/fixed" ] || { echo "requires frobnicator" > "$CHECK_GAPS"; exit 1; }; pass; }
broken() { pass; [ -e "$shared/fixed" ]; }
inconclusive() { pass; [ -e "$shared/fixed" ] || echo starved > "$CHECK_GAPS"; }
edit_checkout() { pass; echo edited > "$1"; }
read_source() { [ "$(cat source)" = committed ] && [ ! -e added ] && pass; }
edit_repository() { echo edited > "$repository/source"; read_source; }

# report ELEMENT...: writes a test case with each element.
report() {
    mkdir -p module/target/failsafe-reports
    echo "<testsuite>$(printf '<testcase classname="a.SomeFaults"><%s/></testcase>' "$@")</testsuite>" \
        > module/target/failsafe-reports/TEST-a.SomeFaults.xml
}

# Starts a process for each way of escaping. All ignore SIGTERM.
hang() {
    [ ! -e "$shared/fixed" ] || { pass; return; }
    trap '' TERM
    (setsid sleep 300 & echo $! >> "$shared/pids")
    (env -i sleep 300 & echo $! >> "$shared/pids")
    env -i setsid sleep 300 &
    printf '%s\n' $! $$ >> "$shared/pids"
    trap - TERM
    echo > "$shared/started"
    wait
}

leak() {
    setsid sleep 300 &
    echo $! > "$shared/pids"
    pass
}

$CHECK_PREPARE || echo "$*" >> "$shared/calls"
"$@"
