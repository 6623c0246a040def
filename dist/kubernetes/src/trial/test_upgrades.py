"""Upgrades from every earlier chart keep the backup's volume. The API server itself checks all immutable fields. No server runs."""

import json
import os
import shutil
import subprocess
import unittest

from api import NAMESPACE, WORK, call, wait_for
from release import CHART, REPOSITORY, cluster, sh, upgrade
from test_values import EVERYTHING

EARLIER = ("5d536485", "270a3c15", "065a23c2")
VALUES = "--set backup.enabled=true,image=matriarch:missing"
CLAIM = "backup-zk-backup-0"


def charts():
    cluster()
    for commit in EARLIER:
        sh(f"git -C {REPOSITORY} archive --prefix={commit}/ {commit}:dist/kubernetes/matriarch | tar -x -C {WORK}")
    return [WORK / commit for commit in EARLIER] + [CHART]


def volume():
    claim = call("GET", f"{NAMESPACE}/persistentvolumeclaims/{CLAIM}")
    return claim and "deletionTimestamp" not in claim["metadata"] and claim["status"]["phase"] == "Bound" and claim["spec"]["volumeName"]


def run_jobs():
    """The model has no Job controller, so this runs each Job's command with the token of its service account."""
    account = WORK / "account"
    account.mkdir(exist_ok=True)
    shutil.copy(next(WORK.glob("*/apiserver.crt")), account / "ca.crt")
    for job in json.loads(sh("kubectl get jobs -o json"))["items"]:
        pod = job["spec"]["template"]["spec"]
        (account / "token").write_text(sh(f"kubectl create token {pod['serviceAccountName']}"))
        (container,) = pod["containers"]
        command = [word.replace("/var/run/secrets/kubernetes.io/serviceaccount", str(account)) for word in container["command"]]
        variables = {variable["name"]: variable["value"] for variable in container["env"]}
        variables |= {"KUBERNETES_SERVICE_HOST": "127.0.0.1", "KUBERNETES_SERVICE_PORT": "6443"}
        result = subprocess.run(command, env=os.environ | variables, capture_output=True, text=True, timeout=90)
        assert result.returncode == 0, result.stdout + result.stderr
    sh("kubectl delete jobs --all")


def remove_all():
    sh(f"helm uninstall zk --ignore-not-found; helm template zk {CHART} | kubectl delete --ignore-not-found -f -")
    sh("kubectl delete statefulset,deployment,job --all")
    wait_for("the pods to stop", lambda: not call("GET", f"{NAMESPACE}/pods")["items"])
    sh("kubectl delete pvc --all")


class EarlierChartsTest(unittest.TestCase):
    def assert_kept(self, before):
        self.assertEqual(volume(), before)
        self.assertEqual(sh("kubectl get deployment zk-backup -o 'jsonpath={..claimName}'"), CLAIM)

    def test_apply_without_lookup(self):
        sizes = {"storage": {"class": "local", "size": "9Gi"}, "backup": {"class": "local", "size": "33Gi"}}
        (WORK / "upgrade.json").write_text(json.dumps(EVERYTHING | sizes | {"tls": {"secret": "tls"}}))
        for chart in charts():
            for apply in ("| kubectl apply", f"--values {WORK}/upgrade.json | kubectl apply --server-side"):
                with self.subTest(chart=chart, apply=apply):
                    sh(f"helm template zk {chart} {VALUES} {apply} -f -")
                    run_jobs()
                    before = wait_for("the backup's volume", volume)
                    sh(f"helm template zk {CHART} {VALUES} {apply} -f -; kubectl delete statefulset zk-backup --ignore-not-found")
                    run_jobs()
                    self.assert_kept(before)
                remove_all()

    def test_kubectl_never_deletes_the_volume(self):
        prune = "kubectl apply --prune --selector app.kubernetes.io/instance=zk -f -"
        for chart in charts()[-2:]:
            with self.subTest(chart=chart):
                sh(f"helm template zk {chart} {VALUES} | {prune}")
                run_jobs()
                before = wait_for("the backup's volume", volume)
                sh(f"helm template zk {CHART} {VALUES},backup.size=40Gi | kubectl apply -f -")
                run_jobs()
                self.assertIn("40Gi", sh(f"kubectl get pvc {CLAIM} -o 'jsonpath={{.spec.resources}}'"))
                sh(f"helm template zk {CHART} {VALUES},backup.enabled=false | {prune}")
                self.assertEqual(volume(), before)
                sh(f"helm template zk {CHART} {VALUES} | {prune}")
                self.assert_kept(before)
                sh(f"helm template zk {CHART} {VALUES} | kubectl delete -f -")
                self.assertEqual(volume(), before)
            remove_all()

    def test_helm_never_deletes_the_volume(self):
        for chart in charts():
            with self.subTest(chart=chart):
                sh(f"helm install zk {chart} {VALUES}")
                before = wait_for("the backup's volume", volume)
                upgrade("allowQuorumLoss=true")
                sh("helm rollback zk")
                upgrade("allowQuorumLoss=true,backup.enabled=false")
                upgrade("backup.enabled=true")
                sh(f"helm uninstall zk; helm install zk {CHART} {VALUES},allowQuorumLoss=true")
                sh("\n".join(line for line in upgrade("backup.size=40Gi").splitlines() if "kubectl patch" in line))
                self.assertIn("40Gi", sh(f"kubectl get pvc {CLAIM} -o 'jsonpath={{.spec.resources}}'"))
                self.assert_kept(before)
            remove_all()
