"""Runs the commands of docs/guide/kubernetes-runbooks.md as they are written.

Their deletions use --wait=false, because kubectl 1.34 can keep waiting for a pod that has already been replaced.
"""

from api import NAMESPACE, WORK, call, wait_for
from release import ReleaseTest, runbook, settle, sh, upgrade


class RunbookTest(ReleaseTest):
    def follow(self, heading):
        steps = runbook(heading)
        self.assertTrue(steps)
        for step in steps:
            sh(step)

    def test_enlarge_the_volumes(self):
        self.install()
        before = self.identities()
        self.assertIn("--cascade=orphan", upgrade("storage.size=16Gi", fails=True))
        self.follow("Enlarging the volumes")
        settle()
        claims = call("GET", f"{NAMESPACE}/persistentvolumeclaims")["items"]
        self.assertEqual([claim["spec"]["resources"]["requests"]["storage"] for claim in claims], ["16Gi"] * 3)
        self.assertEqual(self.identities(), before)

    def test_lost_disk(self):
        self.install()
        self.follow("Lost disk")
        settle()

    def test_lost_quorum(self):
        self.install("backup.enabled=true")
        # The survivor is sure to have every acknowledged write only if it led.
        self.make_leader(0)
        self.expects_outage = True
        self.keep_down("zk-1")
        self.delete("zk-2", "--now")
        self.follow_after_loss("Lost quorum")

    def test_all_disks_lost(self):
        self.install("backup.enabled=true")
        settle("zk-backup")
        self.writer.stop()
        last = self.writer.acknowledged[-1].decode()
        logs = "kubectl exec deploy/zk-backup -- sh -c 'cat /backup/data/*/log.* | tr -cd [:print:]'"
        wait_for("the last write in the backup", lambda: last in sh(logs))
        self.expects_outage = True
        sh("kubectl delete pvc data-zk-0 data-zk-1 data-zk-2 --wait=false")
        self.delete("zk-0 zk-1 zk-2", "--now")
        wait_for("the backup to refuse the empty ensemble", lambda: self.nodes.pod(*self.backup_pods()).restarts)
        self.follow_after_loss("All disks lost")

    def follow_after_loss(self, heading):
        """Also tries the last step too early, and the copy too late."""
        first, *others, copy, start = runbook(heading)
        sh(first)
        self.uncordon()
        for step in others:
            sh(step)
        sh(start, fails=True)
        sh(copy)
        sh(start)
        settle()
        settle("zk-backup")
        self.assertIn("not empty", sh(copy, fails=True))

    def test_tls_and_sasl(self):
        secrets = WORK / "secrets"
        secrets.mkdir(exist_ok=True)
        module = "org.apache.zookeeper.server.auth.DigestLoginModule required"
        logins = f'Server {{ {module} user_app="secret"; }}; Client {{ {module} username="app" password="secret"; }};'
        (secrets / "jaas.conf").write_text(logins)
        client = "client.secure=true fips-mode=false ssl.trustStore.location=/tls/ca.crt ssl.trustStore.type=PEM"
        client += " ssl.keyStore.location=/tls/tls-combined.pem"
        (secrets / "client").write_text("".join(f"zookeeper.{line}\n" for line in client.split()))
        sh("""cd "$WORK/secrets"
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=zk -addext 'subjectAltName=DNS:zk,DNS:*.zk-servers.default.svc' \\
                -keyout key -out ca.crt
            cat key ca.crt > tls-combined.pem
            kubectl create secret generic zk-tls --from-file=tls-combined.pem,ca.crt
            kubectl create secret generic zk-login --from-file=jaas.conf,client""")
        self.install("tls.secret=zk-tls,login.secret=zk-login,login.required=false,backup.enabled=true")
        self.assertIn("tls.quorum=accept", upgrade("tls.only=true", fails=True))
        self.assertIn("login.required=true", sh('helm upgrade zk "$CHART" --set tls.secret=zk-tls,login.secret=zk-login', fails=True))
        sh(runbook("Enabling TLS between servers")[0])
        settle()
        self.writer.await_writes()
        self.writer.stop()
        upgrade("tls.only=true,login.required=true")
        settle()
        settle("zk-backup")
        identities = sh("kubectl exec zk-0 -- matriarch shell --servers zk:2281 --client-configuration /login/client whoami")
        self.assertIn("sasl: app", identities)
        self.assertIn("x509: CN=zk", identities)
        sh("kubectl exec zk-0 -- nc -z 127.0.0.1 2181", fails=True)
        upgrade("tls.only=false,login.required=false")
        settle()
