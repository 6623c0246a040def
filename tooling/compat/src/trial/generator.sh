#!/bin/sh
# generator.sh [--network] CLASS [ARGUMENT...]: starts a main class of the fault generator, for parity.sh and verdicts.sh.
# --network is for a run with servers. It requires root, iproute2, util-linux, a C compiler and /dev/net/tun.
set -eu

home=$(CDPATH='' cd -- "$(dirname -- "$0")/../../../.." && pwd)
if [ ! -d "$home/tooling/compat/target/test-classes/io/matriarch/compat/parity" ]; then
    echo "The generator is not built; run: mvn package -pl tooling/compat,dist -am -DskipTests" >&2
    exit 2
fi

# The generator is the router of its hosts. In its own namespaces it reaches no other network, and leaves nothing behind.
if [ "$1" = --network ]; then
    shift
    exec unshare --net --mount sh "$0" --isolated "$@"
fi
isolated=false
if [ "$1" = --isolated ]; then
    shift
    isolated=true
    mkdir -p /run/netns
    mount -t tmpfs tmpfs /run/netns
    ip link set lo up
    echo 1 > /proc/sys/net/ipv4/ip_forward
    # Delayed packets return through another device.
    echo 0 > /proc/sys/net/ipv4/conf/all/rp_filter
    echo 0 > /proc/sys/net/ipv4/conf/default/rp_filter
fi
exec java -Xms256m -Xmx1g -Xmn128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 \
    -Dmatriarch.home="$home" -Dparity.isolated=$isolated -Dlogback.configurationFile=parity-logback.xml \
    -cp "$home/tooling/compat/target/test-classes:$(cat "$home/tooling/compat/target/trial.classpath")" "$@"
