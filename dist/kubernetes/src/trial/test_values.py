"""Checks what the chart renders, and which values it rejects."""

import json
import unittest

from api import WORK, call
from release import cluster, sh

EVERYTHING = {
    "imagePullSecrets": [{"name": "registry"}],
    "nodeSelector": {"pool": "quiet"},
    "tolerations": [{"key": "dedicated", "operator": "Exists"}],
    "priorityClassName": "system-cluster-critical",
    "topologySpreadConstraints": [{"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule"}],
    "jvmOptions": ["-Djute.maxbuffer=4194304", '-Dtext=a,"b":#c'],
    "extraEnv": [{"name": "TZ", "value": "UTC"}],
    "extraVolumes": [{"name": "scratch", "emptyDir": {}}],
    "extraVolumeMounts": [{"name": "scratch", "mountPath": "/scratch"}],
    "tls": {"secret": "tls", "only": True},
    "login": {"secret": "login"},
    "backup": {"enabled": True},
}


class ValuesTest(unittest.TestCase):
    def test_manifest_is_the_rendered_chart(self):
        sh('helm lint "$CHART"; "$CHART/../render.sh" | diff "$CHART/../matriarch.yaml" -')

    def test_every_value_reaches_both_kinds_of_pod(self):
        cluster()
        (WORK / "values.json").write_text(json.dumps(EVERYTHING))
        rendered = sh('helm template zk "$CHART" --values "$WORK/values.json"')
        self.assertNotIn("2181", rendered)
        self.assertIn("admin.snapshot.enabled=false", rendered)
        (WORK / "rendered.yaml").write_text(rendered)
        items = json.loads(sh('kubectl apply --dry-run=server --validate=strict -o json -f "$WORK/rendered.yaml"'))["items"]
        backup, servers = (item["spec"]["template"] for item in items if item["kind"] in ("Deployment", "StatefulSet"))
        self.assertEqual(servers["spec"]["topologySpreadConstraints"][0]["labelSelector"]["matchLabels"], servers["metadata"]["labels"])
        for pod in (backup["spec"], servers["spec"]):
            for name in ("imagePullSecrets", "nodeSelector", "tolerations", "priorityClassName"):
                self.assertEqual(pod[name], EVERYTHING[name])
            container = pod["containers"][0]
            variables = {variable["name"]: variable["value"] for variable in container["env"]}
            self.assertEqual(variables["TZ"], "UTC")
            self.assertEqual(variables["JVMFLAGS"].split()[-2:], EVERYTHING["jvmOptions"])
            self.assertIn(EVERYTHING["extraVolumes"][0], pod["volumes"])
            self.assertIn(EVERYTHING["extraVolumeMounts"][0], container["volumeMounts"])
        self.assertIsNone(call("GET", "/apis/apps/v1/namespaces/default/statefulsets/zk"))

    def test_config_keeps_the_protective_settings(self):
        command = 'helm template zk "$CHART" --show-only templates/config.yaml --set tls.secret=tls,tls.only=true,login.secret=login'
        lines = sh(f"{command} --set config=maxClientCnxns=9").split()
        for line in ("autopurge.purgeInterval=24", "db.autocreate=false", "sslQuorum=true", "enforce.auth.enabled=true"):
            self.assertIn(line, lines)
        self.assertNotIn("autopurge.purgeInterval=24", sh(f"{command} --set config=autopurge.purgeInterval=1"))

    def test_monitoring_objects(self):
        rendered = sh('helm template zk "$CHART" --set monitoring.podMonitor=true,monitoring.rules=true,monitoring.labels.release=ops')
        self.assertEqual(rendered.count("release: ops"), 2)
        self.assertEqual(rendered.count("alert: "), sh('cat "$CHART/alerts.yml"').count("- alert: "))

    def test_invalid_values_are_rejected(self):
        for values, hint in {
            "replicas=1": "founders",
            "replicas=three": "replicas",
            "tls.only=true": "tls.secret",
            "tls.secret=tls,tls.only=true,config=clientPort=2181": "plaintext",
            "tls.quorum=accept": "tls.secret",
            "tls.secret=tls,tls.only=true,config=sslQuorum=false": "sslQuorum",
            "tls.secret=tls,tls.only=true,config=portUnification: true": "portUnification",
            "login.secret=login,config=enforce.auth.enabled=false": "login.required",
            "config=ssl.keyStore.password=hunter2": "ssl.keyStore.passwordPath",
            "config= DigestAuthenticationProvider.superDigest super:hunter2": "-Dzookeeper.DigestAuthenticationProvider.superDigest=$(",
            "config=zookeeper.DigestAuthenticationProvider.superDigest=super:hunter2": " -Dzookeeper.DigestAuthenticationProvider.",
            "jvmOptions={-Dzookeeper.SASLAuthenticationProvider.superPassword=hunter2}": "valueFrom",
            "extraEnv[0].name=SERVER_JVMFLAGS,extraEnv[0].value=-Djavax.net.ssl.keyStorePassword=hunter2": "SERVER_JVMFLAGS",
            "heapMegabytes=1024": "1152Mi",
            "heapMegabytes=2g,resources.limits.memory=2G": "2176Mi",
            "jvmOptions={-Xmx2g}": "heapMegabytes",
            "jvmOptions={-Da=b c}": "jvmOptions",
            "extraEnv[0].name=JVMFLAGS": "jvmOptions",
            "storage.size=8GB": "size",
        }.items():
            with self.subTest(values):
                message = sh(f"helm template zk \"$CHART\" --set '{values}'", fails=True)
                self.assertIn(hint, message)
                self.assertNotIn("hunter2", message)

    def test_unusual_values_are_accepted(self):
        for values in (
            "heapMegabytes=1400,resources.limits.memory=1.5Gi",
            "heapMegabytes=1g,resources.limits.memory=2000000000",
            "heapMegabytes=4096,resources.limits=null",
            "resources=null,config=null",
            "config=ssl.keyStore.passwordPath=/keys/password\nssl.trustStore.password= \n# ssl.keyStore.password=example\ntickTime=1000",
            "jvmOptions={-Dzookeeper.DigestAuthenticationProvider.superDigest=$(SUPER),-Dcom.sun.management.jmxremote.password.file=/a}",
            "extraEnv[0].name=SUPER,extraEnv[0].valueFrom.secretKeyRef.name=a,extraEnv[0].valueFrom.secretKeyRef.key=b",
            "global.region=north,enabled=true",
        ):
            with self.subTest(values):
                sh(f"helm template zk \"$CHART\" --set '{values}'")

    def test_unknown_value_causes_a_warning(self):
        cluster()
        self.assertNotIn("WARNING", sh('helm install zk "$CHART" --dry-run=client'))
        self.assertIn('"replicaCount" has no effect', sh('helm install zk "$CHART" --dry-run=client --set replicaCount=5'))
