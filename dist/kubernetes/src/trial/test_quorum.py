"""Upgrades, rollbacks, drains and deletions keep the quorum, and a failed upgrade can be undone."""

import signal

from api import NAMESPACE, WORK, call, wait_for
from release import SERVERS, ReleaseTest, settle, sh, upgrade


def is_outdated(ordinal):
    """Whether may-stop has marked the volume."""
    claim = call("GET", f"{NAMESPACE}/persistentvolumeclaims/data-zk-{ordinal}")
    return (WORK / "volumes" / claim["metadata"]["uid"] / "joining").exists()


class QuorumTest(ReleaseTest):
    def test_update_and_rollback(self):
        self.install()
        self.assertNotIn("zoo.cfg:", self.log("zk-0"), "a warning about the configuration")
        self.assertNotIn("whitelist", sh("kubectl exec zk-0 -- matriarch ensemble status --servers localhost:2181"))
        upgrade("image=matriarch:2")
        settle()
        sh("helm rollback zk")
        settle()

    def test_upgrade_from_the_released_chart(self):
        self.install("image=matriarch:released,backup.enabled=true", chart=WORK / "released/dist/kubernetes/matriarch")
        sh("kubectl rollout status statefulset/zk-backup --timeout=3m; kubectl exec zk-backup-0 -- touch /backup/kept")
        upgrade("image=matriarch:1")
        settle()
        settle("zk-backup")
        sh("kubectl exec deploy/zk-backup -- ls /backup/kept")

    def test_scale_from_three_to_five_and_back(self):
        self.install()
        self.assertIn("one server at a time", upgrade("replicas=5", fails=True))
        for replicas in (4, 5, 4):
            upgrade(f"replicas={replicas}")
            settle()
        self.make_leader(3)
        upgrade("replicas=3")
        settle()
        self.assertTrue(is_outdated(3))
        self.assertFalse(is_outdated(2))
        upgrade("replicas=4")
        settle()
        self.assertFalse(is_outdated(3))

    def test_scale_from_one_to_three_and_back(self):
        self.install("replicas=1,founders=1")
        self.expects_outage = True
        for replicas in (2, 3, 2, 1):
            upgrade(f"replicas={replicas}")
            settle()
        self.assertTrue(is_outdated(2))

    def test_rollback_that_removes_two_servers(self):
        self.install()
        for replicas in (4, 5):
            upgrade(f"replicas={replicas}")
            settle()
        self.make_leader(4)
        sh("helm rollback zk 1")
        settle()
        self.assertTrue(is_outdated(3) or is_outdated(4))

    def test_delete_all_pods_at_once(self):
        self.install()
        before = set(self.identities().values())
        sh(f"kubectl delete pod {SERVERS} --wait=false")
        settle()
        self.assertFalse(before & set(self.identities().values()))

    def test_drain_two_nodes_at_once(self):
        self.install()
        first, second = (self.nodes.pod(name).spec["nodeName"] for name in ("zk-0", "zk-1"))
        drain = "kubectl drain --delete-emptydir-data --timeout=180s"
        sh(f"{drain} {first} & {drain} {second}; wait $!")
        settle()

    def test_waiting_pod_stops_on_request(self):
        self.install()
        self.keep_down("zk-0")
        self.assertIn("allowQuorumLoss", upgrade("image=matriarch:2", fails=True))
        sh("kubectl delete pod zk-1 --wait=false")
        self.await_log("zk-1", "the quorum needs it")
        self.writer.await_writes()
        self.expects_outage = True
        sh("kubectl exec zk-1 -c server -- may-stop --now")
        wait_for("zk-1 to stop", lambda: self.nodes.pod("zk-1").phase == "Succeeded", 60)
        self.uncordon()
        settle()

    def test_invalid_config_reaches_one_pod(self):
        self.install()
        upgrade("config=tickTime=soon")
        wait_for("zk-2 to fail twice", lambda: self.nodes.pod("zk-2").restarts >= 2)
        self.nodes.pod("zk-0").signal(signal.SIGKILL)
        wait_for("zk-0 to restart", lambda: self.nodes.pod("zk-0").restarts == 1)
        self.writer.await_writes()
        wait_for("zk-0 to be ready", lambda: self.nodes.pod("zk-0").is_ready)
        sh("helm rollback zk")
        settle()

    def test_undo_a_scale_up_without_room(self):
        self.install()
        before = self.identities()
        sh("kubectl cordon --selector kubernetes.io/hostname")
        upgrade("replicas=4")
        wait_for("the new pod", lambda: "zk-3" in self.identities())
        self.assertIn("one server at a time", upgrade("replicas=5", fails=True))
        upgrade("replicas=3")
        settle()
        self.assertEqual(self.identities(), before)

    def test_undo_a_scale_down_with_a_bad_image(self):
        self.install("replicas=4")
        upgrade("replicas=3,image=matriarch:missing")
        self.await_log("zk-2", "cannot pull")
        self.await_log("zk-3", "the quorum needs it")
        advice = upgrade("replicas=4,image=matriarch:1")
        sh(next(line for line in advice.splitlines() if "kubectl delete" in line))
        settle()

    def test_repair_a_bad_image_with_a_backup(self):
        self.install("backup.enabled=true")
        settle("zk-backup")
        upgrade("image=matriarch:missing")
        wait_for("the broken backup", lambda: any("cannot pull" in self.log(pod) for pod in self.backup_pods()))
        self.await_log("zk-2", "cannot pull")
        upgrade("image=matriarch:1")
        settle()
        settle("zk-backup")
