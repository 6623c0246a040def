# shellcheck shell=sh
# Sourced by the zk*.sh scripts, and by tools that source ZooKeeper's zkEnv.sh. Sets ZOOCFGDIR, ZOOCFG, ZOO_LOG_DIR, JAVA,
# CLASSPATH, SERVER_JVMFLAGS and CLIENT_JVMFLAGS. ZOOBINDIR is the directory of this file. Each variable can be set in the
# environment, in ZOOCFGDIR/zookeeper-env.sh or in ZOOCFGDIR/java.env.

# zookeeper-env.sh and java.env may use bash syntax, because ZooKeeper's scripts run in bash.
if [ -z "${BASH_VERSION:-}" ] && [ -x "$ZOOBINDIR/${0##*/}" ] && command -v bash > /dev/null; then
    exec bash "$0" "$@"
fi

ZOOBINDIR=${ZOOBINDIR:-/usr/bin}
ZOOKEEPER_PREFIX=$(CDPATH='' cd -- "$ZOOBINDIR/.." && pwd -P)

if [ "${1:-}" = --config ] && [ $# -gt 1 ]; then
    ZOOCFGDIR=$2
    shift 2
fi
if [ -z "${ZOOCFGDIR:-}" ]; then
    ZOOCFGDIR=$ZOOKEEPER_PREFIX/conf
    [ -e "$ZOOCFGDIR" ] || ZOOCFGDIR=$ZOOKEEPER_PREFIX/etc/zookeeper
fi
# shellcheck disable=SC1091
if [ -f "$ZOOCFGDIR/zookeeper-env.sh" ]; then . "$ZOOCFGDIR/zookeeper-env.sh"; fi
ZOOCFG=$ZOOCFGDIR/${ZOOCFG:-zoo.cfg}
# shellcheck disable=SC1091
if [ -f "$ZOOCFGDIR/java.env" ]; then . "$ZOOCFGDIR/java.env"; fi
ZOO_LOG_DIR=${ZOO_LOG_DIR:-$ZOOKEEPER_PREFIX/logs}

# bin/matriarch selects the same java and validates it.
if [ -n "${JAVA_HOME:-}" ]; then JAVA=$JAVA_HOME/bin/java; else JAVA=java; fi
export JAVA_HOME JAVA

# After matriarch.jar come the configuration directory, which may contain a logback.xml, and any jars added to lib.
MATRIARCH_CLASSPATH=$ZOOCFGDIR
for zoo_jar in "$ZOOKEEPER_PREFIX"/lib/*.jar; do
    [ "${zoo_jar##*/}" = matriarch.jar ] || MATRIARCH_CLASSPATH=$MATRIARCH_CLASSPATH:$zoo_jar
done
MATRIARCH_CLASSPATH=$MATRIARCH_CLASSPATH${CLASSPATH:+:$CLASSPATH}
CLASSPATH=$ZOOKEEPER_PREFIX/lib/matriarch.jar:$MATRIARCH_CLASSPATH
export CLASSPATH MATRIARCH_CLASSPATH

SERVER_JVMFLAGS="-Xmx${ZK_SERVER_HEAP:-1000}m ${SERVER_JVMFLAGS:-}"
CLIENT_JVMFLAGS="-Xmx${ZK_CLIENT_HEAP:-256}m ${CLIENT_JVMFLAGS:-}"
export SERVER_JVMFLAGS CLIENT_JVMFLAGS

# zoo_value KEY [FILE]: prints the value of KEY, a regular expression, from FILE or zoo.cfg.
zoo_value() { sed -n "s/^[[:space:]]*$1[[:space:]]*[=:][[:space:]]*//p" "${2:-$ZOOCFG}" 2> /dev/null | tail -n 1 | sed 's/[[:space:]]*$//'; }
