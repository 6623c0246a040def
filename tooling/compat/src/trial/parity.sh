#!/bin/sh
# Runs the same sequences of events on ZooKeeper and Matriarch; see docs/internals/testing.md. Without arguments, it lists the options.
# Build first: mvn package -pl tooling/compat,dist -am -DskipTests
# "run" requires root, iproute2, util-linux, a C compiler and /dev/net/tun.
set -eu

generator=$(dirname -- "$0")/generator.sh
if [ "${1:-}" = run ]; then exec sh "$generator" --network io.matriarch.compat.parity.ParityRun "$@"; fi
exec sh "$generator" io.matriarch.compat.parity.ParityRun "$@"
