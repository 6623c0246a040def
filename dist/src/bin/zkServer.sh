#!/bin/sh
# Starts, stops and queries a server. Arguments, variables and output are compatible with ZooKeeper's zkServer.sh.
ZOOBINDIR=$(dirname -- "$(readlink -f -- "$0")")
. "$ZOOBINDIR/zkEnv.sh"

usage() {
    echo "Usage: $0 [--config <conf-dir>] {start|start-foreground|stop|version|restart|status|print-cmd} [zoo.cfg]" >&2
    exit 1
}
case ${1:-} in
    start | start-foreground | stop | restart | status | print-cmd) ;;
    version) MATRIARCH_MAIN=org.apache.zookeeper.version.VersionInfoMain exec "$ZOOBINDIR/matriarch" version ;;
    *) usage ;;
esac

# --- configuration -----------------------------------------------------------------------------------------------------
case ${2:-} in
    '') ;;
    */*) ZOOCFG=$2 ;;
    *) ZOOCFG=$ZOOCFGDIR/$2 ;;
esac
echo "Using config: $ZOOCFG" >&2
if [ ! -r "$ZOOCFG" ]; then
    echo "$0: cannot read $ZOOCFG; specify a zoo.cfg after '$1', or its directory with --config" >&2
    exit 2
fi

data=$(zoo_value dataDir)
log=$(zoo_value dataLogDir)
pid_file=${ZOOPIDFILE:-$data/zookeeper_server.pid}
name=zookeeper-${USER:-$(id -un)}-server-$(uname -n)
output=$ZOO_LOG_DIR/$name.out
ZOO_LOG_FILE=${ZOO_LOG_FILE:-$name.log}
export ZOO_LOG_DIR ZOO_LOG_FILE

# Sets port, host and ssl to the configured client endpoint.
find_client_port() {
    ssl=false
    host=$(zoo_value clientPortAddress)
    port=$(zoo_value clientPort)
    if [ -z "$port" ]; then
        # server.N=host:2888:3888:participant;[host:]port
        sid=$(cat "$data/myid" 2> /dev/null)
        client=$(zoo_value "server\.$sid")
        case $client in
            *\;*) ;;
            *) client=$(zoo_value "server\.$sid" "$(zoo_value dynamicConfigFile)") ;;
        esac
        case $client in
            *\;*)
                client=${client##*;}
                port=${client##*:}
                [ "$port" = "$client" ] || host=${client%:*}
                ;;
        esac
    fi
    if [ -z "$port" ]; then
        port=$(zoo_value secureClientPort)
        host=$(zoo_value secureClientPortAddress)
        ssl=true
    fi
    host=${host#\[}
    host=${host%\]}
    case $host in '' | 0.0.0.0 | ::) host=localhost ;; esac
}

# Checks that a pid belongs to a server. After a reboot, another program may have the pid from the pid file.
is_server() {
    kill -0 "$1" 2> /dev/null && { [ ! -r "/proc/$1/cmdline" ] || grep -q 'QuorumPeerMain\|matriarch' "/proc/$1/cmdline"; }
}
is_running() { [ -s "$pid_file" ] && is_server "$(cat "$pid_file")"; }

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
    case ${JMXDISABLE:-false} in
        false)
            # Local JMX tools can attach without any option.
            echo "ZooKeeper JMX enabled by default" >&2
            if [ -n "${JMXPORT:-}" ]; then
                echo "ZooKeeper remote JMX Port set to $JMXPORT" >&2
                add_property com.sun.management.jmxremote.port "$JMXPORT"
                add_property com.sun.management.jmxremote.ssl "${JMXSSL:-}" false
                add_property com.sun.management.jmxremote.authenticate "${JMXAUTH:-}" false
                add_property java.rmi.server.hostname "${JMXHOSTNAME:-}"
            fi
            add_property com.sun.management.jmxremote.local.only "${JMXLOCALONLY:-}"
            ;;
        *) echo "JMX disabled by user request" >&2 ;;
    esac
    if [ -n "${ZOO_DATADIR_AUTOCREATE_DISABLE:-}" ]; then
        for directory in "$data" ${log:+"$log"}; do
            if [ ! -d "$directory/version-2" ]; then
                echo "ZooKeeper data directory is missing at $directory fix the path or run initialize"
                exit 1
            fi
        done
        add_property zookeeper.datadir.autocreate false
    fi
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

start() {
    printf 'Starting zookeeper ... '
    if is_running; then
        echo "already running as process $(cat "$pid_file")."
        exit 1
    fi
    if [ -z "$data" ]; then
        echo "FAILED TO START: $ZOOCFG has no dataDir"
        exit 1
    fi
    mkdir -p "$ZOO_LOG_DIR" "$(dirname -- "$pid_file")" || exit 1
    rm -f "$started"
    MATRIARCH_STARTED=$started nohup "$ZOOBINDIR/matriarch" server "$ZOOCFG" > "$output" 2>&1 < /dev/null &
    # Do not use is_server yet: /proc/PID/cmdline is briefly empty during each exec.
    server=$!
    if ! echo "$server" > "$pid_file"; then
        kill "$server"
        echo FAILED TO WRITE PID
        exit 1
    fi
    await_start "$server"
    if kill -0 "$server" 2> /dev/null; then
        echo STARTED
    else
        echo FAILED TO START
        { tail -n 5 "$output"; [ ! -f "$ZOO_LOG_DIR/$ZOO_LOG_FILE" ] || tail -n 5 "$ZOO_LOG_DIR/$ZOO_LOG_FILE"; } >&2
        rm -f "$pid_file"
        exit 1
    fi
}

stop() {
    printf 'Stopping zookeeper ... '
    if [ ! -f "$pid_file" ]; then
        echo "no zookeeper to stop (could not find file $pid_file)"
        return
    fi
    pid=$(cat "$pid_file")
    is_running && kill "$pid"
    # Wait for the exit, so that the next start finds the files unlocked. A leader first transfers leadership, which takes at most 2
    # s.
    tries=0
    while is_running; do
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
    # By default, FourLetterWordMain offers only TLS 1.2.
    mode=$(JVMFLAGS="-Dzookeeper.ssl.protocol=TLS $CLIENT_JVMFLAGS ${JVMFLAGS:-}" \
        MATRIARCH_MAIN=org.apache.zookeeper.client.FourLetterWordMain \
        "$ZOOBINDIR/matriarch" ask "$host" "$port" srvr "$ssl" 2> /dev/null | grep Mode)
    if [ -z "$mode" ]; then
        [ "$ssl" = false ] || echo "Set the client's TLS options in CLIENT_JVMFLAGS, such as -Dzookeeper.ssl.trustStore.location=..."
        echo "Error contacting service. It is probably not running."
        exit 1
    fi
    echo "$mode"
}

case $1 in
    start)
        set_flags ROLLINGFILE
        start
        ;;
    start-foreground)
        set_flags CONSOLE
        exec "$ZOOBINDIR/matriarch" server "$ZOOCFG"
        ;;
    print-cmd)
        set_flags ROLLINGFILE
        MATRIARCH_DRY_RUN=yes exec "$ZOOBINDIR/matriarch" server "$ZOOCFG"
        ;;
    stop) stop ;;
    restart)
        stop
        set_flags ROLLINGFILE
        start
        ;;
    status) status ;;
esac
