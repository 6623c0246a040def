#!/bin/bash
# Renders the chart and compares it with the committed manifest. Then applies both to a Kubernetes API server with the StatefulSet
# controller, changes the number of servers, and updates them while one is down. There are no nodes, so this script sets pod
# readiness. Takes about two minutes.
# dist/container/try.sh tests that servers join without data loss and stop without losing the quorum.
#
#   micromamba create -p DIR -c conda-forge kubernetes-helm kubernetes-server kubernetes-client etcd
#   PATH=DIR/bin:$PATH dist/kubernetes/try.sh
set -euo pipefail
cd "$(dirname "$0")"
for program in helm kubectl etcd kube-apiserver kube-controller-manager; do
    command -v $program > /dev/null || { echo "no $program in PATH: see the first lines of $0" >&2; exit 2; }
done
work=$(mktemp -d)
export HOME=$work KUBECONFIG=$work/kubeconfig
trap 'kill $(jobs -p) 2> /dev/null; wait; rm -rf "$work"' EXIT
fail() { echo "FAILED  $*"; exit 1; }
ok() { echo "ok      $*"; }

# --- the chart ---------------------------------------------------------------------------------------------------------
helm lint --quiet matriarch || fail "helm lint"
./render.sh | diff matriarch.yaml - || fail "matriarch.yaml differs from the rendered chart: ./render.sh > matriarch.yaml"
! helm template zk matriarch --set replicas=1 > /dev/null 2>&1 || fail "accepts more founders than servers"
ok "the manifest matches the rendered chart"
helm template zk matriarch --set tls.secret=zk-tls,tls.only=true,login.secret=zk-login > "$work/secured.yaml" || fail "the chart with TLS and logins"
! helm template zk matriarch --set tls.only=true > /dev/null 2>&1 || fail "accepts TLS only without a certificate"
! helm template zk matriarch --set tls.secret=zk-tls,tls.only=true,config=clientPort=2181 > /dev/null 2>&1 || fail "accepts TLS only with clientPort"
! grep -E '2181|(name|port|Port): client' "$work/secured.yaml" || fail "TLS only still has the plaintext port"
grep -q 'admin.snapshot.enabled=false' "$work/secured.yaml" || fail "TLS only offers snapshots in plaintext"
ok "TLS only has no plaintext client port"

# --- an API server on free ports of this machine -------------------------------------------------------------------------
free() { python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])'; }
store=$(free) peers=$(free) api=$(free)
etcd --data-dir "$work/etcd" --listen-client-urls "http://127.0.0.1:$store" --advertise-client-urls "http://127.0.0.1:$store" \
    --listen-peer-urls "http://127.0.0.1:$peers" --initial-advertise-peer-urls "http://127.0.0.1:$peers" \
    --initial-cluster "default=http://127.0.0.1:$peers" --unsafe-no-fsync > "$work/etcd.log" 2>&1 &
openssl genrsa -out "$work/key" 2048 2> /dev/null
echo token,admin,1,system:masters > "$work/tokens.csv"
kube-apiserver --etcd-servers="http://127.0.0.1:$store" --cert-dir="$work/certs" --bind-address=127.0.0.1 --advertise-address=127.0.0.1 \
    --secure-port="$api" --service-cluster-ip-range=10.0.0.0/24 --endpoint-reconciler-type=none --disable-admission-plugins=ServiceAccount \
    --service-account-issuer=https://127.0.0.1 --service-account-signing-key-file="$work/key" --service-account-key-file="$work/key" \
    --token-auth-file="$work/tokens.csv" --authorization-mode=AlwaysAllow > "$work/api.log" 2>&1 &
cat > "$KUBECONFIG" << END
{apiVersion: v1, kind: Config, current-context: it, contexts: [{name: it, context: {cluster: it, user: admin}}],
 clusters: [{name: it, cluster: {server: "https://127.0.0.1:$api", insecure-skip-tls-verify: true}}],
 users: [{name: admin, user: {token: token}}]}
END
for _ in $(seq 120); do
    kubectl get namespace default > /dev/null 2>&1 && break
    sleep 1
done
kubectl get namespace default > /dev/null || { tail -n 5 "$work/api.log"; fail "the API server does not start"; }
kube-controller-manager --kubeconfig="$KUBECONFIG" --leader-elect=false --secure-port=0 --controllers=statefulset-controller \
    > "$work/controllers.log" 2>&1 &

# --- the manifest ------------------------------------------------------------------------------------------------------
kubectl apply --dry-run=server --validate=strict -f matriarch.yaml || fail "the API server rejects the manifest"
kubectl apply --dry-run=server --validate=strict -f "$work/secured.yaml" > /dev/null || fail "the API server rejects the chart with TLS and logins"
ok "the API server accepts the manifest, and the chart with TLS and logins"

# --- from one server to three ------------------------------------------------------------------------------------------------
# pods: NAME READY REVISION of each.
pods() { kubectl get pods --no-headers -o custom-columns='N:.metadata.name,R:.status.conditions[?(@.type=="Ready")].status,V:.metadata.labels.controller-revision-hash'; }
# ready POD [False]
ready() {
    kubectl patch pod "$1" --subresource=status --type=merge \
        -p '{"status": {"phase": "Running", "conditions": [{"type": "Ready", "status": "'"${2:-True}"'"}]}}' > /dev/null
}
# within SECONDS COMMAND...: retries the command until it succeeds.
within() {
    local end=$((SECONDS + $1))
    shift
    until "$@"; do
        [ $SECONDS -lt $end ] || { pods; tail -n 5 "$work/controllers.log"; return 1; }
        sleep 0.5
    done
}
exists() { kubectl get pod "$1" > /dev/null 2>&1; }
status() { kubectl get statefulset zk -o "jsonpath=$*"; }
# Marks every pod as ready. Succeeds when the controller has updated all $1 pods to the latest revision.
is_settled() {
    local pod count current update generation observed
    for pod in $(pods | awk '$2 != "True" { print $1 }'); do ready "$pod" || true; done
    read -r generation observed count current update <<< "$(status '{.metadata.generation} {.status.observedGeneration}' \
        '{.status.readyReplicas} {.status.currentRevision} {.status.updateRevision}')"
    [ "$generation" = "$observed" ] && [ "$count" = "$1" ] && [ "$current" = "$update" ]
}
settle() { within 120 is_settled "$1"; }
upgrade() { helm upgrade zk matriarch --reuse-values --set "$1"; }
refused() { ! upgrade "$1" > "$work/refusal" 2>&1 && grep -q "$2" "$work/refusal"; }

helm install zk matriarch --set replicas=1,founders=1 > /dev/null || fail "helm install"
within 60 exists zk-0 || fail "no pod is created"
refused replicas=2 "ready and up to date" || fail "accepts a second server before the first is ready: $(cat "$work/refusal")"
settle 1 || fail "one server"
refused replicas=3 "one server at a time" || fail "accepts two servers at once: $(cat "$work/refusal")"
ok "two servers at once are refused, and one while another is not ready"
for count in 2 3; do
    upgrade "replicas=$count" > /dev/null || fail "helm upgrade to $count"
    settle "$count" || fail "$count servers"
done
refused replicas=1 "one server at a time" || fail "accepts removing two servers at once"
ok "from one server to three, one at a time: $(kubectl get configmap zk -o 'jsonpath={.data.zoo\.cfg}' | grep -c ^server) in the list"

# --- an update while a server is down ------------------------------------------------------------------------------------
has_ready() { [ "$(status '{.status.readyReplicas}')" = "$1" ]; }
ready zk-0 False
within 30 has_ready 2 || fail "the controller does not notice that zk-0 is down"
refused heapMegabytes=600 "restarting zk-2 would lose the quorum" || fail "accepts an update while zk-0 is down: $(cat "$work/refusal")"
upgrade replicas=3 > /dev/null || fail "rejects an upgrade that changes nothing"
upgrade heapMegabytes=600,allowQuorumLoss=true > /dev/null || fail "rejects an update with allowQuorumLoss"
revision() { kubectl get pod "$1" -o 'jsonpath={.metadata.labels.controller-revision-hash}' 2> /dev/null; }
is_updated() { [ "$(revision "$1")" = "$(status '{.status.updateRevision}')" ] && [ "$(revision "$1")" != "$(revision zk-1)" ]; }
within 30 is_updated zk-2 || fail "the update does not start"
# The update may be the repair for zk-0, so deleting that pod must apply it.
kubectl delete pod zk-0 --wait=false > /dev/null
within 20 is_updated zk-0 || fail "a pod that is deleted during an update comes back with the old template"
settle 3 || fail "the update does not finish"
# The last pod is the one that a bad update leaves broken.
ready zk-2 False
within 30 has_ready 2 || fail "the controller does not notice that zk-2 is down"
upgrade heapMegabytes=512,allowQuorumLoss=false > /dev/null || fail "rejects an update that replaces the broken pod first"
settle 3 || fail "the repair does not finish"
ok "an update that would lose the quorum is refused; one that replaces the broken pod first is accepted"
