#!/bin/bash
# Creates zoo.cfg and myid, if missing, from the variables of the official ZooKeeper image, then execs the given command. As an
# extension, ZOO_MY_ID=ordinal uses the number at the end of the hostname plus 1, for StatefulSet pods (NAME-0, NAME-1, ...). Hooks
# in /docker-entrypoint.d run first: *.envsh files are sourced, so they can set variables, and *.sh files are executed.
set -e
# PID 1 of a container ignores signals for which it has no handler.
[ $$ != 1 ] || trap 'exit 143' TERM INT

say() { echo "docker-entrypoint.sh: $*" >&2; }
fail() {
    say "$*"
    exit 2
}

# Mounted directories may be owned by root.
if [ "${1:-}" = zkServer.sh ] && [ "$(id -u)" = 0 ]; then
    chown -R zookeeper "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR" "$ZOO_LOG_DIR"
    exec gosu zookeeper "$0" "$@"
fi

# --- hooks -------------------------------------------------------------------------------------------------------------
# Compat: subdirectories count, 9-a.sh runs before 10-b.sh, and a sourced hook may read unset variables.
# Deviation: names that start with two dots are skipped. In a mounted ConfigMap, they are further paths to the same files.
mapfile -t hooks < <(find -L "${ZOO_HOOK_DIR:-/docker-entrypoint.d}" -name '..*' -prune -o -type f -print 2> /dev/null | sort -V)
for hook in "${hooks[@]}"; do
    [[ $hook == *.sh || $hook == *.envsh ]] || continue
    if [ ! -x "$hook" ]; then
        say "skipping $hook, because it is not executable"
    elif [[ $hook == *.envsh ]]; then
        # shellcheck disable=SC1090
        . "$hook"
    else
        "$hook"
    fi
done
set -uf

# --- variables of the Bitnami image ------------------------------------------------------------------------------------
# Ignoring these would start a server without the requested protection, or with the wrong id. "matriarch adopt" recognizes the same
# names, in ImageVariables.
is_refused=
# refuse 'SWITCH VARIABLE...' FIX: reports the variables that are set, directly or as NAME_FILE, unless SWITCH turns the feature off.
refuse() {
    local switch=${1%% *} variable name found=
    local value=${!switch:-}
    case ${value,,} in no | false | 0) return ;; esac
    for variable in $1; do
        for name in "$variable" "${variable}_FILE"; do
            [ -z "${!name:-}" ] || found="$found $name"
        done
    done
    if [ -n "$found" ]; then
        say "unsupported variables of the Bitnami image:$found. Remove them, and $2"
        is_refused=yes
    fi
}
jaas='Mount a JAAS file with the users and passwords, and set JVMFLAGS=-Djava.security.auth.login.config=FILE.'
refuse 'ZOO_ENABLE_AUTH ZOO_SERVER_USERS ZOO_SERVER_PASSWORDS ZOO_CLIENT_USER ZOO_CLIENT_PASSWORD' \
    "add authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider to ZOO_CFG_EXTRA. $jaas To reject anonymous \
clients, also add enforce.auth.enabled=true and enforce.auth.schemes=sasl."
refuse "ZOO_ENABLE_QUORUM_AUTH $(echo ZOO_QUORUM_{LEARNER_USER,LEARNER_PASSWORD,SERVER_USERS,SERVER_PASSWORDS})" \
    "add quorum.auth.enableSasl=true, quorum.auth.learnerRequireSasl=true and quorum.auth.serverRequireSasl=true to ZOO_CFG_EXTRA. $jaas"
refuse "ZOO_TLS_CLIENT_ENABLE ZOO_TLS_PORT_NUMBER $(echo ZOO_TLS_CLIENT_{AUTH,{KEY,TRUST}STORE_{FILE,TYPE,PASSWORD}})" \
    "add secureClientPort=3181, ssl.keyStore.location=FILE and ssl.trustStore.location=FILE to ZOO_CFG_EXTRA."
refuse "ZOO_TLS_QUORUM_ENABLE $(echo ZOO_TLS_QUORUM_{CLIENT_AUTH,{KEY,TRUST}STORE_{FILE,TYPE,PASSWORD}})" \
    "add sslQuorum=true, ssl.quorum.keyStore.location=FILE and ssl.quorum.trustStore.location=FILE to ZOO_CFG_EXTRA."
# A file that is meant for both images may set both variables.
if [ -n "${ZOO_SERVER_ID:-}${ZOO_SERVER_ID_FILE:-}" ] && [ "${ZOO_SERVER_ID:-file}" != "${ZOO_MY_ID:-}" ]; then
    say "unsupported variable of the Bitnami image: ZOO_SERVER_ID${ZOO_SERVER_ID_FILE:+_FILE}. Set ZOO_MY_ID to the server id instead."
    is_refused=yes
fi
while read -r name fix; do
    [ -z "${!name:-}" ] || say "ignoring $name, a variable of the Bitnami image; the equivalent is $fix"
done << 'END'
ZOO_PORT_NUMBER the port after the semicolon in ZOO_SERVERS
ZOO_PEER_TYPE the role in ZOO_SERVERS, as in server.4=HOST:2888:3888:observer;2181
ZOO_HEAP_SIZE ZK_SERVER_HEAP
ZOO_LOG_LEVEL ZOO_LOG4J_PROP
ZOO_AUTOPURGE_INTERVAL ZOO_AUTOPURGE_PURGEINTERVAL
ZOO_AUTOPURGE_RETAIN_COUNT ZOO_AUTOPURGE_SNAPRETAINCOUNT
ZOO_ENABLE_ADMIN_SERVER ZOO_ADMINSERVER_ENABLED
ZOO_ADMIN_SERVER_ADDRESS admin.serverAddress in ZOO_CFG_EXTRA
ZOO_ADMIN_SERVER_PORT_NUMBER admin.serverPort in ZOO_CFG_EXTRA
ZOO_ENABLE_PROMETHEUS_METRICS /metrics on the admin port
ZOO_LISTEN_ALLIPS_ENABLED quorumListenOnAllIPs in ZOO_CFG_EXTRA
ZOO_RECONFIG_ENABLED reconfigEnabled in ZOO_CFG_EXTRA
ZOO_MAX_CNXNS maxCnxns in ZOO_CFG_EXTRA
ZOO_MAX_SESSION_TIMEOUT maxSessionTimeout in ZOO_CFG_EXTRA
ZOO_PRE_ALLOC_SIZE preAllocSize in ZOO_CFG_EXTRA
ZOO_SNAPCOUNT snapCount in ZOO_CFG_EXTRA
END
[ -z "$is_refused" ] || exit 2

# --- myid and zoo.cfg --------------------------------------------------------------------------------------------------
# Validate before writing anything: a file that is written once takes precedence over corrected variables.
id=${ZOO_MY_ID:-1}
if [ "$id" = ordinal ]; then
    [[ ${HOSTNAME%%.*} =~ -([0-9]+)$ ]] || fail "ZOO_MY_ID is 'ordinal', but the hostname $HOSTNAME does not end in a dash and a number"
    id=$((10#${BASH_REMATCH[1]} + 1))
fi
myid=$ZOO_DATA_DIR/myid
if [ ! -f "$myid" ]; then
    [[ $id =~ ^[[:space:]]*[0-9]+[[:space:]]*$ ]] || fail "invalid ZOO_MY_ID '$id': expected a number or 'ordinal'"
    [ -w "$ZOO_DATA_DIR" ] || fail "user $(id -u) cannot write to $ZOO_DATA_DIR, where the server keeps its data"
elif [ -n "${ZOO_MY_ID:-}" ] && [ -r "$myid" ] && [ "$(< "$myid")" != "$id" ]; then
    say "ignoring the id $id from ZOO_MY_ID, because $myid contains $(< "$myid"); check that the right volume is mounted"
fi

has_log() { [ -n "$(find "$1/version-2/" -maxdepth 1 -name 'log.*' 2> /dev/null)" ]; }
# Whether the user has mounted the directory. Container engines name an anonymous volume with 64 hexadecimal digits.
outlives_container() {
    local mount
    mount=$(findmnt --raw --noheadings --output TARGET,FSROOT --target "$1" 2> /dev/null) &&
        [[ $mount != '/ '* && ! $mount =~ /[0-9a-f]{64}(/_data)?$ ]]
}
# Deviation: if only the snapshots are on a volume, the official image loses the latest writes with the container.
log_directory() {
    if has_log "$ZOO_DATA_LOG_DIR"; then
        echo "$ZOO_DATA_LOG_DIR"
    elif has_log "$ZOO_DATA_DIR" || { outlives_container "$ZOO_DATA_DIR" && ! outlives_container "$ZOO_DATA_LOG_DIR"; }; then
        echo "$ZOO_DATA_DIR"
    else
        echo "$ZOO_DATA_LOG_DIR"
    fi
}
# Whether ZooKeeper has run on the data directory, and its log directory is gone. The server detects the loss of a log that it has used,
# and a restored directory, which has an ensembleId, needs no log.
has_lost_log() {
    [[ ${ZOO_CFG_EXTRA:-} != *dataLogDir=* ]] || return 1
    [ -f "$myid" ] && [ -n "$(find "$ZOO_DATA_DIR/version-2/" -maxdepth 1 -name 'snapshot.*' 2> /dev/null)" ] &&
        [ ! -e "$ZOO_DATA_DIR/matriarch.lock" ] && [ ! -e "$ZOO_DATA_DIR/version-2/ensembleId" ] &&
        [ ! -d "$ZOO_DATA_LOG_DIR/version-2" ] && ! has_log "$ZOO_DATA_DIR"
}

config=$ZOO_CONF_DIR/zoo.cfg
if [ ! -f "$config" ]; then
    [ -w "$ZOO_CONF_DIR" ] || fail "user $(id -u) cannot write $config; mount a zoo.cfg, or a directory that is writable by this user"
    bitnami=/bitnami/zookeeper/data
    if [ -d $bitnami/version-2 ] && [ ! -d "$ZOO_DATA_DIR/version-2" ]; then
        fail "$bitnami has data of the Bitnami image, but $ZOO_DATA_DIR has none. To use it, set ZOO_DATA_DIR to $bitnami, and" \
            "ZOO_DATA_LOG_DIR to the directory of its transaction logs, which by default is the same."
    fi
    if has_lost_log; then
        fail "$ZOO_DATA_DIR has snapshots, but the transaction log with the later writes is missing. Mount the previous container's log" \
            "volume, which may be anonymous, at $ZOO_DATA_LOG_DIR. To start from the snapshots alone, set ZOO_DATA_LOG_DIR=$ZOO_DATA_DIR."
    fi
    for server in ${ZOO_SERVERS:-}; do
        [[ $server == *=* ]] || fail "invalid entry '$server' in ZOO_SERVERS: expected entries such as server.1=HOST:2888:3888;2181," \
            "separated by spaces"
    done
    {
        echo "dataDir=$ZOO_DATA_DIR"
        echo "dataLogDir=$(log_directory)"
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
[ -f "$myid" ] || echo "$id" > "$myid"

exec "$@"
