#!/bin/sh
# Checks election.pml with Spin. Requires spin 6.5 and a C compiler (Debian: apt-get install spin gcc).
#
#   check.sh [three] [five] [mutations]    runs these groups; all of them by default
#   check.sh -DN=3 -DCRASHES=2 ...         runs one search with these bounds; election.pml lists them
#
#   servers  bounds                                                  states
#   3        no fault                                                10,649
#   3        one crash                                               74,949
#   3        one crash with a restart                             1,745,297
#   3        one timer that fires early                             375,021
#   3        one transfer                                           649,859
#   3        one transfer and one crash; equal logs                 265,675
#   5        one server is down                                     773,141
#   5        one server is down and another crashes; equal logs     197,831
#
# Unless the logs are equal, any subset of the servers starts with one more write.
#
# MEMORY_MB (default 3000) limits each search. A search that exceeds a limit fails, so every "ok" is exhaustive within its bounds.
# Exit code: 0 if all results are as expected, 1 if not, 2 if a tool is missing or an argument is invalid.
set -u

for tool in spin "${CC:-gcc}"; do
    if ! command -v "$tool" > /dev/null; then
        echo "check.sh: $tool is not in PATH; install spin and gcc" >&2
        exit 2
    fi
done
model=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)/election.pml
work=$(mktemp -d) || exit 2
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM
cd "$work" && cp "$model" . || exit 2
status=0

# search EXPECTED BOUND...: EXPECTED is "ok", "cycle", or the property that must fail.
search() {
    expected=$1
    shift
    # The model has no progress labels, so -l reports every cycle. All steps use global variables, so there is nothing to reduce.
    if ! { spin "$@" -a election.pml && "${CC:-gcc}" -O1 -w -DNP -DNOREDUCE -DMEMLIM="${MEMORY_MB:-3000}" -o pan pan.c; } > out 2>&1; then
        cat out >&2
        exit 2
    fi
    ./pan -l -n -m100000 -w24 > out 2>&1
    result=$(sed -n 's/^pan:1: assertion violated \([A-Za-z]*\).*/\1/p; s/^pan:1: non-progress cycle.*/cycle/p' out)
    if [ -z "$result" ]; then
        result=incomplete
        if grep -q 'errors: 0' out && ! grep -q -e 'not completed' -e 'depth too small' -e MEMLIM out; then
            result=ok
        fi
    fi
    printf '%-18s %10s states  %s\n' "$result" "$(sed -n 's/^ *\([0-9.e+]*\) states, stored.*/\1/p' out)" "$*"
    if [ "$result" != "$expected" ]; then
        status=1
        echo "FAILED: expected $expected" >&2
        if [ -f election.pml.trail ]; then
            # Each step is named after its line in the model. The servers are the processes from 2 on.
            ./pan -r 2>&1 | sed -n 's/.*proc *\([0-9]*\) (server).*D_STEP\([0-9]*\).*/\1 \2/p' |
                awk '{ print "  s[" $1 - 2 "] takes the step near line " $2 }' >&2
        fi
    fi
    rm -f election.pml.trail
}

three() {
    search ok -DHISTORIES=1
    search ok -DHISTORIES=1 -DCRASHES=1
    search ok -DHISTORIES=1 -DCRASHES=1 -DRESTARTS=1
    search ok -DHISTORIES=1 -DEARLY_TIMERS=1
    search ok -DHISTORIES=1 -DTRANSFERS=1
    search ok -DCRASHES=1 -DTRANSFERS=1
}

five() {
    search ok -DN=5 -DABSENT=1 -DHISTORIES=1
    search ok -DN=5 -DABSENT=1 -DCRASHES=1
}

mutations() {
    search oneDeclaration -DMUTATION=VOTER_DOES_NOT_HOLD
    search oneDeclaration -DMUTATION=CANDIDATE_LEADS_ON_VOTES
    search noTimerNeeded -DMUTATION=CANDIDATE_CANNOT_RELEASE -DHISTORIES=1 -DCRASHES=1
    search noTimerNeeded -DMUTATION=DEAD_CANDIDATE_IS_KEPT -DCRASHES=1
    search oneLeaderPerEpoch -DMUTATION=SUCCESSOR_SKIPS_DISCOVERY -DTRANSFERS=1
    search noWriteLost -DMUTATION=HISTORY_IS_IGNORED -DHISTORIES=1
    search cycle -DMUTATION=JOINS_WITHOUT_LEADER_WORD
}

case ${1:-} in
    -D*) search ok "$@" ;;
    *)
        [ $# -gt 0 ] || set -- three five mutations
        for group in "$@"; do
            case $group in
                three) three ;;
                five) five ;;
                mutations) mutations ;;
                *)
                    echo "check.sh: unknown group '$group': expected three, five, mutations, or bounds such as -DN=3" >&2
                    exit 2
                    ;;
            esac
        done
        ;;
esac
exit $status
