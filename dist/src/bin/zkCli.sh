#!/bin/sh
# Starts an interactive shell with zkCli's options and commands.
#
# Deviation: besides the differences from ZooKeeper 3.9 in docs/reference/compatibility.md, there are these:
# - --context selects a context. With wrong TLS settings, standard error names the setting in addition to ConnectionLoss.
# - Input from a pipe or a file is read as zkCli reads it without JLine, with no prompt or echo.
# - On a terminal, Ctrl-C discards the line, instead of exiting or turning off line editing. Pasted lines run one by one. The history is
#   saved.
# - Without a locale, as under cron, arguments, input and output are UTF-8. zkCli replaces the characters that are not ASCII.
# - An argument that is invalid in the locale's character set gives exit code 2. zkCli replaces such bytes, as both do in a script line.
ZOOBINDIR=$(dirname -- "$(readlink -f -- "$0")")
. "$ZOOBINDIR/zkEnv.sh"
export MATRIARCH_CONTEXT MATRIARCH_ZOO_CFG="$ZOOCFG"
JVMFLAGS="$CLIENT_JVMFLAGS ${JVMFLAGS:-}" MATRIARCH_MAIN=org.apache.zookeeper.ZooKeeperMain exec "$ZOOBINDIR/matriarch" shell "$@"
