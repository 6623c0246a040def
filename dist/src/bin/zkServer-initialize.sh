#!/bin/sh
# Creates a new server's directories, its myid file, and the "initialize" marker that allows it to start with an empty database.
ZOOBINDIR=$(dirname -- "$(readlink -f -- "$0")")
. "$ZOOBINDIR/zkEnv.sh"

usage() {
    echo "usage: $0 [--config <conf-dir>] <parameters>
  Optional parameters:
     -h, --help           Display this message
     --configfile=<file>  ZooKeeper config file; default $ZOOCFG
     --myid=#             Set the myid to be used, if any (1-255)
     --force              Delete the existing data and reinitialize"
    exit 1
}
fail() {
    echo "$*"
    exit 1
}

sid=
force=
while [ $# -gt 0 ]; do
    case $1 in
        --configfile=?*) ZOOCFG=${1#*=} ;;
        --myid=?*) sid=${1#*=} ;;
        --configfile | --myid)
            [ $# -gt 1 ] || usage
            if [ "$1" = --myid ]; then sid=$2; else ZOOCFG=$2; fi
            shift
            ;;
        --force) force=yes ;;
        -h | --help) usage ;;
        *)
            echo "Unknown option: $1"
            usage
            ;;
    esac
    shift
done
case $sid in *[!0-9]*) fail "--myid must be a number, not '$sid'" ;; esac

[ -r "$ZOOCFG" ] || fail "Unable to find config file at $ZOOCFG"
data=$(zoo_value dataDir)
log=$(zoo_value dataLogDir)
[ -n "$data" ] || fail "Unable to determine dataDir from $ZOOCFG"
pid=$(cat "${ZOOPIDFILE:-$data/zookeeper_server.pid}" 2> /dev/null)
if [ -n "$pid" ] && kill -0 "$pid" 2> /dev/null; then fail "A server (process $pid) is using $data; stop it first"; fi

for directory in "$data" ${log:+"$log"}; do
    if [ -e "$directory/manifest.json" ] && [ -e "$directory/backup.lock" ]; then
        fail "$directory is a backup; set another directory in $ZOOCFG, or delete its manifest.json and backup.lock"
    elif [ -d "$directory/version-2" ] && [ -z "$force" ]; then
        fail "ZooKeeper data directory already exists at $directory (or use --force to delete its contents)"
    fi
done
for directory in "$data" ${log:+"$log"}; do
    rm -rf "$directory/myid" "$directory/version-2"
    mkdir -p "$directory" && (umask o= && mkdir "$directory/version-2") || exit 1
done
if [ -n "$sid" ]; then
    echo "Using myid of $sid"
    echo "$sid" > "$data/myid"
else
    echo "No myid provided, be sure to specify it in $data/myid if using non-standalone"
fi
touch "$data/initialize"
