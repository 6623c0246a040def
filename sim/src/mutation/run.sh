#!/bin/sh
# Runs mutation tests on a random sample of PIT's mutants. See docs/internals/testing.md.
#
#   run.sh DIR [OPTION...]              starts a run in DIR on a copy of the current sources, or resumes the run in DIR
#   run.sh DIR survivors [OPTION...]    tests the survivors of that run again, with the current sources
#
#   --sample N      the random seed of the sample (default: a fresh one)
#   --mutants N     the size of the sample (default 300)
#   --seeds N       use the simulator's seeds 1 to N (default 200)
#   --tests REGEX   use only the test classes whose name contains a match (default: all)
#   --tags EXPR     use only the tests that match a JUnit tag expression, such as "none() | smoke" for mvn test (default: all)
#   --limit N       give up on a mutant after tests that normally take N CPU seconds (default 10)
#
# The results are in DIR/results.tsv and DIR/survivors/results.tsv. A run resumes with its original options.
# Exit code: 0 if the run is complete, 1 if it failed, 2 if an argument is invalid.
#
# A first pass records which tests of core, storage and sim, and which of the simulator's seeds 1 to 200, reach each mutant. Those then run
# against the mutant, cheapest first, for up to 10 CPU seconds. A test kills it if it fails or takes ten times its usual CPU time plus 4 s,
# and then passes without the mutant. Tests that plant defects and the tests of other modules do not run.
set -eu

case "${1:--}" in
    -*) sed -n '2,15s/^# \{0,1\}//p' "$0" >&2; exit 2 ;;
esac
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
mkdir -p "$1"
work=$(CDPATH='' cd -- "$1" && pwd)
lib=$work/lib
shift
if [ "${1:-}" = survivors ]; then
    shift
    set -- "$@" --survivors-of ../results.tsv
    [ -f "$work/results.tsv" ] || { echo "run.sh: $work has no results.tsv; start a run first" >&2; exit 2; }
    work=$work/survivors
    if [ -f "$work/complete" ]; then rm -r "$work"; fi
fi

[ -d "$lib" ] || mvn -q -f "$here/pom.xml" dependency:copy-dependencies -DoutputDirectory="$lib"
mkdir -p "$work/classes" "$work/src"
cd "$work"
if [ ! -f options ]; then
    echo "Compiling a copy of the sources in $work"
    for module in wire core storage sim; do
        cp -R "$here/../../../$module/src/main" "$here/../../../$module/src/test" src
    done
    cp -R "$here/../../../tooling/junit/src/main/java" src/main
    find src/main/java src/test/java -name '*.java' ! -name module-info.java ! -name package-info.java > sources
    cp -R "$here/java" src
    find src/java -name '*.java' >> sources
    javac -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -encoding UTF-8 -proc:none -g -d classes -cp "$lib/*" @sources
    # A later option overrides an earlier one.
    printf '%s\n' --sample "$(($(od -An -N4 -tu4 /dev/urandom) % 1000000000))" "$@" > options
fi

# Exit code 3 asks for a new JVM, because a mutant has damaged the old one. ExitOnOutOfMemoryError has the same code.
rm -f first-mutant
for _ in $(seq 50); do
    status=0
    # Each mutant discards compiled code, so the optimizing compiler costs more than it saves.
    java -ea -Xmx1g -XX:+UseSerialGC -XX:+ExitOnOutOfMemoryError \
        -XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -Djdk.attach.allowAttachSelf \
        -cp "classes:src/main/resources:src/test/resources:$lib/*" io.matriarch.mutation.MutationRun options || status=$?
    [ "$status" = 3 ] || break
done
[ "$status" != 2 ] || rm options
[ "$status" != 0 ] || touch complete
exit "$((status == 3 ? 1 : status))"
