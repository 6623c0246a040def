#!/bin/sh
# Starts an interactive shell with zkCli's options and commands.
ZOOBINDIR=$(dirname -- "$(readlink -f -- "$0")")
. "$ZOOBINDIR/zkEnv.sh"
export MATRIARCH_CONTEXT MATRIARCH_ZOO_CFG="$ZOOCFG"
JVMFLAGS="$CLIENT_JVMFLAGS ${JVMFLAGS:-}" MATRIARCH_MAIN=org.apache.zookeeper.ZooKeeperMain exec "$ZOOBINDIR/matriarch" shell "$@"
