"""A model of how the kubelet runs one pod. It has no cgroups, seccomp or network policies.

The image is this machine's /usr, with the tarball and the scripts of dist/container. A tag is a directory of WORK/images; a tag without
one cannot be pulled.
"""

import base64
import http.client
import itertools
import json
import os
import re
import shlex
import signal
import subprocess
import threading
import time
from pathlib import Path

from api import GATEWAY, NAMESPACE, WORK, call, in_background

DOCKERFILE = (Path(__file__).parents[3] / "container/Dockerfile").read_text().replace("\\\n", "")
IMAGE = dict(re.findall(r"^(ENV|CMD|ENTRYPOINT) (.*)", DOCKERFILE, re.MULTILINE))
CONFIG_MAP_DELAY_SECONDS = 10
addresses = (f"10.99.{1 + number // 250}.{1 + number % 250}" for number in itertools.count())


class Pod:
    def __init__(self, pod, after_exit):
        """after_exit runs when the container of a deleted pod has ended, and before the pod can be replaced."""
        self.metadata, self.spec, self.after_exit = pod["metadata"], pod["spec"], after_exit
        self.name, self.ip = self.metadata["name"], next(addresses)
        self.path = f"{NAMESPACE}/pods/{self.name}"
        self.directory = WORK / "pods" / self.metadata["uid"]
        self.log = WORK / "logs" / f"{self.name}.log"
        self.deleted = threading.Event()
        self.grace_seconds = self.restarts = self.pid = 0
        self.phase, self.is_ready = "Pending", False

    def delete(self, grace_seconds):
        """Only the first deletion counts: a later one with a shorter grace period does not interrupt a hook."""
        if not self.deleted.is_set():
            self.grace_seconds = grace_seconds
            self.deleted.set()

    def run(self):
        self.connect()
        self.report()
        for container in self.spec.get("initContainers", []):
            self.keep_running(container, until_success=True)
        self.keep_running(self.spec["containers"][0], until_success=False)
        self.sandbox.kill()
        self.sandbox.wait()
        self.phase, self.is_ready = "Succeeded", False
        self.after_exit(self)
        self.report()
        call("DELETE", self.path, {"gracePeriodSeconds": 0, "preconditions": {"uid": self.metadata["uid"]}})

    def note(self, text):
        with open(self.log, "a") as log:
            print(f"{time.strftime('%T')} kubelet: {text}", file=log)

    def report(self):
        status = {"phase": self.phase, "podIP": self.ip, "podIPs": [{"ip": self.ip}], "hostIP": GATEWAY}
        status["conditions"] = [{"type": "Ready", "status": str(self.is_ready)}]
        call("PATCH", f"{self.path}/status", {"metadata": {"uid": self.metadata["uid"]}, "status": status})

    def connect(self):
        self.directory.mkdir(parents=True)
        script = f"hostname {self.name} && echo && exec sleep 7200"
        self.sandbox = subprocess.Popen(["unshare", "--net", "--uts", "sh", "-c", script], stdout=subprocess.PIPE)
        with self.sandbox.stdout as output:
            output.readline()
        pid = self.sandbox.pid
        subprocess.run(f"ip link add p{pid} up master switch type veth peer eth0 netns {pid}".split(), check=True)
        inside = f"link set lo up\naddress add {self.ip}/16 dev eth0\nlink set eth0 up\n"
        subprocess.run(f"nsenter -t {pid} -n ip -batch -".split(), input=inside, text=True, check=True)

    def files_of(self, volume):
        if "configMap" in volume:
            found = call("GET", f"{NAMESPACE}/configmaps/{volume['configMap']['name']}") or {"data": {}}
            return {name: text.encode() for name, text in found["data"].items()}
        if "secret" in volume:
            found = call("GET", f"{NAMESPACE}/secrets/{volume['secret']['secretName']}") or {"data": {}}
            return {name: base64.b64decode(text) for name, text in found["data"].items()}
        items = volume.get("downwardAPI", {}).get("items", [])
        return {item["path"]: self.metadata["annotations"][item["fieldRef"]["fieldPath"].split("'")[1]].encode() for item in items}

    def update_volumes(self):
        for volume in self.spec["volumes"]:
            directory = self.directory / volume["name"]
            if "persistentVolumeClaim" in volume and not directory.exists():
                claim = call("GET", f"{NAMESPACE}/persistentvolumeclaims/{volume['persistentVolumeClaim']['claimName']}")
                directory.symlink_to(WORK / "volumes" / claim["metadata"]["uid"])
            directory.resolve().mkdir(parents=True, exist_ok=True)
            os.chown(directory, 1000, 1000)
            for name, content in self.files_of(volume).items():
                (directory / "..next").write_bytes(content)
                (directory / "..next").replace(directory / name)

    def start(self, container, image):
        self.update_volumes()
        programs = f"/opt/container:{os.environ['JDK']}/bin:/usr/bin:/usr/sbin"
        variables = IMAGE["ENV"].replace("$PATH", programs).split() + [f"HOSTNAME={self.name}", "HOME=/"]
        variables += [f"{variable['name']}={variable['value']}" for variable in container.get("env", [])]
        user = ["setpriv", "--reuid=1000", "--regid=1000", "--clear-groups", "--no-new-privs", "env", "-i", *variables]
        sandbox = f"""nsenter -t {self.sandbox.pid} -n -u bwrap --unshare-pid --as-pid-1 --proc /proc --dev /dev --ro-bind /usr /usr
            --symlink usr/bin /bin --symlink usr/lib /lib --symlink usr/lib64 /lib64 --ro-bind /etc /etc --dir /opt
            --symlink opt/container/docker-entrypoint.sh /docker-entrypoint.sh""".split()
        for source, target in ((WORK / "hosts", "/etc/hosts"), (WORK / "matriarch", "/opt/matriarch"), (image, "/opt/container")):
            sandbox += ["--ro-bind", source, target]
        sandbox += ["--ro-bind", os.environ["JDK"], os.environ["JDK"]]
        writable = {volume["name"] for volume in self.spec["volumes"] if {"emptyDir", "persistentVolumeClaim"} & volume.keys()}
        for mount in container["volumeMounts"]:
            sandbox += ["--bind" if mount["name"] in writable else "--ro-bind", self.directory / mount["name"], mount["mountPath"]]
        default_arguments = [] if "command" in container else json.loads(IMAGE["CMD"])
        command = container.get("command", json.loads(IMAGE["ENTRYPOINT"])) + container.get("args", default_arguments)

        self.note(f"starts {container['name']} at {self.ip}")
        os.chown(self.log, 1000, 1000)
        reader, writer = os.pipe()
        with open(self.log, "a") as log, open(reader) as information:
            sandbox += ["--remount-ro", "/", "--chdir", "/", "--info-fd", str(writer)]
            process = subprocess.Popen(sandbox + user + command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, pass_fds=[writer])
            os.close(writer)
            self.pid = json.load(information)["child-pid"]
        self.enter = ["nsenter", "-t", str(self.pid), "-n", "-u", "-p", "-m", *user]
        (WORK / "exec" / self.name).write_text(f'exec {shlex.join(self.enter)} "$@"\n')
        return process

    def keep_running(self, container, until_success):
        image = WORK / "images" / container["image"].rpartition(":")[2]
        if not image.exists():
            self.note("cannot pull the image")
            self.deleted.wait()
        while not self.deleted.is_set():
            process = self.start(container, image)
            if not until_success:
                self.phase = "Running"
                self.report()
                in_background(self.probe, container, process)
            updated = time.monotonic()
            while process.poll() is None and not self.deleted.wait(0.1):
                # The volumes of a deleted pod are no longer updated.
                if time.monotonic() - updated > CONFIG_MAP_DELAY_SECONDS:
                    self.update_volumes()
                    updated = time.monotonic()
            if process.poll() is None:
                self.stop(container, process)
            self.note(f"{container['name']} exits with {process.returncode}")
            if self.deleted.is_set() or until_success and process.returncode == 0:
                return
            self.is_ready = False
            self.report()
            self.deleted.wait(10 if self.restarts else 0)
            self.restarts += 1

    def stop(self, container, process):
        deadline = time.monotonic() + self.grace_seconds
        if hook := container.get("lifecycle", {}).get("preStop"):
            self.note("runs the preStop hook")
            subprocess.run(["timeout", str(max(1, self.grace_seconds)), *self.enter, *hook["exec"]["command"]], stdout=subprocess.DEVNULL)
        self.note("sends SIGTERM")
        self.signal(signal.SIGTERM)
        try:
            process.wait(max(2, deadline - time.monotonic()))
        except subprocess.TimeoutExpired:
            self.signal(signal.SIGKILL)
            process.wait()

    def signal(self, number):
        try:
            os.kill(self.pid, number)
        except ProcessLookupError:
            self.note("the container has already ended")

    def probe(self, container, process):
        """Runs the readiness probe. Without one, a running container is ready."""
        probe = container.get("readinessProbe")
        failures = 0
        while process.poll() is None:
            failures = 0 if not probe or self.responds(container, probe["httpGet"]) else failures + 1
            is_ready = failures == 0 or self.is_ready and failures < probe["failureThreshold"]
            if is_ready != self.is_ready and process.poll() is None:
                self.is_ready = is_ready
                self.note("is ready" if is_ready else "is not ready")
                self.report()
            time.sleep(probe["periodSeconds"] if probe else 1)

    def responds(self, container, action):
        port = next(port["containerPort"] for port in container["ports"] if port["name"] == action["port"])
        connection = http.client.HTTPConnection(self.ip, port, timeout=1)
        try:
            connection.request("GET", action["path"])
            return connection.getresponse().status == 200
        except (OSError, http.client.HTTPException):
            return False
        finally:
            connection.close()
