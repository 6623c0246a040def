"""A Kubernetes control plane on loopback, and a client for it."""

import http.client
import json
import os
import ssl
import subprocess
import threading
import time
from pathlib import Path

WORK = Path(os.environ["WORK"])
GATEWAY = "10.99.0.1"
NAMESPACE = "/api/v1/namespaces/default"


def wait_for(description, condition, seconds=180):
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise AssertionError(f"timed out waiting for {description}")
        time.sleep(0.2)
    return result


def in_background(function, *arguments):
    threading.Thread(target=function, args=arguments, daemon=True).start()


def send(method, path, body=None):
    connection = http.client.HTTPSConnection("127.0.0.1", 6443, context=ssl._create_unverified_context())
    kind = "merge-patch+json" if method == "PATCH" else "json"
    headers = {"Authorization": "Bearer token", "Content-Type": f"application/{kind}"}
    connection.request(method, path, body and json.dumps(body), headers)
    return connection.getresponse()


def call(method, path, body=None):
    """Returns the response, or None for an error status."""
    with send(method, path, body) as response:
        return json.load(response) if response.status < 300 else None


def watch(path, listener):
    """Starts at whatever version the API server has cached. A watch from the latest one fails while that cache is behind."""

    def read():
        for line in send("GET", f"{path}?watch=true&resourceVersion=0&timeoutSeconds=7200"):
            event = json.loads(line)
            assert event["type"] != "ERROR", event
            listener(event["object"], event["type"] == "DELETED")

    in_background(read)


def is_up():
    try:
        return call("GET", NAMESPACE)
    except OSError:
        return False


def start_control_plane():
    """The processes end with the PID namespace of try.sh."""

    def start(command):
        words = command.split()
        with open(WORK / "logs" / f"{words[0]}.log", "w") as log:
            subprocess.Popen(words, cwd=WORK, stdout=log, stderr=log)

    (WORK / "tokens").write_text("token,admin,admin,system:masters\n")
    subprocess.run(["openssl", "genrsa", "-out", WORK / "accounts.key"], check=True, capture_output=True)
    settings = {
        "apiVersion": "v1",
        "kind": "Config",
        "current-context": "trial",
        "contexts": [{"name": "trial", "context": {"cluster": "trial", "user": "admin"}}],
        "clusters": [{"name": "trial", "cluster": {"server": "https://127.0.0.1:6443", "insecure-skip-tls-verify": True}}],
        "users": [{"name": "admin", "user": {"token": "token"}}],
    }
    (WORK / "kubeconfig").touch(0o600)
    (WORK / "kubeconfig").write_text(json.dumps(settings))
    start("etcd --unsafe-no-fsync")
    start(f"""kube-apiserver --etcd-servers=http://127.0.0.1:2379 --bind-address=127.0.0.1 --advertise-address={GATEWAY}
        --cert-dir=certificates --token-auth-file=tokens --authorization-mode=RBAC --endpoint-reconciler-type=none
        --service-cluster-ip-range=10.98.0.0/24 --disable-admission-plugins=ServiceAccount,TaintNodesByCondition
        --service-account-issuer=trial --service-account-key-file=accounts.key --service-account-signing-key-file=accounts.key""")
    wait_for("the API server", is_up)
    common = "--kubeconfig=kubeconfig --leader-elect=false --secure-port=0"
    controllers = "statefulset disruption endpointslice garbage-collector persistentvolume-binder persistentvolumeclaim-protection"
    controllers += " deployment replicaset"
    selected = ",".join(f"{name}-controller" for name in controllers.split())
    start(f"kube-controller-manager {common} --pvclaimbinder-sync-period=1s --controllers={selected}")
    # The scheduler can miss that a pod's claim was bound. By default, it then retries only after five minutes.
    start(f"kube-scheduler {common} --pod-max-in-unschedulable-pods-duration=5s")
