# shellcheck shell=sh disable=SC2154,SC2034 # this file follows the variables and functions of setup.sh
# Runs the ensemble's backup on this host. It has its own copy of the software, so a server on the same host is upgraded independently.
#
#   ./setup [start]       install or upgrade the software, update the files, and restart the backup
#   ./setup certificates  only update the context of an installed backup
#   ./setup retire        stop the backup for good, and keep its directory
CONTEXT='ca.pem client.pem quorum.pem context.properties'
unit=/etc/systemd/system/matriarch-backup.service
if [ -z "$prefix" ]; then
    home=/opt/matriarch-backup
    logs=/var/log/matriarch-backup
    state=/var/lib/matriarch-deploy-backup
fi
lock_state

backup_process() { cat "$state/pid" 2> /dev/null || echo none; }
is_following() {
    if has_systemd; then systemctl --quiet is-active matriarch-backup.service; else grep -qsF "$conf" "/proc/$(backup_process)/cmdline"; fi
}
is_listening() { grep -Eqs "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$port") [0-9A-F:]+ 0A " /proc/net/tcp /proc/net/tcp6; }
with_backup_java() { with_java "$([ -n "$prefix" ] || cat /etc/default/matriarch-backup 2> /dev/null || true)" "$@"; }

# await COMMAND...: waits up to a minute for the command to succeed.
await() {
    for _ in $(seq 300); do if "$@"; then return; else sleep 0.2; fi; done
    return 1
}
is_stopped() { ! is_following; }
has_started_or_failed() { is_listening || is_stopped; }

stop_backup() {
    if has_systemd; then
        [ ! -f $unit ] || systemctl stop matriarch-backup.service
    elif is_following; then
        kill "$(backup_process)"
        await is_stopped || fail "the backup does not stop. See process $(backup_process)."
    fi
}

install_backup_software() {
    if [ -z "$package" ]; then
        [ ! -x "$home/bin/matriarch" ] || return 0
        require_package
    fi
    say "installing Matriarch for the backup in $home"
    unpack
    case $package in
        *.deb)
            mkdir -p "$home.new/systemd"
            dpkg-deb --fsys-tarfile "$package" | tar -xOf - --wildcards '*/matriarch-backup.service' > "$home.new/systemd/${unit##*/}"
            [ -n "$prefix" ] || with_backup_java "$home.new/bin/matriarch" version > /dev/null 2>&1 || install_dependencies
            ;;
    esac
    output=$(with_backup_java "$home.new/bin/matriarch" version 2>&1) || fail "$output"
    stop_backup
    rm -rf "$home"
    mv "$home.new" "$home"
}

install_backup() {
    if [ ! -f "$state/ensemble" ] && { [ -e "$conf/context.properties" ] ||
        { has_systemd && { [ -e $unit ] || is_following || systemctl --quiet is-enabled matriarch-backup.service 2> /dev/null; }; }; }; then
        fail "this host has a backup that deploy did not set up. Disable it, move $conf and $unit away if they exist," \
            "and name its directory in ensemble.json."
    fi
    find_package
    install_backup_software
    [ -n "$prefix" ] || create_user
    for directory in "$conf" "$data"; do own_directory "$directory"; done
    has_systemd || own_directory "$logs"
    remember "$here/ensemble" ensemble
    if has_systemd; then
        {
            sed "s#/usr/share/doc/matriarch#$home#; /^ExecStart=/d; /^Environment=/d; /^#/d" "$home/systemd/${unit##*/}"
            printf '\n# "matriarch deploy" replaces this file. Use "systemctl edit" or /etc/default/matriarch-backup.\n'
            printf '[Unit]\nRequiresMountsFor=%s "%s"\n[Service]\nExecStart=/bin/sh %s/run\n' "$home" "$data" "$conf"
        } > $unit.new
        mv $unit.new $unit
    fi
}

is_edited() { [ -f "$conf/$1" ] && [ -f "$state/deployed/$1" ] && ! as_server cat "$conf/$1" | cmp -s - "$state/deployed/$1"; }

# The backup stops first, so that an interruption never leaves it running with old files.
copy_files() {
    for name in "$@"; do
        [ -f "$here/$name" ] || continue
        if ! cmp -s "$here/$name" "$conf/$name"; then
            stop_backup
            if is_edited "$name"; then
                as_server mv "$conf/$name" "$conf/$name.edited"
                say "moved a hand edit to $conf/$name.edited"
            fi
            put "$conf/$name" < "$here/$name"
        fi
        remember "$here/$name" "deployed/$name"
    done
}

follow() {
    ! is_listening || fail "another process listens on port $port. Choose another metricsPort in ensemble.json."
    if has_systemd; then
        log='journalctl -u matriarch-backup'
        systemctl daemon-reload
        systemctl --quiet enable --now matriarch-backup.service
    else
        log=$logs/backup.log
        # shellcheck disable=SC2016
        as_server setsid -w sh -c 'sh "$1/run" >> "$2" 2>&1 & echo $!' sh "$conf" "$log" < /dev/null 9<&- > "$state/pid"
        await is_following || true
    fi
    { await has_started_or_failed && is_following; } || fail "the backup did not start. Its log: $log"
    say "started the backup to $data. Its log: $log"
}

# One run in the foreground shows whether the servers accept the backup. Only that run may accept restored servers.
start_backup() {
    option=
    [ ! -f "$here/allow-restored" ] || { stop_backup && option=--allow-restored; }
    is_stopped || return 0
    stop_backup
    runner=
    [ -n "$prefix" ] || runner='runuser -u matriarch --'
    status=0
    # shellcheck disable=SC2086 # a list of words
    result=$(with_backup_java $runner sh "$conf/run" once $option 2>&1) || status=$?
    # After any other failure, the backup retries by itself.
    case $status in 2 | 3) ;; *) follow ;; esac
    [ "$status" = 0 ] || fail "$result"
}

[ ! -f "$state/ensemble" ] || [ "$(cat "$state/ensemble")" = "$ensemble" ] ||
    fail "this host runs the backup of another ensemble. Remove it from that ensemble's description first."
is_installed() { [ -f "$state/ensemble" ] && [ -f "$conf/run" ] && [ -x "$home/bin/matriarch" ]; }

case $action in
    inspect)
        if is_installed; then
            report installed
            is_stopped || report running
            report "version $(with_backup_java "$home/bin/matriarch" version | head -n 1)"
            report_jar
            for name in $CONTEXT run; do
                [ ! -f "$conf/$name" ] || report "file:$name $(as_server cat "$conf/$name" | base64 | tr -d '\n')"
                ! is_edited "$name" || report "edited:$name"
            done
        fi
        report end
        ;;
    start)
        install_backup
        # shellcheck disable=SC2086
        copy_files $CONTEXT run
        start_backup
        ;;
    certificates)
        if is_installed; then
            was_following=$(is_stopped || echo yes)
            # shellcheck disable=SC2086
            copy_files $CONTEXT
            [ -z "$was_following" ] || is_following || follow
        fi
        ;;
    retire)
        if [ -f "$state/ensemble" ]; then
            stop_backup
            if has_systemd && [ -f $unit ]; then systemctl --quiet disable matriarch-backup.service && rm $unit && systemctl daemon-reload; fi
            for name in $CONTEXT run; do as_server rm -f "$conf/$name"; done
            rm -rf "$state"
            say "stopped the backup, and kept its files in $data"
        fi
        ;;
    *) fail "unknown action '$action': expected start, certificates or retire" ;;
esac
