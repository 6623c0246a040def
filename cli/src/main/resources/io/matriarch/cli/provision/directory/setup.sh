#!/bin/sh
# Makes this host a server of the ensemble. Every action can be repeated, and none deletes data or replaces an installed zoo.cfg.
#
#   ./setup [start]       install what is missing, and start the server
#   ./setup install       the same, without the start
#   ./setup certificates  only update the certificates, which the server reloads
#   ./setup retire        stop a removed server for good, and move its data aside
#
# If the host has no Matriarch yet, put the tarball or the Debian package into this directory. Exit code 4 means that it is missing.
set -eu
ensemble='' id='' stage='' prefix='' conf='' data=''

action=${1:-start}
# "matriarch deploy" passes a second argument, and sends a missing package by itself.
is_deployed=${2:-}
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
PATH=$PATH:/usr/sbin:/sbin
unset MATRIARCH_CONTEXT ZOOCFG ZOOPIDFILE
umask 022

fail() {
    printf '%s\n' "$*" >&2
    exit 1
}

if [ -n "$prefix" ]; then
    home=$prefix/matriarch
    logs=$prefix/logs
else
    if [ "$(id -u)" != 0 ]; then
        [ -t 0 ] || sudo -n true 2> /dev/null ||
            fail "$(id -un) cannot use sudo without a password. Log in as another user, as in --ssh 'ssh -l root'."
        exec sudo sh "$here/setup" "$@"
    fi
    home=/usr/share/matriarch
    [ -x "$home/bin/matriarch" ] || home=/opt/matriarch
    logs=/var/log/matriarch
fi
cd /

has_systemd() { [ -z "$prefix" ] && [ -d /run/systemd/system ]; }
has_database() { [ -n "$(ls -A "$1/version-2" 2> /dev/null)" ]; }
log_directory() { sed -n 's/^dataLogDir=//p' "$1" | tail -n 1; }

# The server's user can create links in its directories, so root does not write there.
as_server() { if [ -n "$prefix" ]; then "$@"; else runuser -u matriarch -- "$@"; fi; }

# put FILE < CONTENT
put() {
    # shellcheck disable=SC2016
    as_server sh -ec 'umask 077; cat > "$1.new"; sync "$1.new"; mv -f "$1.new" "$1"' sh "$1"
}

zk_server() {
    as_server env ZOO_LOG_DIR="$logs" setsid -w "$home/bin/zkServer.sh" --config "$conf" "$1" < /dev/null 2>&1
}

stop_server() {
    if has_systemd; then
        systemctl --quiet disable --now matriarch.service
    elif [ -f "$conf/zoo.cfg" ]; then
        output=$(zk_server stop) || fail "$output"
    fi
}

# Moves the database and the configuration of a stopped server into a new directory in dataDir.
move_aside() {
    aside=removed.$(date +%Y%m%dT%H%M%S)
    as_server mkdir -p "$1/$aside"
    log_data=$(log_directory "$conf/zoo.cfg" 2> /dev/null)
    if [ -n "$log_data" ] && [ -d "$log_data/version-2" ]; then
        as_server mkdir -p "$log_data/$aside"
        as_server mv "$log_data/version-2" "$log_data/$aside/"
    fi
    for file in "$1/version-2" "$1/election-journal" "$1/myid" "$1/initialize" "$conf"/zoo.cfg.* "$conf/zoo.cfg"; do
        [ ! -e "$file" ] || as_server mv "$file" "$1/$aside/"
    done
}

retire() {
    stop_server
    move_aside "$data"
    as_server rm -f "$conf/server.pem" "$conf/client.pem" "$conf/context.properties" "$conf/ca-stage" "$conf/member-id" \
        "$conf/session-secrets" "$conf/session-secrets.replaced"
    echo "stopped server $installed_id, and moved its data to $data/$aside"
}

# The Debian package starts a standalone server.
is_package_default() { [ -z "$prefix" ] && cmp -s "$conf/zoo.cfg" /usr/share/matriarch/zoo.cfg; }

require_unused_host() {
    if is_package_default; then
        # A server without a transaction log has never had a client.
        if ls /var/lib/matriarch/version-2/log.* > /dev/null 2>&1 &&
            [ "$("$home/bin/matriarch" shell --context none --servers 127.0.0.1:2181 ls / 2> /dev/null)" != '[zookeeper]' ]; then
            fail "the standalone server on this host has data. To keep it, see docs/guide/standalone.md." \
                "Otherwise stop the server, and move /var/lib/matriarch/version-2 away."
        fi
        [ "$data" != /var/lib/matriarch ] || return 0
    elif [ -e "$conf/zoo.cfg" ]; then
        fail "$conf/zoo.cfg belongs to another server. Stop that server, and move the file and its data away."
    elif [ -z "$prefix" ] && { [ -e /etc/zookeeper/conf/zoo.cfg ] || has_database /var/lib/zookeeper; }; then
        fail "/etc/zookeeper or /var/lib/zookeeper belongs to another server. Migrate it with 'matriarch adopt', or remove it."
    fi
    if has_database "$data"; then fail "$data/version-2 has the data of another server. Move it away."; fi
}

install_software() {
    [ ! -x "$home/bin/zkServer.sh" ] || return 0
    for package in "$here"/*.deb "$here"/*.tar.gz ''; do [ ! -f "$package" ] || break; done
    case $package in
        *.deb)
            [ -z "$prefix" ] || fail "the Debian package cannot be installed in $prefix; use the tarball"
            echo "installing the Debian package"
            command -v java > /dev/null || apt-get update -qq
            output=$(DEBIAN_FRONTEND=noninteractive apt-get install -qq -y -o DPkg::Lock::Timeout=120 "$package" 2>&1) || fail "$output"
            home=/usr/share/matriarch
            ;;
        *.tar.gz)
            command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java" > /dev/null || fail "this host has no Java. Install Java 17 or later."
            [ ! -e "$home" ] || fail "$home exists, but is not an unpacked tarball. Move it away."
            echo "installing Matriarch in $home"
            rm -rf "$home.partial"
            mkdir -p "$home.partial"
            tar -xzof "$package" --strip-components=1 -C "$home.partial"
            [ -f "$home.partial/lib/matriarch.jar" ] || fail "the package is not a tarball of Matriarch"
            chmod -R a+rX "$home.partial"
            # The scripts then find this server's configuration, instead of the example.
            rm -rf "$home.partial/conf"
            ln -s "$conf" "$home.partial/conf"
            mv "$home.partial" "$home"
            ;;
        *)
            [ -n "$is_deployed" ] || echo "Matriarch is not installed in $home. Put its tarball or Debian package into $here." >&2
            exit 4
            ;;
    esac
}

# Gives the tarball the user, the command and the unit that the Debian package has.
integrate_tarball() {
    id matriarch > /dev/null 2>&1 || useradd --system --user-group --home-dir "$data" --shell /usr/sbin/nologin matriarch
    [ -e /usr/local/bin/matriarch ] || ln -sf "$home/bin/matriarch" /usr/local/bin/matriarch
    unit=/etc/systemd/system/matriarch.service
    if has_systemd && [ ! -e $unit ]; then
        "$home/bin/matriarch" prepare || true
        sed "s#/usr/share/\(doc/\)\{0,1\}matriarch#$home#; s#^Environment=.*#Environment=ZOOCFGDIR=$conf#" \
            "$home/systemd/matriarch.service" | grep -Ev '^(ExecStartPre|RequiresMountsFor)=|^#.*(Debian|generator)' > $unit.new
        printf '\n[Unit]\nRequiresMountsFor=%s\n' "$home \"$data\"${log_dir:+ \"$log_dir\"}" >> $unit.new
        mv $unit.new $unit
    fi
}

own_directory() {
    if [ -n "$prefix" ]; then install -d -m 0700 "$1"; else install -d -m 0750 -o matriarch -g matriarch "$1"; fi
}

copy_certificates() {
    if [ -f "$here/server.pem" ]; then
        [ ! -f "$conf/ca-stage" ] || [ "$(cat "$conf/ca-stage")" -le "$stage" ] ||
            fail "these files are from before a rotation of the authorities. Use the current directory of the ensemble." \
                "If that is lost, delete $conf/ca-stage on every host, and give all clients their old files."
        echo "$stage" | put "$conf/ca-stage"
    fi
    # Trust stores come first, so that the server never loads a certificate without its authority.
    for file in ca.pem client-ca.pem server.pem client.pem context.properties; do
        [ ! -f "$here/$file" ] || cmp -s "$here/$file" "$conf/$file" || put "$conf/$file" < "$here/$file"
    done
}

# The host remembers the files that it has replaced, so that an old copy of the directory cannot bring back a retired secret.
copy_secrets() {
    new=$here/session-secrets
    old=$conf/session-secrets
    if [ ! -f "$new" ] || cmp -s "$new" "$old"; then return 0; fi
    if [ -f "$old" ]; then
        if grep -qsxF "$(sha256sum < "$new")" "$old.replaced"; then
            echo "kept $old, which is newer than the directory's. To go back on purpose, add a comment line to the directory's file."
            return 0
        fi
        { cat "$old.replaced" 2> /dev/null || true; sha256sum < "$old"; } | put "$old.replaced"
    fi
    put "$old" < "$new"
    [ ! -f "$conf/zoo.cfg" ] || echo "updated $old. The server reads it at its next restart."
}

install_server() {
    if [ -z "$installed_id" ]; then
        require_unused_host
    elif [ "$installed_id" != "$id" ]; then
        # Only a server that joins may take the place of one that its zoo.cfg no longer lists.
        if [ "$installed_id" -gt "$id" ] || grep -q "^server\.$installed_id=" "$here/zoo.cfg"; then
            fail "this host is already server $installed_id, and cannot be server $id too"
        fi
        retire
    fi
    install_software
    if is_package_default; then
        stop_server
        move_aside /var/lib/matriarch
    fi
    log_dir=$(log_directory "$here/zoo.cfg")
    [ -n "$prefix" ] || [ "$home" = /usr/share/matriarch ] || integrate_tarball
    if [ ! -f "$conf/zoo.cfg" ] || [ ! -f "$data/myid" ]; then
        for directory in "$conf" "$data" ${log_dir:+"$log_dir"}; do own_directory "$directory"; done
        has_systemd || own_directory "$logs"
        echo "$ensemble $id" | put "$conf/member-id"
        [ ! -f "$here/initialize" ] || [ -f "$conf/zoo.cfg" ] || put "$data/initialize" < /dev/null
        put "$data/myid" < "$here/myid"
    fi
    copy_certificates
    copy_secrets
    # Once a server has run, its zoo.cfg holds the membership.
    if [ ! -f "$conf/zoo.cfg" ] || [ -f "$data/initialize" ]; then
        put "$conf/zoo.cfg" < "$here/zoo.cfg"
    else
        grep -v '^#\|^server\.\|^$' "$here/zoo.cfg" | grep -vxFf "$conf/zoo.cfg" | while IFS='=' read -r key _; do
            echo "kept $conf/zoo.cfg, in which $key differs. To change it, edit that file and restart the server."
        done
    fi
}

start_server() {
    if ! has_systemd; then
        if output=$(zk_server start); then
            echo "started server $id. It does not start at boot. Stop it with: $home/bin/zkServer.sh --config $conf stop"
        else
            case $output in *'already running'*) echo "server $id is running" ;; *) fail "$output" ;; esac
        fi
    elif systemctl --quiet is-active matriarch.service; then
        echo "server $id is running"
    else
        systemctl daemon-reload
        systemctl --quiet enable --now matriarch.service
        # A server with an invalid configuration or a busy port exits at once.
        process=$(systemctl show -p MainPID --value matriarch.service)
        sleep 2
        [ -d "/proc/$process" ] || fail "the server did not start: $(journalctl -u matriarch.service -n 8 -o cat --no-pager)"
        echo "started server $id. Its log: journalctl -u matriarch"
    fi
}

installed_id=
if [ -f "$conf/member-id" ]; then
    read -r installed_ensemble installed_id < "$conf/member-id"
    [ "$installed_ensemble" = "$ensemble" ] ||
        fail "this host is server $installed_id of another ensemble. To reuse it, stop that server, and move $conf and its data away."
fi

case $action in
    install) install_server ;;
    start)
        install_server
        start_server
        ;;
    certificates)
        [ "$installed_id" = "$id" ] || fail "server $id is not installed on this host. Run 'matriarch deploy'."
        copy_certificates
        ;;
    retire) [ "$installed_id" != "$id" ] || retire ;;
    *) fail "unknown action '$action': expected start, install, certificates or retire" ;;
esac
