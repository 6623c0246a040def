# shellcheck shell=bash
# Sourced by may-join and may-stop. Sets id to this pod's server id, and defines queries to the servers in zoo.cfg. The queries use
# the admin port, because the plaintext client port may be closed.

if [[ ! ${HOSTNAME%%.*} =~ -([0-9]+)$ ]]; then
    echo "the hostname $HOSTNAME does not end in a dash and a number; ${0##*/} works only in the pods of a StatefulSet" >&2
    exit 2
fi
# shellcheck disable=SC2034
id=$((10#${BASH_REMATCH[1]} + 1))

# Each call reads zoo.cfg again, because Kubernetes updates the file in running pods.
setting() { sed -n "s/^$1=//p" "$ZOO_CONF_DIR/zoo.cfg" | tail -n 1; }
voters() { sed -n '/:observer/d; s/^server\.\([0-9]*\)=.*/\1/p' "$ZOO_CONF_DIR/zoo.cfg"; }
is_listed() { [ -n "$(setting "server\.$1")" ]; }

# get ID PATH: prints the HTTP response of a server, or nothing. The timeout includes connecting, because a lost node sends no reset.
get() {
    local address port
    address=$(setting "server\.$1")
    port=$(setting 'admin\.serverPort')
    # shellcheck disable=SC2016
    timeout 3 bash -c 'exec 3<> "/dev/tcp/$0/$1" && printf "GET %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n" "$2" "$0" >&3 &&
        cat <&3' "${address%%:*}" "${port:-8080}" "$2" 2> /dev/null || true
}

# is_ready ID: succeeds if the server is serving as part of a quorum.
is_ready() { [[ $(get "$1" /readyz) == 'HTTP/1.1 200'* ]]; }

# voters_of ID: prints the voters that the server is running with, as in " 1 2 3 ". Prints nothing if the server is not serving.
voters_of() {
    local commands
    commands=$(setting 'admin\.commandURL')
    get "$1" "${commands:-/commands}/voting_view" | sed -n 's/^ *"\([0-9][0-9]*\)" : {$/ \1 /p' | tr -d '\n'
}
