"""The base of the tests that install the chart as the release "zk" and change it while a client writes."""

import functools
import os
import re
import subprocess
import unittest
from pathlib import Path

from api import NAMESPACE, WORK, call, start_control_plane, wait_for
from nodes import NAMES, Nodes
from writer import Writer

REPOSITORY = Path(__file__).parents[4]
CHART = os.environ["CHART"]
SERVERS = "--selector app.kubernetes.io/name=matriarch"


@functools.cache
def cluster():
    start_control_plane()
    return Nodes()


def sh(script, fails=False):
    """Runs a script, checks whether it failed, and returns its output."""
    command = ["bash", "-eo", "pipefail", "-c", script]
    result = subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=600)
    assert (result.returncode != 0) == fails, f"exit code {result.returncode} from {script}\n{result.stdout}"
    return result.stdout


def upgrade(values, fails=False):
    return sh(f"helm upgrade zk $CHART --reuse-values --set '{values}'", fails)


def is_settled(name):
    kind = "deployments" if name == "zk-backup" else "statefulsets"
    found = call("GET", f"/apis/apps/v1/namespaces/default/{kind}/{name}")
    status = found["status"]
    counts = {status.get(field) for field in ("replicas", "readyReplicas", "updatedReplicas")}
    is_current = status.get("observedGeneration") == found["metadata"]["generation"]
    is_deleting = any("deletionTimestamp" in pod["metadata"] for pod in call("GET", f"{NAMESPACE}/pods")["items"])
    is_complete = counts == {found["spec"]["replicas"]} and status.get("currentRevision") == status.get("updateRevision")
    return is_current and is_complete and not is_deleting


def settle(name="zk"):
    wait_for(f"all pods of {name} to be ready and up to date", lambda: is_settled(name))


def runbook(heading):
    """Returns the shell blocks of a section in docs/guide/kubernetes-runbooks.md."""
    section = (REPOSITORY / "docs/guide/kubernetes-runbooks.md").read_text().split(f"# {heading}\n")[1].split("\n##")[0]
    return re.findall(r"```sh\n(.*?)```", section, re.DOTALL)


class ReleaseTest(unittest.TestCase):
    """Fails if an acknowledged write is lost, or if writes do not continue while a deleted pod is absent."""

    def setUp(self):
        self.nodes = cluster()
        self.writer = None
        self.outages = []
        self.expects_outage = False
        self.log_starts = {log.stem: log.stat().st_size for log in (WORK / "logs").iterdir()}
        self.addCleanup(self.uninstall)

    def install(self, values="", chart=CHART):
        sh(f"helm install zk {chart} --set 'image=matriarch:1,heapMegabytes=128' --set '{values}'")
        settle()
        self.writer = Writer(lambda: self.nodes.addresses("zk"))
        self.writer.await_writes()
        self.nodes.after_exit = self.check_writes_without

    def check_writes_without(self, pod):
        try:
            if not self.expects_outage:
                self.writer.await_writes()
        except AssertionError:
            self.outages.append(pod.name)

    def tearDown(self):
        if self.writer:
            self.assertEqual(self.outages, [], "writes stopped while these pods were replaced")
            self.writer.await_writes()
            self.assertEqual(self.writer.missing(), [])
            print(f"{len(self.writer.acknowledged)} writes, longest pause {self.writer.longest_pause_seconds:.2f} s", end=" ", flush=True)

    def uninstall(self):
        self.expects_outage = True
        if self.writer:
            self.writer.stop()
        sh(f"helm uninstall zk --ignore-not-found; kubectl uncordon {' '.join(NAMES)}")
        wait_for("the pods to stop", lambda: not call("GET", f"{NAMESPACE}/pods")["items"], 60)
        sh("kubectl delete pvc,secret --all")

    def log(self, pod):
        file = WORK / "logs" / f"{pod}.log"
        return file.read_bytes()[self.log_starts.get(pod, 0) :].decode() if file.exists() else ""

    def await_log(self, pod, text):
        wait_for(f"'{text}' in the log of {pod}", lambda: text in self.log(pod))

    def identities(self):
        return {pod["metadata"]["name"]: pod["metadata"]["uid"] for pod in call("GET", f"{NAMESPACE}/pods")["items"]}

    def backup_pods(self):
        return {name for name in self.identities() if name.startswith("zk-backup-")}

    def make_leader(self, ordinal):
        script = f"echo lead {ordinal + 1} | nc -w 5 127.0.0.1 2181"
        for pod in self.identities().keys() - self.backup_pods():
            sh(f"kubectl exec {pod} -- sh -c '{script}'")
        wait_for("the transfer", lambda: "Mode: leader" in sh(f"kubectl exec zk-{ordinal} -- sh -c 'echo srvr | nc -w 5 127.0.0.1 2181'"))

    def keep_down(self, pod):
        """Deletes a pod, which cannot be scheduled again until the nodes are uncordoned."""
        sh(f"kubectl cordon {' '.join(NAMES)}")
        self.delete(pod)

    def delete(self, pods, options=""):
        """Waits by UID, because kubectl can mistake a pod's replacement for the pod."""
        old = {self.identities()[pod] for pod in pods.split()}
        sh(f"kubectl delete pod {pods} --wait=false {options}")
        wait_for(f"{pods} to be gone", lambda: not old & set(self.identities().values()))

    def uncordon(self):
        sh(f"kubectl uncordon {' '.join(NAMES)}")
