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
    ZOOCFGDIR=$ZOOBINDIR/../conf
    [ -e "$ZOOCFGDIR" ] || ZOOCFGDIR=$ZOOBINDIR/../etc/zookeeper
fi
# shellcheck disable=SC1091
if [ -f "$ZOOCFGDIR/zookeeper-env.sh" ]; then . "$ZOOCFGDIR/zookeeper-env.sh"; fi
ZOOCFG=$ZOOCFGDIR/${ZOOCFG:-zoo.cfg}
# shellcheck disable=SC1091
if [ -f "$ZOOCFGDIR/java.env" ]; then . "$ZOOCFGDIR/java.env"; fi
ZOO_LOG_DIR=${ZOO_LOG_DIR:-$ZOOBINDIR/../logs}

# Compat: an outdated JAVA_HOME is not an error.
if [ -n "${JAVA_HOME:-}" ] && [ ! -x "$JAVA_HOME/bin/java" ] && command -v java > /dev/null; then
    echo "JAVA_HOME is $JAVA_HOME, which has no bin/java; using the java in PATH" >&2
    unset JAVA_HOME
fi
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

# zoo_option PREFIX VALUE [DEFAULT]: sets zoo_word to one JVM option. Removes whitespace from VALUE, as in "INFO, CONSOLE", because
# the flags are split into words later.
zoo_option() {
    case $2 in *[[:space:]]*) set -- "$1" "$(printf '%s' "$2" | tr -d '[:space:]')" "${3:-}" ;; esac
    zoo_word=$1${2:-${3:-}}
}
# zoo_heap SIZE DEFAULT: sets zoo_word to the heap option. A size without a unit is in megabytes.
zoo_heap() {
    zoo_option -Xmx "$1" "$2"
    case $zoo_word in *[0-9]) zoo_word=${zoo_word}m ;; esac
}
# Deviation: the default heap shrinks to fit a memory limit, except with -Xms, which the JVM would reject if it were larger.
fitting_heap_mb=
if [ -r "$ZOOKEEPER_PREFIX/libexec/memory-limit.sh" ]; then
    # shellcheck source=dist/src/libexec/memory-limit.sh
    . "$ZOOKEEPER_PREFIX/libexec/memory-limit.sh"
    case "${SERVER_JVMFLAGS:-} ${JVMFLAGS:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
        *-Xms* | *-XX:InitialHeapSize=* | *-XX:MinHeapSize=*) ;;
        *) find_fitting_heap ;;
    esac
fi
zoo_heap "${ZK_SERVER_HEAP:-}" $((${fitting_heap_mb:-1000} < 1000 ? ${fitting_heap_mb:-1000} : 1000))
SERVER_JVMFLAGS="$zoo_word ${SERVER_JVMFLAGS:-}"
zoo_heap "${ZK_CLIENT_HEAP:-}" 256
CLIENT_JVMFLAGS="$zoo_word ${CLIENT_JVMFLAGS:-}"
export SERVER_JVMFLAGS CLIENT_JVMFLAGS

# zoo_value KEY [FILE]: prints the value of KEY, a regular expression, from FILE or zoo.cfg.
# As in any properties file, the separator is '=', ':' or whitespace, and a backslash escapes punctuation.
zoo_value() {
    LC_ALL=C sed -nE "s/^[[:space:]]*$1([[:space:]]*[=:]|[[:space:]])[[:space:]]*//p" "${2:-$ZOOCFG}" 2> /dev/null |
        LC_ALL=C sed -n '$ { s/[[:space:]]*$//; p; }' | zoo_decode
}

# Converts a value with escapes or Latin-1 characters to UTF-8. Most values need no awk, which a small image may lack.
zoo_decode() {
    IFS= read -r zoo_text || [ -n "$zoo_text" ] || return 0
    if [ -z "$(printf %s "$zoo_text" | LC_ALL=C sed 's/\\u/\t/g' | LC_ALL=C tr -d ' -~')" ] || ! command -v awk > /dev/null; then
        printf '%s\n' "$zoo_text" | sed 's/\\\([^[:alnum:]]\)/\1/g'
        return
    fi
    printf '%s\n' "$zoo_text" | LC_ALL=C awk 'function utf8(c) {
            if (c < 128) return sprintf("%c", c)
            if (c < 2048) return sprintf("%c", 192 + int(c / 64)) more(c)
            if (c < 65536) return sprintf("%c", 224 + int(c / 4096)) more(c / 64) more(c)
            return sprintf("%c", 240 + int(c / 262144)) more(c / 4096) more(c / 64) more(c)
        }
        function more(c) { return sprintf("%c", 128 + int(c) % 64) }
        BEGIN { for (i = 128; i < 256; i++) high[sprintf("%c", i)] = i }
        {
            rest = $0
            gsub("[\302-\364][\200-\277]+", "", rest)
            is_latin = rest ~ "[\200-\377]"
            for (i = 1; i <= length($0); i++) {
                c = substr($0, i, 1)
                if (c == "\\" && substr($0, i + 1, 1) == "u") {
                    for (n = j = 0; j < 4; j++) n = n * 16 + index("123456789abcdef", tolower(substr($0, i + 2 + j, 1)))
                    i += 5
                    if (n >= 55296 && n < 56320) first = n
                    else printf "%s", utf8(n >= 56320 && n < 57344 ? 65536 + (first - 55296) * 1024 + n - 56320 : n)
                } else if (c == "\\" && substr($0, i + 1, 1) !~ /[A-Za-z0-9]/) printf "%s", substr($0, ++i, 1)
                else printf "%s", (is_latin && (c in high) ? utf8(high[c]) : c)
            }
            print ""
        }'
}
