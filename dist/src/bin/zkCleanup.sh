#!/bin/sh
# Deletes old snapshots and logs of the server in zoo.cfg, which may be running: zkCleanup.sh [--config DIR] -n COUNT
#
# Deviation: this script verifies checksums, reports corrupt snapshots, and deletes the oldest files first. It creates no directories,
# and exits with 1 if a deletion fails. Like the toolkits, it prints no log lines on success; a failure can add the line
# "ERROR Exiting JVM with code 1". The toolkits print UTF-8 even without a locale.
ZOOBINDIR=$(dirname -- "$(readlink -f -- "$0")")
. "$ZOOBINDIR/zkEnv.sh"

# Without a zoo.cfg, the caller passes the directories as arguments.
data=$(zoo_value dataDir)
log=$(zoo_value dataLogDir)
# Compat: "-n 3" can be one argument.
set -f
# shellcheck disable=SC2048,SC2086
case ${1:-} in -n* | '') set -- $* ;; esac
ZOO_LOG_FILE=zookeeper-${USER:-}-cleanup-${HOSTNAME:-$(uname -n)}.log
export JVMFLAGS ZOO_LOG_DIR ZOO_LOG_FILE
MATRIARCH_MAIN=org.apache.zookeeper.server.PurgeTxnLog exec "$ZOOBINDIR/matriarch" tool ${log:+"$log"} ${data:+"$data"} "$@"
