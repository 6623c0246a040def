# shellcheck shell=bash disable=SC2154 # the caller sets "base" and "scenario"
# Boots Debian hosts with systemd, sshd, sudo and Java, each in its own network namespace. The hosts are zk1.example.com to zk5.example.com.
# The caller sets "base" to the root file system's archive, and "scenario" to a label for its output. Only the host with the number
# "archive_host" creates class archives. The process "client" is stopped at exit.
#
# The root file system is Debian 13 with systemd-sysv, dbus, openssh-server, sudo, iproute2, openjdk-25-jre-headless, zookeeperd, and
# default-jre-headless, which the package of release 0.3.0 depends on.
#
# If DEBUG_PIPE names a FIFO, a failed check keeps the hosts, and runs each line from that pipe. The line "retry" repeats the check.
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# unpack TARBALL|PACKAGE DIRECTORY
unpack() {
    mkdir "$2"
    case $1 in
        *.deb) dpkg-deb --fsys-tarfile "$1" | tar -xf - --strip-components=4 -C "$2" ./usr/share/matriarch ;;
        *) tar -xzf "$1" --strip-components=1 -C "$2" ;;
    esac
}

declare -A machines

# check DESCRIPTION COMMAND
check() {
    local started=$SECONDS line
    until eval "$2" > "$work/out" 2>&1; do
        echo "FAILED  $scenario: $1"
        cat "$work/out"
        [ -p "${DEBUG_PIPE:-}" ] || exit 1
        while read -r -t 900 -u 7 line || exit 1; [ "$line" != retry ]; do eval "$line" || true; done 7<> "$DEBUG_PIPE"
    done
    echo "ok      $scenario: $1 ($((SECONDS - started)) s, at $SECONDS s)"
}
within() { local end=$((SECONDS + $1)); until eval "$2"; do [ $SECONDS -lt $end ] || return 1; sleep 1; done; }
on() { local host=zk$1.example.com; shift; timeout 300 ssh "$host" "$@"; }

# The control groups in which systemd tracks processes. Each host needs its own.
groups=()
for hierarchy in "$(findmnt -nfo TARGET -t cgroup2)|0:" "$(findmnt -nfo TARGET -t cgroup -O name=systemd || true)|[0-9]*:name=systemd"; do
    [ -z "${hierarchy%%|*}" ] || groups+=("${hierarchy%%|*}$(sed -n "s/^${hierarchy#*|}://p" /proc/self/cgroup)/matriarch-$$")
done

create() {
    create_with_zookeeper "$1"
    on "$1" 'sudo systemctl stop zookeeper; sudo dpkg --purge zookeeperd zookeeper' > "$work/out" 2>&1 || { cat "$work/out"; exit 1; }
}

create_with_zookeeper() {
    local root=$work/zk$1
    mkdir "$root"
    tar -xf "$base" -C "$root"
    chroot "$root" useradd --create-home --shell /bin/bash --password '*' ops
    install -D -m 0644 "$work/key.pub" "$root/home/ops/.ssh/authorized_keys"
    echo 'ops ALL=(ALL) NOPASSWD: ALL' > "$root/etc/sudoers.d/ops"
    if [ "$1" != "${archive_host:-}" ]; then
        echo MATRIARCH_CLASSES=none >> "$root/etc/environment"
        echo 'Defaults env_file=/etc/environment' >> "$root/etc/sudoers.d/ops"
    fi
    echo "zk$1" > "$root/etc/hostname"
    # Debian maps a host's own name to this address.
    sed "s/^10\.85\.0\.$1 /127.0.1.1 /" "$work/hosts" > "$root/etc/hosts"
    echo "zk$1.example.com $(cat "$root/etc/ssh/ssh_host_ed25519_key.pub")" >> "$work/known_hosts"
    ip netns add "zk$1"
    ip link add "to$1" up master lan type veth peer name eth0 netns "zk$1"
    ip -n "zk$1" address add "10.85.0.$1/24" dev eth0
    ip -n "zk$1" link set eth0 up
    ip -n "zk$1" link set lo up
    boot "$1"
}

boot() {
    (
        for group in "${groups[@]}"; do mkdir -p "$group/$1.$SECONDS" && echo $BASHPID > "$_/cgroup.procs"; done
        exec timeout -k 30 3600 systemd-nspawn --quiet --directory="$work/zk$1" --network-namespace-path="/run/netns/zk$1" \
            --resolv-conf=off --register=no --keep-unit --boot
    ) > "$work/boot$1.log" 2>&1 < /dev/null &
    machines[$1]=$!
    within 120 "on $1 true 2> /dev/null" || { tail "$work/boot$1.log"; exit 1; }
}

halt() {
    kill "${machines[$1]}" || true
    wait "${machines[$1]}" || true
    unset "machines[$1]"
}

# Destroys a host with its disk.
destroy() {
    [ -z "${machines[$1]:-}" ] || halt "$1"
    ip link delete "to$1"
    ip netns delete "zk$1"
    rm -rf "$work/zk$1"
    sed -i "/^zk$1\./d" "$work/known_hosts"
    ip neighbor flush dev lan
}

finish() {
    local status=$?
    [ -z "${client:-}" ] || kill "$client" 2> /dev/null || true
    for number in "${!machines[@]}"; do
        [ $status = 0 ] || on "$number" 'sudo journalctl -u "matriarch*" --no-pager -n 20' || true
        halt "$number"
    done
    find "${groups[@]}" -depth -type d -exec rmdir {} + 2> /dev/null || true
    rm -rf "$work"
}

# Makes this process the operator's machine. It must have its own network and mount namespaces.
create_network() {
    trap finish EXIT
    mount -t tmpfs none /run
    ip link set lo up
    ip link add lan up type bridge
    ip address add 10.85.0.100/24 dev lan
    { echo '127.0.0.1 localhost'; for n in 1 2 3 4 5; do echo "10.85.0.$n zk$n.example.com zk$n"; done; } > "$work/hosts"
    mount --bind "$work/hosts" /etc/hosts
    ssh-keygen -q -t ed25519 -N '' -f "$work/key"
    printf '%s\n' 'User ops' "IdentityFile $work/key" "UserKnownHostsFile $work/known_hosts" 'BatchMode yes' 'ConnectTimeout 10' \
        > "$work/ssh_config"
    mount --bind "$work/ssh_config" /etc/ssh/ssh_config
    mkdir "$work/home"
    export XDG_CONFIG_HOME=$work/home MATRIARCH_CONTEXT=
    cd "$work/home" || exit
}
