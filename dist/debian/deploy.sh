#!/bin/bash
# Takes three empty hosts to a service that leads over mutual TLS, with exactly the steps that "matriarch init" prints. Each host is a
# Debian system with systemd, sshd, sudo and Java, in its own network namespace. Then reboots one host, replaces another, and renews the
# certificates. Runs once with the tarball and once with the Debian package. Requires root.
#
#   apt-get install --no-install-recommends mmdebstrap systemd-container iproute2 openssh-client
#   mvn package -DskipTests -pl dist/debian -am
#   dist/debian/deploy.sh [ROOT.tar [tarball|package]]
#
# shellcheck disable=SC2016 # "check" evaluates its argument
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd -P)
[ "$(id -u)" = 0 ] || { echo "run this as root: it boots other systems" >&2; exit 2; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
base=${1:-$work/root.tar}

if [ "${3:-}" != isolated ]; then
    [ -n "${1:-}" ] || mmdebstrap --quiet --variant=minbase --dpkgopt=force-unsafe-io \
        --include=systemd-sysv,dbus,openssh-server,sudo,iproute2,openjdk-17-jre-headless bookworm "$base"
    for kind in ${2:-tarball package}; do unshare --net --mount "$0" "$(realpath "$base")" "$kind" isolated; done
    exit
fi
kind=$2
deb=$(echo "$here"/target/matriarch_*.deb)
declare -A machines

check() {
    if eval "$2" > "$work/out" 2>&1; then
        echo "ok      $kind: $1"
    else
        echo "FAILED  $kind: $1"
        cat "$work/out"
        exit 1
    fi
}
within() { local end=$((SECONDS + $1)); until eval "$2"; do [ $SECONDS -lt $end ] || return 1; sleep 1; done; }
on() { local host=zk$1.example.com; shift; timeout 300 ssh "$host" "$@"; }

# The control groups in which systemd tracks processes. Each host needs its own.
groups=()
for hierarchy in "$(findmnt -nfo TARGET -t cgroup2)|0:" "$(findmnt -nfo TARGET -t cgroup -O name=systemd || true)|[0-9]*:name=systemd"; do
    [ -z "${hierarchy%%|*}" ] || groups+=("${hierarchy%%|*}$(sed -n "s/^${hierarchy#*|}://p" /proc/self/cgroup)/matriarch-$$")
done

create() {
    local root=$work/zk$1
    mkdir "$root"
    tar -xf "$base" -C "$root"
    chroot "$root" useradd --create-home --shell /bin/bash --password '*' ops
    install -D -m 0644 "$work/key.pub" "$root/home/ops/.ssh/authorized_keys"
    echo 'ops ALL=(ALL) NOPASSWD: ALL' > "$root/etc/sudoers.d/ops"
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
        exec timeout -k 30 2400 systemd-nspawn --quiet --directory="$work/zk$1" --network-namespace-path="/run/netns/zk$1" \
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

finish() {
    for number in "${!machines[@]}"; do halt "$number"; done
    find "${groups[@]}" -depth -type d -exec rmdir {} + 2> /dev/null || true
    rm -rf "$work"
}
trap finish EXIT

# This namespace is the operator's machine.
mount -t tmpfs none /run
ip link set lo up
ip link add lan up type bridge
ip address add 10.85.0.100/24 dev lan
{ echo '127.0.0.1 localhost'; for n in 1 2 3 4; do echo "10.85.0.$n zk$n.example.com zk$n"; done; } > "$work/hosts"
mount --bind "$work/hosts" /etc/hosts
ssh-keygen -q -t ed25519 -N '' -f "$work/key"
printf '%s\n' 'User ops' "IdentityFile $work/key" "UserKnownHostsFile $work/known_hosts" 'BatchMode yes' 'ConnectTimeout 10' > "$work/ssh_config"
mount --bind "$work/ssh_config" /etc/ssh/ssh_config
mkdir "$work/software" "$work/home"
if [ "$kind" = tarball ]; then
    tar -xzf "$here"/../target/matriarch-*.tar.gz --strip-components=1 -C "$work/software"
    PATH=$work/software/bin:$PATH
    scripts=/opt/matriarch/bin
else
    dpkg-deb -x "$deb" "$work/software"
    PATH=$work/software/usr/share/matriarch/bin:$PATH
    scripts=/usr/share/zookeeper/bin
fi
export XDG_CONFIG_HOME=$work/home MATRIARCH_CONTEXT=
cd "$work/home"
for n in 1 2 3; do create $n; done

started=$SECONDS
check "init prints four more commands" \
    'matriarch init zk1.example.com zk2.example.com zk3.example.com | grep "^  matriarch " > steps && [ "$(wc -l < steps)" = 4 ]'
check "they end with a service that leads" 'sed "s#FILE#$deb#" steps > script && sh -ex script > result && grep -x leading result'
echo "        $kind: five commands took $((SECONDS - started)) s"
check "the ensemble is healthy" 'matriarch ensemble status && matriarch ensemble verify && matriarch certs status'
check "the server has its own user" '[ "$(on 1 "stat -c %U /proc/\$(systemctl show -P MainPID matriarch)")" = matriarch ]'
check "only that user reads its key" '[ "$(on 1 sudo stat -c %U:%a /etc/zookeeper/matriarch/server.pem)" = matriarch:600 ]'
check "zkServer.sh reports the status" "on 1 sudo $scripts/zkServer.sh status | grep Mode:"
check "the backup works from another host" 'matriarch backup --context ensemble/backup --to copy'
check "a rolling restart works" "matriarch ensemble rolling-restart --restart-command 'ssh {host} sudo systemctl restart matriarch'"
halt 1
boot 1
check "a server starts at boot" 'within 90 "matriarch ensemble status"'

halt 2
create 4
if [ "$kind" = package ]; then
    cp "$deb" "$work/zk4/matriarch.deb"
    check "the package alone starts a standalone server" 'on 4 sudo dpkg -i /matriarch.deb && on 4 matriarch shell --wait 60s create /used'
    check "a host with data is refused" '! matriarch member replace zk2.example.com zk4.example.com && on 4 matriarch shell delete /used'
fi
check "a dead host is replaced" 'matriarch member replace zk2.example.com zk4.example.com && matriarch ensemble status'
check "the certificates are renewed" 'matriarch certs renew && matriarch certs status'
boot 2
check "the old server is stopped when its host returns" 'matriarch member remove 2 && ! on 2 systemctl is-active matriarch'
check "the service still leads" 'tail -n 1 script | sh | grep -x leading'
