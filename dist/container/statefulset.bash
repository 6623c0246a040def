# shellcheck shell=bash
# Sourced by may-join and may-stop. Sets id to this pod's server id, and defines queries to the servers in zoo.cfg. The queries use
# the admin port, because the plaintext client port may be closed.

if [[ ! ${HOSTNAME%%.*} =~ -([0-9]+)$ ]]; then
    echo "the hostname $HOSTNAME does not end in a dash and a number; ${0##*/} works only in the pods of a StatefulSet" >&2
    exit 2
fi
# shellcheck disable=SC2034
id=$((10#${BASH_REMATCH[1]} + 1))

setting() { sed -n "s/^$1=//p" "$ZOO_CONF_DIR/zoo.cfg" | tail -n 1; }
is_listed() { [ -n "$(setting "server\.$1")" ]; }
admin_port=$(setting 'admin\.serverPort')
commands=$(setting 'admin\.commandURL')
commands=${commands:-/commands}

# The host of each server id. A caller may add servers that this pod's zoo.cfg does not list.
declare -A hosts
while read -r listed host; do
    hosts[$listed]=$host
done < <(sed -n 's/^server\.\([0-9]*\)=\([^:]*\):.*/\1 \2/p' "$ZOO_CONF_DIR/zoo.cfg")
case $(setting 'admin\.serverAddress') in
    '' | 0.0.0.0 | ::) hosts[$id]=127.0.0.1 ;;
    *) hosts[$id]=$(setting 'admin\.serverAddress') ;;
esac

# request METHOD ID PATH: prints the HTTP response of a server, or nothing. The timeout includes connecting, because a lost node sends
# no reset.
request() {
    # shellcheck disable=SC2016
    timeout 3 bash -c 'exec 3<> "/dev/tcp/$0/$1" && printf "%s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n" "$2" "$0" >&3 &&
        cat <&3' "${hosts[$2]:-}" "${admin_port:-8080}" "$1 $3" 2> /dev/null || true
}

# is_ready ID: succeeds if the server is serving as part of a quorum.
is_ready() { [[ $(request GET "$1" /readyz) == 'HTTP/1.1 200'* ]]; }

# view_of ID: prints the id and host of each voter that the server is running with. Prints nothing if the server is not serving.
view_of() {
    request GET "$1" "$commands/voting_view" |
        sed -n '/^ *"[0-9][0-9]*" : {$/ { N; s/^ *"\([0-9]*\)".*"server_addresses" : \[ "\([^"]*\):[0-9]*".*/\1 \2/p; }'
}

# voters_of ID: prints the ids alone, as in " 1  2  3 ".
voters_of() { view_of "$1" | sed 's/\([0-9]*\) .*/ \1 /' | tr -d '\n'; }

# members_of ID: prints the ids in a running server's configuration, as in "1 2 3", even if it is not serving.
members_of() { request GET "$1" /stopping | tr -d '\r' | sed -n 's/^Members: //Ip'; }

# Succeeds if a running server does not list this one, which is then being added or removed. A server with a higher id always lists it.
is_outsider() {
    local other members
    for ((other = id - 1; other > 0; other--)); do
        members=$(members_of "$other")
        [[ -z $members || " $members " == *" $id "* ]] || return 0
    done
    return 1
}

# Records on the volume that this server has to join as a new one. When it starts, the servers that know this may be down.
joining=$ZOO_DATA_DIR/joining
mark_joining() {
    touch "$joining"
    sync "$ZOO_DATA_DIR"
}
