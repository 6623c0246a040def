# shellcheck shell=bash
# The prerequisites of the suites. Each function provides one, or records what is missing and how to get it.
# Downloads go to CHECK_TOOLS, and system packages are installed.

checkout=$PWD

gap() { echo "$*" | tee -a "$CHECK_GAPS"; }

# Ends a suite's prerequisites. With "anyway", the suite runs without the missing ones before it fails.
ready() {
    if [ -s "$CHECK_GAPS" ] && [ "${1:-}" != anyway ]; then exit 1; fi
    if $CHECK_PREPARE; then exit 0; fi
}

# has PROGRAM|/PATH
has() {
    case $1 in
        /*) [ -e "$1" ] ;;
        *) command -v "$1" > /dev/null ;;
    esac
}

need_namespaces() {
    unshare --mount --net --pid --fork --mount-proc true || gap "requires root, with permission to create namespaces"
    need ip=iproute2
}

need_tun() { unshare --net ip tuntap add probe mode tun || gap "requires permission to create TUN devices (/dev/net/tun)"; }

need_history() {
    [ "$(git rev-parse --is-shallow-repository)" = false ] || gap "requires the released commits: git fetch --unshallow"
}

is_apt_updated=false
update_apt() {
    if ! $is_apt_updated; then apt-get -q update || true; fi
    is_apt_updated=true
}

# need PROGRAM[=PACKAGE]...: system packages, by their names in Debian and Ubuntu. A path can stand for the program.
need() {
    local item missing=()
    for item in "$@"; do
        if ! has "${item%=*}"; then
            update_apt
            DEBIAN_FRONTEND=noninteractive apt-get -q -y install --no-install-recommends "${item#*=}" || true
        fi
        has "${item%=*}" || missing+=("${item#*=}")
    done
    [ ${#missing[@]} = 0 ] || gap "cannot install ${missing[*]}; that requires root and apt-get"
}

# download NAME COMMAND...: runs the command in the empty directory CHECK_TOOLS/NAME, unless it has succeeded there before.
download() {
    local directory=${CHECK_TOOLS:?}/$1
    shift
    if [ "$(cat "$directory.done" 2> /dev/null)" = "$*" ] && [ -d "$directory" ]; then return; fi
    rm -rf "$directory" "$directory.done"
    mkdir -p "$directory"
    if (cd "$directory" && "$@"); then echo "$*" > "$directory.done"; else gap "cannot download or build: $*"; fi
}

debian_packages() {
    update_apt
    apt-get -q download "$@" || return
    for package in *.deb; do dpkg-deb -x "$package" . && rm "$package" || return; done
}

# maven_libraries GROUP ARTIFACT VERSION [GROUP ARTIFACT VERSION]...: the artifacts and their dependencies, in lib.
maven_libraries() {
    cat > pom.xml << END
<project>
  <modelVersion>4.0.0</modelVersion><groupId>io.matriarch</groupId><artifactId>download</artifactId><version>1</version>
  <dependencies>
    $(printf '<dependency><groupId>%s</groupId><artifactId>%s</artifactId><version>%s</version></dependency>' "$@")
  </dependencies>
</project>
END
    mvn -B -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory=lib
}

# released_build COMMIT: the first release has no command "build". Its launcher builds, and then rejects the command.
released_build() {
    git -C "$checkout" archive "$1" | tar -x || return
    # Without a fork, Ant installs a security manager, which Java 25 does not have.
    sed -i '/fork=/!s/<java /<java fork="true" /' cli/pom.xml
    bin/matriarch build || [ -f cli/target/launcher/stamp ]
}

# released_packages COMMIT: the tarball and the Debian package.
released_packages() {
    git -C "$checkout" archive "$1" | tar -x || return
    mvn -B -q package -DskipTests -Dmatriarch.quick -pl dist/debian -am
}

# need_unpacked PROGRAM PACKAGE...: unpacks the packages instead of installing them, which needs no root and starts no service.
need_unpacked() {
    if has "$1"; then return; fi
    download "$1" debian_packages "${@:2}"
    PATH=$PATH:$CHECK_TOOLS/$1/usr/bin
}

# Ubuntu has promtool in a separate package.
need_prometheus() {
    need_unpacked prometheus prometheus
    need_unpacked promtool promtool
}

# need_conda PROGRAM PACKAGE...: from conda-forge, for programs that Debian lacks.
need_conda() {
    has "$1" || from_conda "$@"
}

from_conda() {
    has micromamba || { gap "requires ${*:2}, or micromamba to download it"; return; }
    download "conda/$1" micromamba create -q -y -p ./env --override-channels -c conda-forge "${@:2}"
    PATH=$CHECK_TOOLS/conda/$1/env/bin:$PATH
}

need_helm() { need_conda helm kubernetes-helm=4; }

need_kubernetes() {
    need_helm
    need_conda kube-apiserver kubernetes-server=1.34 kubernetes-client=1.34
    need_conda kubectl kubernetes-client=1.34
    need_conda etcd etcd
}

need_databases() {
    need /usr/bin/pg_createcluster=postgresql /usr/sbin/mariadbd=mariadb-server-core /usr/bin/my_print_defaults=mariadb-client-core
}

need_kazoo() { need /usr/lib/python3/dist-packages/{kazoo=python3-kazoo,puresasl=python3-pure-sasl}; }

need_kdc() { need krb5kdc=krb5-kdc kadmin.local=krb5-admin-server; }

# Debian's Node.js is too old.
need_node() { node -e 'process.exit(+(parseInt(process.versions.node) < 26))' 2> /dev/null || from_conda node nodejs=26; }

need_languages() {
    need python3 go=golang-go
    need_node
}

need_debootstrap() { need mmdebstrap /usr/share/keyrings/debian-archive-keyring.gpg=debian-archive-keyring; }

# need_upstream PATH DESCRIPTION: a file of another project that no package registry has.
need_upstream() { [ -e "$CHECK_TOOLS/upstream/$1" ] || gap "requires $2 in $CHECK_TOOLS/upstream/${1%%/*}"; }
