#!/bin/bash
# try.sh [WORD...]: tests the chart on a real Kubernetes control plane, with real servers in its pods. WORDs select tests by name.
# The tests update, scale, break and recover a release. They fail if writes stop while a pod is replaced.
# src/trial has the tests, and a model of the kubelet. Everything runs in private namespaces without a route to the outside.
# Takes about 25 minutes and requires root, Python 3.9, and a Java runtime that all users can read.
#
#   apt-get install --no-install-recommends bubblewrap iproute2 netcat-openbsd openssl wget
#   micromamba create -p DIR -c conda-forge kubernetes-helm kubernetes-server kubernetes-client etcd
#   mvn package -DskipTests -pl dist -am
#   PATH=DIR/bin:$PATH dist/kubernetes/try.sh
#
# CHART and TARBALL select another chart and build. If a test fails, the logs are kept.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd -P)
refuse() { echo "$*; see the first lines of $0" >&2; exit 2; }
[ "$(id -u)" = 0 ] || refuse "this test requires root"
for program in java helm kubectl etcd kube-apiserver kube-controller-manager kube-scheduler bwrap ip nc openssl python3 wget; do
    command -v $program > /dev/null || refuse "no $program in PATH"
done
tarball=${TARBALL:-$(compgen -G "$here/../target/matriarch-*.tar.gz")} || refuse "no tarball in dist/target"

WORK=$(mktemp -d)
chmod 755 "$WORK"
export WORK CHART=${CHART:-$here/matriarch} KUBECONFIG=$WORK/kubeconfig PYTHONDONTWRITEBYTECODE=1
mkdir "$WORK"/{bin,exec,images,logs,matriarch,released}
tar -xf "$tarball" --strip-components=1 -C "$WORK/matriarch"
JDK=$(readlink -f "$(command -v java)")
export JDK=${JDK%/bin/java}
env -i PATH="$JDK/bin:/usr/bin" "$WORK/matriarch/bin/matriarch" prepare > /dev/null
# The released chart and its scripts run with this build's server.
git -C "$here/../.." archive 5d536485 dist/kubernetes/matriarch dist/container | tar -x -C "$WORK/released"
ln -s "$WORK/released/dist/container" "$WORK/images/released"
for tag in 1 2; do cp -R "$here/../container" "$WORK/images/$tag"; done

# The model has no streaming API, so "kubectl exec [-i] POD ... -- COMMAND" enters the container directly.
cat > "$WORK/bin/kubectl" << END
#!/bin/bash
[ "\$1" = exec ] || exec '$(command -v kubectl)' "\$@"
shift
if [ "\$1" = -i ]; then shift; else exec < /dev/null; fi
pod=\$1
[ "\$pod" != deploy/zk-backup ] || pod=\$(kubectl get pod -l app.kubernetes.io/name=matriarch-backup -o 'jsonpath={.items[0].metadata.name}')
while [ "\$1" != -- ]; do shift; done
exec bash "\$WORK/exec/\$pod" "\${@:2}"
END
chmod +x "$WORK/bin/kubectl"

selection=()
for word in "$@"; do selection+=(-k "$word"); done
network='link set lo up
link add switch up address 02:00:00:00:00:01 type bridge
address add 10.99.0.1/16 dev switch'
cd "$here/src/trial"
# shellcheck disable=SC2016
if env -u http_proxy -u https_proxy -u HTTP_PROXY -u HTTPS_PROXY HOME="$WORK" PATH="$WORK/bin:$PATH" \
    timeout 3600 unshare --net --mount --pid --fork --mount-proc --kill-child \
    bash -c 'ip -batch - <<< "$0" && python3 -W ignore::ResourceWarning -m unittest -v "$@"; exit' "$network" "${selection[@]}"; then
    rm -rf "$WORK"
else
    echo "the logs are in $WORK/logs" >&2
    exit 1
fi
