"""Stands in for everything outside the control plane: the nodes, a volume provisioner, and DNS as a hosts file that all pods share."""

from api import NAMESPACE, WORK, call, in_background, watch
from pod import Pod

NAMES = [f"node{number}" for number in range(5)]
HOSTS_BYTES = 8192


class Nodes:
    def __init__(self):
        self.pods = {}
        self.after_exit = lambda pod: None
        self.slices = {}
        (WORK / "hosts").touch()
        self.write_hosts()
        for name in NAMES:
            room = {"cpu": "4", "memory": "16Gi", "pods": "10"}
            status = {"allocatable": room, "capacity": room, "conditions": [{"type": "Ready", "status": "True"}]}
            call("POST", "/api/v1/nodes", {"metadata": {"name": name, "labels": {"kubernetes.io/hostname": name}}, "status": status})
        metadata = {"name": "local", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}
        storage = {"metadata": metadata, "provisioner": "trial", "allowVolumeExpansion": True}
        call("POST", "/apis/storage.k8s.io/v1/storageclasses", storage)
        watch(f"{NAMESPACE}/pods", self.on_pod)
        watch(f"{NAMESPACE}/persistentvolumeclaims", self.on_claim)
        watch("/apis/discovery.k8s.io/v1/namespaces/default/endpointslices", self.on_slice)

    def pod(self, name):
        """Returns the newest pod with this name that was scheduled."""
        return [pod for pod in list(self.pods.values()) if pod.name == name][-1]

    def on_pod(self, pod, is_gone):
        metadata = pod["metadata"]
        if "nodeName" not in pod["spec"]:
            return
        if metadata["uid"] not in self.pods:
            self.pods[metadata["uid"]] = Pod(pod, lambda ended: self.after_exit(ended))
            in_background(self.pods[metadata["uid"]].run)
        if is_gone or "deletionTimestamp" in metadata:
            self.pods[metadata["uid"]].delete(metadata.get("deletionGracePeriodSeconds", 0))

    def on_claim(self, claim, is_gone):
        metadata, wanted = claim["metadata"], claim["spec"]
        if not is_gone and "volumeName" not in wanted:
            volume = {key: wanted[key] for key in ("accessModes", "storageClassName")}
            volume |= {"capacity": wanted["resources"]["requests"], "hostPath": {"path": "/unused"}}
            volume["claimRef"] = {key: metadata[key] for key in ("name", "namespace", "uid")}
            call("POST", "/api/v1/persistentvolumes", {"metadata": {"name": metadata["uid"]}, "spec": volume})

    def on_slice(self, item, is_gone):
        service = item["metadata"]["labels"]["kubernetes.io/service-name"]
        endpoints = [] if is_gone else item["endpoints"] or []
        ready = [endpoint for endpoint in endpoints if endpoint["conditions"].get("ready")]
        # Without a ready endpoint, kube-proxy uses those of deleted pods that still pass their probe.
        ready = ready or [endpoint for endpoint in endpoints if endpoint["conditions"].get("serving")]
        self.slices[item["metadata"]["uid"]] = [(service, endpoint.get("hostname"), endpoint["addresses"][0]) for endpoint in ready]
        self.write_hosts()

    def endpoints(self):
        return [endpoint for endpoints in list(self.slices.values()) for endpoint in endpoints]

    def addresses(self, service):
        return [address for name, _, address in self.endpoints() if name == service]

    def write_hosts(self):
        """One write of a fixed length replaces the content, because the pods have mounted the file itself."""
        lines = ["127.0.0.1 localhost"]
        for service, host, address in self.endpoints():
            lines.append(f"{address} {host}.{service}.default.svc {host}" if host else f"{address} {service}")
        with open(WORK / "hosts", "r+b", buffering=0) as file:
            file.write("\n".join(lines).ljust(HOSTS_BYTES, "\n").encode())
