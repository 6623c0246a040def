#!/bin/sh
# Prints, repairs and chops a transaction log; -h lists the options.
ZOOBINDIR=$(dirname -- "$(readlink -f -- "$0")")
. "$ZOOBINDIR/zkEnv.sh"
# A repaired or chopped log is a new file with znode data.
umask o=
JVMFLAGS="-Dmatriarch.log.level=OFF ${JVMFLAGS:-}" \
    MATRIARCH_MAIN=org.apache.zookeeper.server.persistence.TxnLogToolkit exec "$ZOOBINDIR/matriarch" tool "$@"
