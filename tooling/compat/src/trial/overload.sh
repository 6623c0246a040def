#!/bin/sh
# Runs the overload generator; see docs/internals/testing.md. Without arguments, it lists the options.
# Build first: mvn package -pl tooling/compat -am -DskipTests
# MATRIARCH names another launcher than this clone's bin/matriarch.
set -eu

home=$(CDPATH='' cd -- "$(dirname -- "$0")/../../../.." && pwd)
if [ ! -d "$home/tooling/compat/target/test-classes/io/matriarch/compat/overload" ]; then
    echo "overload.sh: the generator is not built; run: mvn package -pl tooling/compat -am -DskipTests" >&2
    exit 2
fi
# A server starts with the class archive only if one exists. Create it, so that no earlier command decides how fast new servers are.
if [ "${1:-}" = matriarch ] && [ -z "${MATRIARCH:-}" ]; then
    MATRIARCH_BUILD=never "$home/bin/matriarch" build >&2
fi
exec java -Xms1g -Xmx2g -Xmn256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
    -Dmatriarch.home="$home" -Dmatriarch.launcher="${MATRIARCH:-$home/bin/matriarch}" \
    -cp "$home/tooling/compat/target/test-classes:$(cat "$home/tooling/compat/target/trial.classpath")" \
    io.matriarch.compat.overload.OverloadRun "$@"
