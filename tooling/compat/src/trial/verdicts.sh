#!/bin/sh
# Compares the verdicts of a build's commands with the facts, during faults and wrong configurations; see docs/internals/testing.md.
# Without arguments, it lists the options.
# Build first: mvn package -pl tooling/compat,dist -am -DskipTests
# It requires root, iproute2, util-linux, a C compiler and /dev/net/tun.
set -eu

generator=$(dirname -- "$0")/generator.sh
if [ $# = 0 ]; then exec sh "$generator" io.matriarch.compat.verdicts.VerdictRun; fi
exec sh "$generator" --network io.matriarch.compat.verdicts.VerdictRun "$@"
