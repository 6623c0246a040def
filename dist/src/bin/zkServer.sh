#!/bin/sh
# Starts, stops and queries a server. Arguments, variables and output are compatible with ZooKeeper's zkServer.sh.
#
# Deviation: the scripts differ from those of ZooKeeper 3.9 as follows:
# - start returns when clients can connect, or after 60 s, and stop when the process has exited. ZooKeeper's report success after 1 s.
# - An unknown command, a failed stop and a failed deletion in zkCleanup.sh exit with an error.
# - There is no JMX agent on a random port, and no heap dump when out of memory, unless you set them in SERVER_JVMFLAGS.
# - JMXPORT needs a value for JMXAUTH. ZooKeeper's default lets anyone who reaches the port control the JVM.
# - A failed start prints the end of the log, and removes the PID file. A PID file that names another process is treated as stale.
# - The default heap shrinks to fit a memory limit. Other users have no access to a new log directory.
# - Without a logback.xml, start logs to a rolling .log file, not to the .out file. JMXLOG4J has no effect.
# - On Linux, a relative dataDir or ZOOPIDFILE refers to the running server's directory, unless the current one has dataDir/myid.
# - stop exits with 1 if it may not signal the server, and with 2 if zoo.cfg is unreadable and ZOOPIDFILE is not set.
# - stop works if a data directory is missing, even with ZOO_DATADIR_AUTOCREATE_DISABLE.
# - restart keeps --config and ZOOCFG.
# - status takes only the zookeeper.*, java.net.* and javax.net.* properties from SERVER_JVMFLAGS. It also uses contexts, and explains
#   a TLS failure on standard error.
# - version and print-cmd print Matriarch's version and command line. The command line has no redirections.
# - stop, status, version and print-cmd create no directories.
# - All scripts read zoo.cfg as the server does, including "key: value", "key = value", repeated keys and CRLF.
# - No script prints the path of java to standard output. An invalid JAVA_HOME causes a warning.

# PID 1 of a container ignores signals for which it has no handler.
[ $$ != 1 ] || trap 'exit 143' TERM INT
ZOOBINDIR=$(dirname -- "$(readlink -f -- "$0")")
# A trial must never become a real start, whatever java.env does.
readonly MATRIARCH_TRIAL
. "$ZOOBINDIR/zkEnv.sh"

# --- configuration -----------------------------------------------------------------------------------------------------
# Remove --context from the arguments, wherever it is.
previous=
for word in "$@"; do
    shift
    case $previous:$word in
        --context:*) MATRIARCH_CONTEXT=$word ;;
        *:--context=*) MATRIARCH_CONTEXT=${word#*=} ;;
        *:--context) ;;
        *) set -- "$@" "$word" ;;
    esac
    previous=$word
done
if [ "$previous" = --context ]; then
    echo "$0: --context needs the name or path of a context" >&2
    exit 1
fi
case ${2:-} in
    '') ;;
    */*) ZOOCFG=$2 ;;
    *) ZOOCFG=$ZOOCFGDIR/$2 ;;
esac

print_settings() {
    if [ "${JMXDISABLE:-false}" != false ]; then
        echo "JMX disabled by user request"
    else
        echo "ZooKeeper JMX enabled by default"
        [ -z "${JMXPORT:-}" ] || printf 'ZooKeeper remote JMX %s set to %s\n' Port "$JMXPORT" authenticate "${JMXAUTH:-false}" \
            ssl "${JMXSSL:-false}" log4j "${JMXLOG4J:-true}" ${JMXHOSTNAME:+Hostname "$JMXHOSTNAME"}
    fi
    echo "Using config: $ZOOCFG"
} >&2
[ -n "${MATRIARCH_TRIAL:-}" ] || print_settings
[ -r "$ZOOCFG" ] || echo "$0: cannot read $ZOOCFG; specify a zoo.cfg after the command, or its directory with --config" >&2

data=$(zoo_value dataDir)
log=$(zoo_value dataLogDir)
pid_file=${ZOOPIDFILE:-$data/zookeeper_server.pid}
name=zookeeper-${USER:-}-server-${HOSTNAME:-$(uname -n)}
output=$ZOO_LOG_DIR/$name.out
ZOO_LOG_FILE=${ZOO_LOG_FILE:-$name.log}
export ZOO_LOG_DIR ZOO_LOG_FILE

# require_directory KIND DIRECTORY
require_directory() {
    [ -d "$2/version-2" ] && return
    echo "ZooKeeper $1 directory is missing at $2 fix the path or run initialize"
    exit 1
}

# Sets port and host from this server's line: server.N=host:2888:3888:participant;[host:]port
find_member_port() {
    sid=$(tr -d '[:space:]' 2> /dev/null < "$data/myid")
    case $sid in '' | *[!0-9]*)
        echo "myid could not be determined, will not able to locate clientPort in the server configs."
        return
        ;;
    esac
    client=$(zoo_value "server\.$sid")
    if [ "$client" = "${client##*;}" ]; then
        echo "Client port not found in static config file. Looking in dynamic config file."
        client=$(zoo_value "server\.$sid" "$(zoo_value dynamicConfigFile)")
    fi
    if [ "$client" = "${client##*;}" ]; then
        echo "Client port not found in the server configs"
        return
    fi
    client=${client#*;}
    case $client in
    \;*) client=${client#;} ssl=true ;;
    *) client=${client%%;*} ;;
    esac
    port=${client##*:}
    [ "$port" = "$client" ] || host=${client%:*}
}

# Sets port, host and ssl to the configured client endpoint.
find_client_port() {
    ssl=false
    host=$(zoo_value clientPortAddress)
    port=$(zoo_value clientPort)
    [ -n "$port" ] || find_member_port
    if [ -z "$port" ]; then
        echo "Client port not found. Looking for secureClientPort in the static config."
        port=$(zoo_value secureClientPort)
        host=$(zoo_value secureClientPortAddress)
        ssl=true
    fi
    host=${host#\[}
    host=${host%\]}
    host=${host:-localhost}
}

# --- the process -------------------------------------------------------------------------------------------------------
# Checks that a pid belongs to this server. After a reboot, another program or another server may have the pid from the pid file.
is_server() {
    case $1 in '' | 0 | *[!0-9]*) return 1 ;; esac
    if [ -r "/proc/$1/cmdline" ]; then
        tr '\0\n' '  ' 2> /dev/null < "/proc/$1/cmdline" | runs_server && ! has_other_files "/proc/$1"
    else
        ps -ww -o args= -p "$1" 2> /dev/null | runs_server
    fi
}
# Reads a command line, and succeeds for a server's JVM or for the launcher that is about to become one.
runs_server() {
    grep -qE -e ' org\.apache\.zookeeper\.server\.(quorum\.QuorumPeerMain|ZooKeeperServerMain) ' \
        -e '( io\.matriarch\.cli\.Start|/matriarch(\.jar)?) server '
}
# has_other_files /proc/PID: succeeds if that server is known to have neither this pid file nor this dataDir.
# shellcheck disable=SC3013
has_other_files() {
    their_pid_file=$(tr '\0' '\n' 2> /dev/null < "$1/environ" | sed -n 's/^MATRIARCH_STARTED=\(.*\)\.started$/\1/p')
    their_data=$(zoo_value dataDir "$(config_of "$1")")
    [ -z "$their_pid_file" ] || ! [ "$(as_seen_by "$1" "$their_pid_file")" -ef "$pid_file" ] || return 1
    if [ -n "$their_data" ] && [ -d "$data" ]; then
        ! [ "$(as_seen_by "$1" "$their_data")" -ef "$data" ]
    else
        [ -n "$their_pid_file" ]
    fi
}
config_of() { as_seen_by "$1" "$(tr '\0' '\n' 2> /dev/null < "$1/cmdline" | tail -n 1)"; }
read_pid() { tr -d '[:space:]' 2> /dev/null < "$1"; }
is_running() { is_server "$(read_pid "$pid_file")"; }

# Deviation: a relative dataDir or ZOOPIDFILE refers to the working directory of the server that runs with this zoo.cfg. Otherwise
# "stop" would miss that server, and "restart" would fail.
enter_server_directory() {
    case $data in
        /*) case $pid_file in /*) return ;; esac ;;
        # Members can share one zoo.cfg, each in its own directory.
        *) [ ! -f "$data/myid" ] || return ;;
    esac
    case $pid_file in /*) ;; *) ! is_running || return ;; esac
    found=
    # shellcheck disable=SC2013,SC3013
    for process in $(grep -ls QuorumPeerMain /proc/[0-9]*/cmdline); do
        process=${process%/*}
        [ "$(config_of "$process")" -ef "$ZOOCFG" ] || continue
        [ "$(read_pid "$(as_seen_by "$process" "$pid_file")")" = "${process##*/}" ] || continue
        if [ -n "$found" ]; then
            echo "$0: the servers in $found and $(readlink "$process/cwd") both use $ZOOCFG; run this in a server's directory" >&2
            exit 1
        fi
        found=$(readlink "$process/cwd")
    done
    [ -n "$found" ] && [ "$found" != "$(pwd -P)" ] || return
    case $ZOOCFG in /*) ;; *) ZOOCFG=$PWD/$ZOOCFG ;; esac
    case $MATRIARCH_CLASSPATH in /*) ;; *) MATRIARCH_CLASSPATH=$PWD/$MATRIARCH_CLASSPATH ;; esac
    case ${MATRIARCH_CONTEXT:-none} in
        /* | none) ;;
        *) [ ! -e "$MATRIARCH_CONTEXT" ] || MATRIARCH_CONTEXT=$PWD/$MATRIARCH_CONTEXT ;;
    esac
    cd "$found" || exit 1
}
# as_seen_by /proc/PID PATH
as_seen_by() {
    # The directories of another user's process are hidden.
    [ -d "$1/root/." ] || { printf %s "$2"; return; }
    case $2 in /*) printf %s "$1/root$2" ;; *) printf %s "$1/cwd/$2" ;; esac
}

# --- the JVM -----------------------------------------------------------------------------------------------------------
# add_property NAME VALUE [DEFAULT]: appends a system property to flags, unless it has no value.
add_property() {
    zoo_option "-D$1=" "$2" "${3:-}"
    [ "$zoo_word" = "-D$1=" ] || flags="$flags $zoo_word"
}

# set_flags CONSOLE|ROLLINGFILE: the argument is the log destination if conf has no logback.xml.
set_flags() {
    flags=
    add_property zookeeper.root.logger "${ZOO_LOG4J_PROP:-}" "INFO,$1"
    # Local JMX tools can attach without any option.
    if [ "${JMXDISABLE:-false}" = false ]; then
        if [ -n "${JMXPORT:-}" ]; then
            add_property com.sun.management.jmxremote.port "$JMXPORT"
            add_property com.sun.management.jmxremote.authenticate "${JMXAUTH:-}" false
            add_property com.sun.management.jmxremote.ssl "${JMXSSL:-}" false
            add_property java.rmi.server.hostname "${JMXHOSTNAME:-}"
        fi
        add_property com.sun.management.jmxremote.local.only "${JMXLOCALONLY:-}"
    fi
    [ -z "${ZOO_DATADIR_AUTOCREATE_DISABLE:-}" ] || add_property zookeeper.datadir.autocreate false
    JVMFLAGS="$flags $SERVER_JVMFLAGS ${JVMFLAGS:-}"
    MATRIARCH_MAIN=org.apache.zookeeper.server.quorum.QuorumPeerMain
    export JVMFLAGS MATRIARCH_MAIN
}

# Waits until the server exits or accepts connections, which it signals by creating this file. This makes the reported result
# correct on slow machines too. Loading a very large database can exceed the 60 s limit.
started=$pid_file.started
await_start() {
    tries=0
    while [ "$tries" -lt 300 ] && [ ! -e "$started" ] && kill -0 "$1" 2> /dev/null; do
        sleep 0.2
        tries=$((tries + 1))
    done
    rm -f "$started"
}

# The logs contain session IDs, and the audit log contains ACLs.
create_log_directory() {
    [ -d "$ZOO_LOG_DIR" ] || { mkdir -p "$(dirname -- "$ZOO_LOG_DIR")" && (umask o= && mkdir -p "$ZOO_LOG_DIR"); }
}

# Prints the path if it exists, or else its nearest ancestor that does.
nearest_existing() {
    while [ ! -e "$1" ] && [ "$1" != . ]; do set -- "$(dirname -- "$1")"; done
    printf %s "$1"
}

# remove_created PATH ANCESTOR: removes the empty directories between the two.
remove_created() {
    while set -- "$(dirname -- "$1")" "$2" && [ "$1" != "$2" ] && rmdir -- "$1" 2> /dev/null; do :; done
}

log_bytes() { { wc -c < "$ZOO_LOG_DIR/$ZOO_LOG_FILE"; } 2> /dev/null || echo 0; }

start() {
    printf 'Starting zookeeper ... '
    if is_running; then
        echo "already running as process $(cat "$pid_file")."
        exit 1
    fi
    if [ -z "$data" ]; then
        echo FAILED TO START
        [ ! -r "$ZOOCFG" ] || echo "$ZOOCFG has no dataDir" >&2
        exit 1
    fi
    create_log_directory || exit 1
    existing=$(nearest_existing "$(dirname -- "$pid_file")")
    mkdir -p "$(dirname -- "$pid_file")" || exit 1
    rm -f "$started"
    logged_bytes=$(log_bytes)
    MATRIARCH_STARTED=$started nohup "$ZOOBINDIR/matriarch" server "$ZOOCFG" > "$output" 2>&1 < /dev/null &
    # Do not use is_server yet: /proc/PID/cmdline is briefly empty during each exec.
    server=$!
    if ! printf %s "$server" > "$pid_file"; then
        kill "$server"
        echo FAILED TO WRITE PID
        exit 1
    fi
    await_start "$server"
    if kill -0 "$server" 2> /dev/null; then
        echo STARTED
    else
        echo FAILED TO START
        # Omit the lines of earlier runs. A shorter log has been rotated.
        [ "$(log_bytes)" -ge "$logged_bytes" ] || logged_bytes=0
        { tail -n 5 "$output"; tail -c "+$((logged_bytes + 1))" "$ZOO_LOG_DIR/$ZOO_LOG_FILE" 2> /dev/null | tail -n 5; } >&2
        rm -f "$pid_file"
        remove_created "$pid_file" "$existing"
        exit 1
    fi
}

stop() {
    printf 'Stopping zookeeper ... '
    if [ ! -f "$pid_file" ]; then
        echo "no zookeeper to stop (could not find file $pid_file)"
        # Deviation: without the configuration, the server may well be running.
        [ -r "$ZOOCFG" ] || [ -n "${ZOOPIDFILE:-}" ] || exit 2
        return
    fi
    if ! pid=$(read_pid "$pid_file") || { is_server "$pid" && ! kill "$pid" && is_server "$pid"; }; then
        echo "FAILED TO STOP the process in $pid_file; run this as the server's user"
        exit 1
    fi
    # Wait for the exit, so that the next start finds the files unlocked. A leader first transfers leadership, which takes at most 2
    # s.
    tries=0
    while is_server "$pid"; do
        tries=$((tries + 1))
        if [ "$tries" -gt 300 ]; then
            echo "process $pid did not exit within 60 s"
            exit 1
        fi
        sleep 0.2
    done
    rm -f "$pid_file"
    echo STOPPED
}

status() {
    find_client_port
    if [ -z "$port" ]; then
        echo "Unable to find either secure or unsecure client port in any configs. Terminating."
        exit 1
    fi
    echo "Client port found: $port. Client address: $host. Client SSL: $ssl."
    case $host in 0.0.0.0 | ::) host=localhost ;; esac
    # Compat: the server's TLS properties apply too. Its other options, such as an agent's port, would conflict with the server.
    flags=
    set -f
    for word in $SERVER_JVMFLAGS; do
        case $word in -Dzookeeper.* | -Djavax.net.* | -Djava.net.*) flags="$flags $word" ;; esac
    done
    export MATRIARCH_CONTEXT MATRIARCH_ZOO_CFG="$ZOOCFG"
    response=$(JVMFLAGS="$flags $CLIENT_JVMFLAGS ${JVMFLAGS:-}" MATRIARCH_MAIN=io.matriarch.dist.internal.LocalStatus \
        "$ZOOBINDIR/matriarch" ask "$host" "$port" "$ssl" 2> /dev/null)
    mode=$(printf '%s\n' "$response" | grep ^Mode)
    if [ -z "$mode" ]; then
        printf '%s\n' "$response" | sed -n 's/^Problem: //p' >&2
        [ "$ssl" = false ] || echo "Set the client's TLS options in CLIENT_JVMFLAGS, or select a context with --context."
        echo "Error contacting service. It is probably not running."
        exit 1
    fi
    echo "$mode"
}

# require_writable FILE VARIABLE
require_writable() {
    existing=$(nearest_existing "$1")
    [ -w "$existing" ] && return
    echo "cannot write $1; change the owner of $existing, or set $2 in $ZOOCFGDIR/zookeeper-env.sh" >&2
    exit 1
}

# For "matriarch adopt": takes the steps of a start that change nothing. The launcher then reports the JVM instead of starting it.
trial() {
    case $1 in
        start | restart)
            require_writable "$output" ZOO_LOG_DIR
            require_writable "$pid_file" ZOOPIDFILE
            set_flags ROLLINGFILE
            ;;
        start-foreground) set_flags CONSOLE ;;
        *)
            echo "'$1' does not start a server; use start or start-foreground" >&2
            exit 1
            ;;
    esac
    exec "$ZOOBINDIR/matriarch" server "$ZOOCFG"
}

require_jmx_choice() {
    [ "${JMXDISABLE:-false}" = false ] && [ -n "${JMXPORT:-}" ] && [ -z "${JMXAUTH:-}" ] || return 0
    case "${SERVER_JVMFLAGS:-} ${JVMFLAGS:-}" in *-Dcom.sun.management.jmxremote.authenticate=*) return ;; esac
    echo "JMXPORT=$JMXPORT would let anyone who reaches that port read all data and control the server." \
        "Set JMXAUTH=true to require a login, or JMXAUTH=false if a firewall protects the port." >&2
    exit 2
}

case ${1:-} in start | start-foreground | restart | print-cmd) require_jmx_choice ;; esac
# Without a suitable Java, restart would leave the server stopped, and status would report that it is not running.
case ${MATRIARCH_TRIAL:-}${1:-} in
    restart | status) JVMFLAGS='' MATRIARCH_DRY_RUN=yes "$ZOOBINDIR/matriarch" version > /dev/null || exit ;;
esac
case ${1:-} in start | stop | restart | status) enter_server_directory ;; esac
if [ -n "${ZOO_DATADIR_AUTOCREATE_DISABLE:-}" ] && [ "${1:-}" != stop ]; then
    require_directory data "$data"
    [ -z "$log" ] || require_directory txnlog "$log"
fi
[ -z "${MATRIARCH_TRIAL:-}" ] || trial "${1:-}"
case ${1:-} in
    start)
        set_flags ROLLINGFILE
        start
        ;;
    start-foreground)
        set_flags CONSOLE
        # JVM options such as -Xloggc can refer to this directory. A read-only installation runs without it.
        create_log_directory 2> /dev/null
        [ -z "${ZOOPIDFILE:-}" ] || mkdir -p "$(dirname -- "$ZOOPIDFILE")" 2> /dev/null
        [ -n "${ZOO_NOEXEC:-}" ] || exec "$ZOOBINDIR/matriarch" server "$ZOOCFG"
        "$ZOOBINDIR/matriarch" server "$ZOOCFG"
        ;;
    print-cmd)
        set_flags ROLLINGFILE
        MATRIARCH_DRY_RUN=yes exec "$ZOOBINDIR/matriarch" server "$ZOOCFG"
        ;;
    stop) stop ;;
    restart)
        # Compat: each step prints the settings again.
        print_settings
        stop
        print_settings
        set_flags ROLLINGFILE
        start
        ;;
    status) status ;;
    version) JVMFLAGS='' MATRIARCH_MAIN=org.apache.zookeeper.version.VersionInfoMain exec "$ZOOBINDIR/matriarch" version ;;
    *)
        echo "Usage: $0 [--config <conf-dir>] {start|start-foreground|stop|version|restart|status|print-cmd}" >&2
        exit 1
        ;;
esac
