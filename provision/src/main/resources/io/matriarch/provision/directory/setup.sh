#!/bin/sh
# Makes this host a server of the ensemble. Every action can be repeated, and none deletes data.
#
#   ./setup [start]       install what is missing, update the certificates, and start the server
#   ./setup install       the same, without the start
#   ./setup certificates  only update the certificates, which the server reloads
#   ./setup update        check the settings and the software in this directory, and restart the server with them
#   ./setup retire        stop a removed server for good, and move its data aside
#
# "matriarch deploy" also uses inspect, and it takes an update in steps: check, update, and then commit or rollback.
#
# If the host has no Matriarch yet, put the tarball or the Debian package into this directory. Exit code 4 means that it is missing.
set -eu
ensemble='' id='' prefix='' conf='' data='' log_dir=''

action=${1:-start}
# "matriarch deploy" passes a second argument, and sends a missing package by itself.
is_deployed=${2:-}
here=$(CDPATH='' cd -- "$(dirname -- "$0")" && pwd)
PATH=$PATH:/usr/sbin:/sbin
unset MATRIARCH_CONTEXT ZOOCFG ZOOPIDFILE
umask 022

# A server writes zoo.cfg in Latin-1. It needs the host's locale for its paths, so only these tools get another.
grep() { env LC_ALL=C grep "$@"; }
sed() { env LC_ALL=C sed "$@"; }
sort() { env LC_ALL=C sort; }

fail() {
    printf '%s\n' "$*" >&2
    exit 1
}

if [ -n "$prefix" ]; then
    home=$prefix/matriarch
    logs=$prefix/logs
    state=$prefix/deploy
else
    if [ "$(id -u)" != 0 ]; then
        [ -t 0 ] || sudo -n true 2> /dev/null ||
            fail "$(id -un) cannot use sudo without a password. Log in as another user, as in --ssh 'ssh -l root'."
        exec sudo sh "$here/setup" "$@"
    fi
    home=/usr/share/matriarch
    [ -x "$home/bin/matriarch" ] || [ -d "$home.former" ] || home=/opt/matriarch
    logs=/var/log/matriarch
    # Root restores files from here, so the server's user must not be able to change them.
    state=/var/lib/matriarch-deploy
fi
cd /

# An update continues when the connection is lost, and the next action waits for it.
trap '' HUP PIPE
say() { printf '%s\n' "$*" 2> /dev/null || true; }
lock_state() {
    [ -d "$state" ] && command -v flock > /dev/null || return 0
    exec 9< "$state"
    flock -w 300 9 || fail "another setup is still running on this host"
}

has_systemd() { [ -z "$prefix" ] && [ -d /run/systemd/system ]; }
has_package() { [ "$home" = /usr/share/matriarch ]; }
has_database() { [ -n "$(ls -A "$1/version-2" 2> /dev/null)" ]; }

# Prints the dataLogDir of the installed server, as its own scripts read it. No configuration file is executed.
log_directory() {
    # shellcheck disable=SC2016
    ZOOBINDIR=$home/bin ZOOCFGDIR=/dev/null sh -c '. "$ZOOBINDIR/zkEnv.sh"; zoo_value dataLogDir "$1"' sh "$conf/zoo.cfg" \
        2> /dev/null || true
}

# The server's user can create links in its directories, so root does not write there.
as_server() { if [ -n "$prefix" ]; then "$@"; else runuser -u matriarch -- "$@"; fi; }

# put FILE < CONTENT
put() {
    # shellcheck disable=SC2016
    as_server sh -ec 'umask 077; cat > "$1.new"; sync "$1.new"; mv -f "$1.new" "$1"' sh "$1"
}

# The zkServer.sh of 0.3.0 derives another PID file if dataDir is not ASCII.
zk_server() {
    as_server env ZOO_LOG_DIR="$logs" ZOOPIDFILE="$data/zookeeper_server.pid" setsid -w "$home/bin/zkServer.sh" --config "$conf" "$1" \
        < /dev/null 2>&1 9<&-
}

# Prints the process ID of a server without systemd. Its PID file may be missing or stale.
server_process() {
    grep -lsxzF "$conf/zoo.cfg" /proc/[0-9]*/cmdline | while read -r file; do grep -ls QuorumPeerMain "$file" || true; done |
        sed -n '1s/[^0-9]//gp'
}

is_running() {
    if has_systemd; then
        systemctl --quiet is-active matriarch.service
    else
        grep -qs QuorumPeerMain "/proc/$(as_server cat "$data/zookeeper_server.pid" 2> /dev/null || echo none)/cmdline" ||
            [ -n "$(server_process)" ]
    fi
}

# The files that a server reads at startup. "matriarch deploy" sends their new versions in the directory "next".
MANAGED='zoo.cfg jvm.env session-secrets'
MEMBERSHIP='^[[:space:]]*(server\.[0-9]+|group\.[0-9]+|weight\.[0-9]+|dynamicConfigFile|peerType)[[:space:]=:]'
is_default_file() { [ "$1" = jvm.env ] && has_systemd; }
path_of() { if is_default_file "$1"; then echo /etc/default/matriarch; else printf '%s\n' "$conf/$(echo "$1" | sed s/jvm/java/)"; fi; }
show() { if is_default_file "$1"; then cat /etc/default/matriarch; else as_server cat "$(path_of "$1")"; fi; }
settings_in() { grep -Ev "$MEMBERSHIP|^#|^$" | sort; }

# Once a server has run, its own zoo.cfg holds the membership.
with_members() {
    grep -Ev "$MEMBERSHIP" "$1"
    show zoo.cfg | grep -E "$MEMBERSHIP" || true
}

# replace NAME SOURCE
replace() {
    if is_default_file "$1"; then
        install -m 0600 "$2" /etc/default/matriarch.new && sync /etc/default/matriarch.new && mv /etc/default/matriarch.new /etc/default/matriarch
    elif [ "$1" = zoo.cfg ] && [ -f "$conf/zoo.cfg" ]; then
        printf '%s\n' "$(with_members "$2")" | put "$conf/zoo.cfg"
    else
        put "$(path_of "$1")" < "$2"
    fi
}

# remember SOURCE NAME
remember() {
    [ -d "$state/deployed" ] || (umask 077 && mkdir -p "$state/deployed")
    cmp -s "$1" "$state/$2" || { install -m 0600 "$1" "$state/$2.new" && sync "$state/$2.new" && mv "$state/$2.new" "$state/$2"; }
}

stop_server() {
    if has_systemd; then
        systemctl --quiet disable --now matriarch.service
    elif [ -f "$conf/zoo.cfg" ]; then
        process=$(server_process)
        [ -z "$process" ] || [ ! -d "$data" ] || printf %s "$process" | put "$data/zookeeper_server.pid"
        output=$(zk_server stop) || fail "$output"
        [ -z "$(server_process)" ] || fail "the server does not stop. See process $process."
    fi
}

pause_server() { if has_systemd; then systemctl stop matriarch.service; else stop_server; fi; }

# Moves the database and the configuration of a stopped server into a new directory in dataDir.
move_aside() {
    aside=removed.$(date +%Y%m%dT%H%M%S)
    as_server mkdir -p "$1/$aside"
    log_data=$log_dir
    [ ! -r "$home/bin/zkEnv.sh" ] || log_data=$(log_directory)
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
    as_server rm -f "$conf/session-secrets" "$conf/java.env"
    rm -rf "$state"
    say "stopped server $installed_id, and moved its data to $data/$aside"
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

find_package() { for package in "$here"/*.deb "$here"/*.tar.gz ''; do [ ! -f "$package" ] || break; done; }

require_package() {
    [ -n "$is_deployed" ] || echo "Matriarch is not installed in $home. Put its tarball or Debian package into $here." >&2
    exit 4
}

# Contacts the package sources only if something is missing, such as a Java runtime of the required version.
install_dependencies() {
    set -- satisfy -qq -y -o DPkg::Lock::Timeout=120 "$(dpkg-deb -f "$package" Depends)"
    DEBIAN_FRONTEND=noninteractive apt-get --no-download "$@" > /dev/null 2>&1 9<&- ||
        { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get "$@" > /dev/null 9<&-; }
}

install_package() {
    [ -z "$prefix" ] || fail "the Debian package cannot be installed in $prefix; use the tarball"
    say "installing the Debian package"
    install_dependencies
    output=$(DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --reinstall --allow-downgrades -o DPkg::Lock::Timeout=120 \
        "$package" 2>&1 9<&-) || fail "$output"
}

# Unpacks the software to $home.new, where the server's user can run it whatever the umask is.
unpack() {
    rm -rf "$home.new"
    mkdir -p "$home.new"
    case $package in
        *.deb) dpkg-deb --fsys-tarfile "$package" | (cd "$home.new" && tar -xof - --strip-components=4 ./usr/share/matriarch) ;;
        *) (cd "$home.new" && tar -xzof - --strip-components=1) < "$package" ;;
    esac
    [ -f "$home.new/lib/matriarch.jar" ] || fail "the package does not contain Matriarch"
    chmod -R a+rX "$home.new"
    # The scripts then find this server's configuration, instead of the example.
    rm -rf "$home.new/conf"
    ln -s "$conf" "$home.new/conf"
    # Jars that the operator has added, such as an authentication provider.
    for jar in "$home"/lib/*.jar; do [ ! -f "$jar" ] || [ -e "$home.new/lib/${jar##*/}" ] || cp -pP "$jar" "$home.new/lib/"; done
}

install_software() {
    [ ! -x "$home/bin/zkServer.sh" ] || return 0
    find_package
    case $package in
        *.deb)
            install_package
            home=/usr/share/matriarch
            ;;
        *.tar.gz)
            [ ! -e "$home" ] || fail "$home exists, but is not an unpacked tarball. Move it away."
            say "installing Matriarch in $home"
            unpack
            [ -n "$prefix" ] || create_user
            variables=$({ show jvm.env || true; cat "$here/jvm.env" || true; } 2> /dev/null)
            output=$(with_java "$variables" "$home.new/bin/matriarch" version 2>&1) || { rm -rf "$home.new" && fail "$output"; }
            mv "$home.new" "$home"
            ;;
        *) require_package ;;
    esac
}

create_user() { id matriarch > /dev/null 2>&1 || useradd --system --user-group --home-dir "$data" --shell /usr/sbin/nologin matriarch; }

# Gives the tarball the user, the command and the unit that the Debian package has.
integrate_tarball() {
    create_user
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

# An existing directory keeps its mode. It may be a mount point.
own_directory() {
    if [ -d "$1" ]; then
        [ -n "$prefix" ] || as_server test -w "$1" || chown matriarch: "$1"
    elif [ -n "$prefix" ]; then
        install -d -m 0700 "$1"
    else
        install -d -m 0750 -o matriarch -g matriarch "$1"
    fi
}

require_current_files() {
    if [ -f "$state/revisions" ]; then
        grep -qxF "$(tail -n 1 "$state/revisions")" "$here/revisions" ||
            fail "these files are behind this host's. Use the current directory of the ensemble, or run 'matriarch deploy --pull'."
    elif [ -f "$conf/zoo.cfg" ] && [ -f "$data/myid" ]; then
        fail "this host has no record of its revisions, like a host that release 0.2.0 has set up. First deploy with release 0.3.0."
    fi
}

installed_version() { with_java "$(show jvm.env 2> /dev/null || true)" "$home/bin/matriarch" version | head -n 1; }

# "matriarch deploy" makes this check when it inspects the hosts.
require_supported_software() {
    [ -z "$is_deployed" ] && [ -x "$home/bin/matriarch" ] || return 0
    case $(installed_version) in
        'Matriarch 0.'[12].*) fail "this host has a release before 0.3.0. First upgrade it to 0.3.0, with that release's files." ;;
    esac
}

copy_certificates() {
    remember "$here/revisions" revisions
    remember "$here/ensemble.json" ensemble.json
    # This file makes the script of release 0.2.0 refuse the host. That script knows no revisions, and would install old certificates.
    [ ! -f "$here/server.pem" ] || grep -qsx 999999 "$conf/ca-stage" || echo 999999 | put "$conf/ca-stage"
    # Trust stores come first, so that the server never loads a certificate without its authority.
    for file in ca.pem client-ca.pem server.pem client.pem context.properties; do
        [ ! -f "$here/$file" ] || cmp -s "$here/$file" "$conf/$file" || put "$conf/$file" < "$here/$file"
    done
}

# A database from "deploy --from-backup" appears in one rename, and only on a host without data.
install_database() {
    if has_data; then
        cmp -s "$here/restored/id" "$state/restored-id" || fail "$data has other data. Move its version-2 away."
        return
    fi
    pause_server
    remember "$here/restored/id" restored-id
    as_server rm -rf "$data/incoming" "$data/initialize"
    as_server mkdir -p "$data/incoming"
    # shellcheck disable=SC2016
    (cd "$here/restored" && tar -cf - version-2) | as_server sh -c 'cd "$1" && tar -xof - && sync version-2/*' sh "$data/incoming"
    [ ! -e "$data/version-2" ] || as_server mv "$data/version-2" "$data/version-2.$(date +%s)"
    as_server mv "$data/incoming/version-2" "$data/"
    as_server rmdir "$data/incoming"
}

has_data() {
    for file in "$data"/version-2/snapshot.* "$data"/version-2/log.* "$log_dir"/version-2/log.* "$(log_directory)"/version-2/log.*; do
        [ ! -f "$file" ] || return 0
    done
    return 1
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
    [ -n "$prefix" ] || has_package || integrate_tarball
    if [ ! -f "$conf/zoo.cfg" ] || [ ! -f "$data/myid" ]; then
        [ ! -f "$conf/zoo.cfg" ] || log_dir=$(log_directory)
        for directory in "$conf" "$data" ${log_dir:+"$log_dir"}; do own_directory "$directory"; done
        has_systemd || own_directory "$logs"
        echo "$ensemble $id" | put "$conf/member-id"
        [ ! -f "$here/initialize" ] || [ -f "$conf/zoo.cfg" ] || put "$data/initialize" < /dev/null
        put "$data/myid" < "$here/myid"
    fi
    # "matriarch deploy" has seen that no host has data.
    if [ "$action$is_deployed" = installdeployed ] && [ -f "$here/initialize" ] && [ ! -f "$data/initialize" ] && ! has_data; then
        pause_server
        put "$data/initialize" < /dev/null
    fi
    copy_certificates
    if [ ! -f "$conf/zoo.cfg" ]; then
        [ ! -f "$here/session-secrets" ] || replace session-secrets "$here/session-secrets"
        add_jvm_options
        record_in deployed
        replace zoo.cfg "$here/zoo.cfg"
    elif [ -f "$data/initialize" ] && ! has_data; then
        # The members can still change before the founding.
        printf '%s\n' "$(show zoo.cfg | grep -Ev "$MEMBERSHIP"; grep -E "$MEMBERSHIP" "$here/zoo.cfg")" | put "$conf/zoo.cfg"
    elif [ -z "$is_deployed" ] && [ "$(settings_in < "$here/zoo.cfg")" != "$(show zoo.cfg | settings_in)" ]; then
        say "kept $conf/zoo.cfg, which has other settings. To apply them, run ./setup update."
    fi
    [ ! -d "$here/restored" ] || install_database
}

# The file may exist before the first installation, with the host's own variables.
add_jvm_options() {
    grep -q '^[A-Z]' "$here/jvm.env" || return 0
    (umask 077 && { show jvm.env 2> /dev/null || true; cat "$here/jvm.env"; } > "$state/jvm.env")
    replace jvm.env "$state/jvm.env"
    rm "$state/jvm.env"
}

# record_in DIRECTORY. "matriarch deploy" sends records that lack the changes which it has left out.
record_in() {
    source=$here
    [ ! -d "$here/record" ] || source=$here/record
    for name in $MANAGED; do [ ! -f "$source/$name" ] || remember "$source/$name" "$1/$name"; done
}

report() { printf '@matriarch %s\n' "$*"; }
report_jar() { [ ! -f "$home/lib/matriarch.jar" ] || report "jar $(sha256sum < "$home/lib/matriarch.jar" | cut -d ' ' -f 1)"; }

inspect() {
    if [ "$installed_id" = "$id" ] && [ -f "$conf/zoo.cfg" ]; then
        [ ! -f "$data/myid" ] || [ ! -x "$home/bin/zkServer.sh" ] || report installed
        ! has_data || report data
        ! is_running || report running
        [ ! -d "$state/former" ] || report "update $([ -f "$state/former/applied" ] && echo unconfirmed || echo partial)"
        for name in $MANAGED ca.pem client-ca.pem server.pem client.pem context.properties; do
            [ ! -f "$(path_of "$name")" ] || report "file:$name $(show "$name" | base64 | tr -d '\n')"
        done
        for name in revisions ensemble.json deployed/zoo.cfg deployed/jvm.env deployed/session-secrets; do
            [ ! -f "$state/$name" ] || report "file:$name $(base64 < "$state/$name" | tr -d '\n')"
        done
    fi
    ! has_package || report debian
    [ ! -x "$home/bin/matriarch" ] || report "version $(installed_version)"
    report_jar
    report end
}

variable() { sed -n "s/^[[:space:]]*\(export \)\{0,1\}$1=//p" | tr -d "\"'"; }

# with_java VARIABLES COMMAND...: runs the command with the server's Java, and without a class archive.
with_java() {
    java_home=$(printf '%s\n' "$1" | variable JAVA_HOME | tail -n 1)
    shift
    env ${java_home:+"JAVA_HOME=$java_home"} MATRIARCH_CLASSES=none "$@" < /dev/null 9<&-
}

# Without "matriarch deploy", the new state is this directory, and nobody has looked for hand edits yet.
find_next() {
    next=$here/next
    [ -z "$is_deployed" ] || return 0
    next=$here
    for name in $MANAGED; do
        [ -f "$here/$name" ] || continue
        own=$({ show "$name" 2> /dev/null || true; } | settings_in)
        [ "$own" = "$(settings_in < "$here/$name")" ] || [ "$own" = "$({ cat "$state/deployed/$name" 2> /dev/null || true; } | settings_in)" ] ||
            fail "$(path_of "$name") has a hand edit. Add it to ensemble.json, or make the file equal to $here/$name."
    done
}

# Runs the new software's "server --check" with the new files, and changes nothing that the running server uses.
check() {
    find_next
    find_package
    case $package in
        *.deb) has_package || fail "this host has the tarball, which the Debian package cannot upgrade. Use the tarball." ;;
        *.tar.gz) ! has_package || fail "this host has the Debian package, which the tarball cannot upgrade. Use the Debian package." ;;
    esac
    software=$home
    [ -z "$package" ] || { unpack && software=$home.new; }
    variables=$(if [ -f "$next/jvm.env" ]; then cat "$next/jvm.env"; else show jvm.env 2> /dev/null || true; fi)
    heap=$(printf '%s\n' "$variables" | variable ZK_SERVER_HEAP | tail -n 1 | sed 's/^[0-9][0-9]*$/&m/')
    flags=
    vm_options=
    set -f
    for word in $(printf '%s\n' "$variables" | variable '\(SERVER_\)\{0,1\}JVMFLAGS'); do
        # The running server has the ports of agents and of JMX, the files of logs and recordings, and the memory.
        case $word in
            -Xmx*) heap=${word#-Xmx} ;;
            -Dcom.sun.management.* | -XX:+AlwaysPreTouch | -XX:*FlightRecord* | -XX:*File=* | -XX:Archive*) ;;
            -D*) flags="$flags $word" ;;
            -XX:* | -Xm[sn]* | -Xss*) vm_options="$vm_options $word" ;;
        esac
    done
    # shellcheck disable=SC2016,SC2086 # the inner shell expands the variables; a list of words
    output=$(with_java "$variables" sh -c '"${JAVA_HOME:+$JAVA_HOME/bin/}java" "$@"' sh -XX:+UnlockDiagnosticVMOptions \
        "-Xmx${heap:-1000m}" $vm_options -version 2>&1) || { rm -rf "$home.new" && fail "$output"; }
    set +f
    suffix=
    [ ! -f "$next/session-secrets" ] || { suffix=.check && put "$conf/session-secrets.check" < "$next/session-secrets"; }
    with_members "$next/zoo.cfg" | sed "s#^matriarch.session.secretFile=.*/session-secrets\$#&$suffix#" | put "$conf/check.cfg"
    class_path=$conf
    for jar in "$software"/lib/*.jar; do class_path=$class_path:$jar; done
    runner=
    [ -n "$prefix" ] || runner='runuser -u matriarch --'
    status=0
    # shellcheck disable=SC2086 # a list of words
    output=$(with_java "$variables" JVMFLAGS="$flags" MATRIARCH_CLASSPATH="$class_path" $runner \
        "$software/bin/matriarch" server --check --context none --heap "${heap:-1000m}" "$conf/check.cfg" 2>&1) || status=$?
    as_server rm -f "$conf/check.cfg" "$conf/session-secrets.check"
    [ "$status:$action" = 0:update ] || rm -rf "$home.new"
    [ "$status" = 0 ] || fail "$output"
    # A server ignores many mistakes, so pass on what the check says about the new lines.
    [ "$action$is_deployed" != updatedeployed ] || return 0
    remarks=$(settings_in < "$next/zoo.cfg" | grep -vxF "$(show zoo.cfg | settings_in)" | while IFS='=' read -r key _; do
        printf '%s\n' "$output" | grep -A 1 -F -e " $key=" || true
    done)
    case $remarks in *'did you mean'*) rm -rf "$home.new" && fail "$remarks" ;; esac
    [ -z "$remarks" ] || say "$remarks"
}

# repack NAME FILE: builds a Debian package from the installed one, whose own file may be gone.
repack() {
    tree=$2.tree
    mkdir -p "$tree/DEBIAN"
    dpkg-query -L "$1" | grep '^/' | while IFS= read -r path; do
        # dpkg also lists directories, and one such as /lib may be a link on this host.
        if [ -d "$path" ] && { [ ! -L "$path" ] || dpkg-query -L "$1" | grep -qF "$path/"; }; then
            mkdir -p "$tree$path"
        elif [ -e "$path" ] || [ -L "$path" ]; then
            mkdir -p "$tree${path%/*}"
            cp -a "$path" "$tree$path"
        fi
    done
    for name in $(dpkg-query --control-list "$1"); do
        dpkg-query --control-show "$1" "$name" > "$tree/DEBIAN/$name"
        case $name in preinst | postinst | prerm | postrm) chmod 0755 "$tree/DEBIAN/$name" ;; esac
    done
    dpkg-query -s "$1" | sed '/^Status:/d; /^Config-Version:/d; /^Conffiles:/d; /^ \//d' > "$tree/DEBIAN/control"
    dpkg-deb -Znone --build "$tree" "$2" > /dev/null
    rm -rf "$tree"
}

# The directory "former" has everything that a rollback needs, from before the server stops until the commit.
update() {
    [ ! -d "$state/former" ] || fail "an earlier update is unfinished. Run 'matriarch deploy', or ./setup rollback."
    check
    case $prefix$package in "$here"/*.deb) install_dependencies ;; esac
    rm -rf "$state/former.new" "$home.former"
    mkdir -m 0700 "$state/former.new"
    for name in $MANAGED; do
        [ -f "$next/$name" ] || continue
        if [ -f "$(path_of "$name")" ]; then show "$name" > "$state/former.new/$name"; else : > "$state/former.new/$name.absent"; fi
    done
    [ -z "$package" ] || { cp -a "$home" "$home.former" && : > "$state/former.new/software"; }
    case $package in *.deb) repack matriarch "$state/former.new/matriarch.deb" ;; esac
    mkdir "$state/former.new/record"
    record_in former.new/record
    sync -f "$state" "$conf" "$home"
    mv "$state/former.new" "$state/former"
    pause_server
    for name in $MANAGED; do [ ! -f "$next/$name" ] || replace "$name" "$next/$name"; done
    case $package in
        *.deb) rm -rf "$home.new" && install_package ;;
        *.tar.gz) rm -rf "$home" && mv "$home.new" "$home" ;;
    esac
    sync -f "$state" "$conf" "$home"
    : > "$state/former/applied"
    start_server
}

commit() {
    # The directory may have changed since an interrupted update.
    if [ -d "$state/former/record" ]; then
        for name in $MANAGED; do [ ! -f "$state/former/record/$name" ] || remember "$state/former/record/$name" "deployed/$name"; done
    else
        record_in deployed
    fi
    if [ -f "$state/former/software" ] && has_systemd && ! has_package; then "$home/bin/matriarch" prepare 9<&- || true; fi
    rm -rf "$state/former" "$home.former" "$home.new"
}

# Whether an interrupted update has changed anything.
has_former_state() {
    [ ! -f "$state/former/applied" ] && is_running || return 1
    [ ! -f "$state/former/matriarch.deb" ] || [ "$(dpkg-query -W -f '${db:Status-Status} ${Version}' matriarch)" = \
        "installed $(dpkg-deb -f "$state/former/matriarch.deb" Version)" ] || return 1
    [ ! -f "$state/former/software" ] || cmp -s "$home/lib/matriarch.jar" "$home.former/lib/matriarch.jar" || return 1
    for name in $MANAGED; do
        [ ! -f "$state/former/$name" ] || [ "$(show "$name" | settings_in)" = "$(settings_in < "$state/former/$name")" ] || return 1
    done
}

rollback() {
    [ -d "$state/former" ] || return 0
    if ! has_former_state; then
        rm -f "$state/former/applied"
        if has_systemd || is_running; then pause_server; fi
        for name in $MANAGED; do
            [ ! -f "$state/former/$name" ] || replace "$name" "$state/former/$name"
            [ ! -f "$state/former/$name.absent" ] || rm -f "$(path_of "$name")"
        done
        # The package starts the server, so it follows the files.
        if [ -f "$state/former/matriarch.deb" ]; then
            output=$(DEBIAN_FRONTEND=noninteractive dpkg -i "$state/former/matriarch.deb" 2>&1 9<&-) || fail "$output"
        elif [ -f "$state/former/software" ]; then
            rm -rf "$home"
            cp -a "$home.former" "$home"
        fi
        sync -f "$state" "$conf" "$home"
        say "restored the former state of server $id"
    fi
    rm -rf "$state/former" "$home.former" "$home.new"
    start_server
}

quoted() { case $1 in *[!A-Za-z0-9/._-]*) printf "'%s'" "$(printf %s "$1" | sed "s/'/'\\\\''/g")" ;; *) printf %s "$1" ;; esac; }

start_server() {
    if is_running; then
        [ "$action" = update ] || say "server $id is running"
    elif ! has_systemd; then
        if output=$(zk_server start); then
            say "started server $id. It does not start at boot. Stop it with: $(quoted "$home/bin/zkServer.sh") --config $(quoted "$conf") stop"
        else
            case $output in *'already running'*) say "server $id is running" ;; *) fail "$output" ;; esac
        fi
    else
        systemctl daemon-reload
        systemctl --quiet reset-failed matriarch.service 2> /dev/null || true
        systemctl --quiet enable --now matriarch.service
        # A server with an invalid configuration or a busy port exits at once.
        process=$(systemctl show -p MainPID --value matriarch.service)
        sleep 2
        [ -d "/proc/$process" ] || fail "the server did not start: $(journalctl -u matriarch.service -n 8 -o cat --no-pager)"
        say "started server $id. Its log: journalctl -u matriarch"
    fi
}

# backup.sh replaces the rest of this file.
lock_state
installed_id=
if [ -f "$conf/member-id" ]; then
    read -r installed_ensemble installed_id < "$conf/member-id"
    # "matriarch init --from" inspects a host before it knows the ensemble.
    if [ "$ensemble:$action" = :inspect ]; then
        ensemble=$installed_ensemble id=$installed_id
        printf '@matriarch ensemble %s\n' "$ensemble"
        # A server writes this file next to zoo.cfg.
        members=$(show zoo.cfg | sed -n 's#^dynamicConfigFile=.*/##p' | tail -n 1)
        printf '@matriarch file:members %s\n' "$({
            as_server cat "$conf/${members:-zoo.cfg}" | grep '^server\.'
            printf '%s\n' "$members" | sed -n 's/.*\.dynamic\.\([0-9a-f][0-9a-f]*\)$/version=\1/p'
        } | base64 | tr -d '\n')"
    fi
    [ "$installed_ensemble" = "$ensemble" ] ||
        fail "this host is server $installed_id of another ensemble. To reuse it, stop that server, and move $conf and its data away."
fi

case $action in
    certificates | check | update | commit | rollback)
        [ "$installed_id" = "$id" ] || fail "server $id is not installed on this host. Run 'matriarch deploy'."
        ;;
esac
case $action in install | start | update) require_supported_software ;; esac
case $action in inspect | rollback | retire) ;; *) [ "$installed_id" != "$id" ] || require_current_files ;; esac

case $action in
    inspect) inspect ;;
    install) install_server ;;
    start)
        install_server
        start_server
        ;;
    certificates) copy_certificates ;;
    check) check ;;
    update)
        copy_certificates
        update
        [ -n "$is_deployed" ] || commit
        ;;
    commit) commit ;;
    rollback) rollback ;;
    retire) [ "$installed_id" != "$id" ] || retire ;;
    *) fail "unknown action '$action': expected start, install, certificates, update or retire" ;;
esac
