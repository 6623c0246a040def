#!/bin/bash
# Creates zoo.cfg and myid, if missing, from the variables of the official ZooKeeper image, then execs the given command. As an
# extension, ZOO_MY_ID=ordinal uses the number at the end of the hostname plus 1, for StatefulSet pods (NAME-0, NAME-1, ...). Hooks
# in /docker-entrypoint.d run first: *.envsh files are sourced, so they can set variables, and *.sh files are executed.
set -eu

# Mounted directories may be owned by root.
if [ "$(id -u)" = 0 ] && [ "${1:-}" = zkServer.sh ]; then
    chown -R zookeeper: "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR" "$ZOO_LOG_DIR"
    exec setpriv --reuid=zookeeper --regid=zookeeper --clear-groups "$0" "$@"
fi

for hook in /docker-entrypoint.d/*; do
    [ -x "$hook" ] || continue
    case $hook in
        *.envsh)
            # shellcheck disable=SC1090
            . "$hook"
            ;;
        *.sh) "$hook" ;;
    esac
done

fail() {
    echo "docker-entrypoint.sh: $*" >&2
    exit 2
}

config=$ZOO_CONF_DIR/zoo.cfg
if [ ! -f "$config" ]; then
    [ -w "$ZOO_CONF_DIR" ] || fail "user $(id -u) cannot write $config; mount a zoo.cfg, or a directory that is writable by this user"
    {
        echo "dataDir=$ZOO_DATA_DIR"
        echo "dataLogDir=$ZOO_DATA_LOG_DIR"
        echo "tickTime=$ZOO_TICK_TIME"
        echo "initLimit=$ZOO_INIT_LIMIT"
        echo "syncLimit=$ZOO_SYNC_LIMIT"
        echo "autopurge.snapRetainCount=$ZOO_AUTOPURGE_SNAPRETAINCOUNT"
        echo "autopurge.purgeInterval=$ZOO_AUTOPURGE_PURGEINTERVAL"
        echo "maxClientCnxns=$ZOO_MAX_CLIENT_CNXNS"
        echo "standaloneEnabled=$ZOO_STANDALONE_ENABLED"
        echo "admin.enableServer=$ZOO_ADMINSERVER_ENABLED"
        [ -z "${ZOO_4LW_COMMANDS_WHITELIST:-}" ] || echo "4lw.commands.whitelist=$ZOO_4LW_COMMANDS_WHITELIST"
        # Both variables contain space-separated zoo.cfg lines.
        # shellcheck disable=SC2086
        printf '%s\n' ${ZOO_SERVERS:-'server.1=localhost:2888:3888;2181'} ${ZOO_CFG_EXTRA:-}
    } > "$config.new"
    mv "$config.new" "$config"
fi

if [ ! -f "$ZOO_DATA_DIR/myid" ]; then
    id=${ZOO_MY_ID:-1}
    if [ "$id" = ordinal ]; then
        host=$(uname -n)
        ordinal=${host##*-}
        case $ordinal in '' | *[!0-9]*) fail "ZOO_MY_ID is 'ordinal', but the hostname $host does not end in a dash and a number" ;; esac
        id=$((ordinal + 1))
    fi
    [ -w "$ZOO_DATA_DIR" ] || fail "user $(id -u) cannot write to $ZOO_DATA_DIR, where the server keeps its data"
    echo "$id" > "$ZOO_DATA_DIR/myid"
fi

exec "$@"
