"""A Kubernetes control plane on loopback: etcd, the API server and the controllers."""

import json
import os
import secrets
import socket
import ssl
import subprocess
import threading
import time
import urllib.request
from contextlib import ExitStack, suppress
from pathlib import Path

PODS = "/api/v1/namespaces/productplatform/pods"


def find_ports(count: int) -> list[int]:
    with ExitStack() as sockets:
        return [sockets.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for _ in range(count)]


class Cluster:
    controllers = "deployment,replicaset,job,serviceaccount,garbagecollector"

    def __init__(self, folder: Path, cleanup: ExitStack) -> None:
        self.folder = folder
        self.cleanup = cleanup
        self.token = secrets.token_hex(16)
        # Nothing else is inherited, so the scripts can't reach a cluster of the user.
        self.environment = {"PATH": os.environ["PATH"], "HOME": str(folder), "KUBECONFIG": str(folder / "config")}
        client, peer, api = find_ports(3)
        self.address = f"https://127.0.0.1:{api}"
        self._write_credentials()
        self._start(
            f"etcd --unsafe-no-fsync --listen-client-urls http://127.0.0.1:{client} --advertise-client-urls http://127.0.0.1:{client}"
            f" --listen-peer-urls http://127.0.0.1:{peer} --initial-advertise-peer-urls http://127.0.0.1:{peer}"
            f" --initial-cluster default=http://127.0.0.1:{peer}"
        )
        self._start(
            f"kube-apiserver --etcd-servers http://127.0.0.1:{client} --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --secure-port {api}"
            " --endpoint-reconciler-type none --cert-dir . --token-auth-file tokens.csv --authorization-mode RBAC"
            " --service-cluster-ip-range 10.96.0.0/16 --service-account-issuer https://127.0.0.1"
            " --service-account-key-file key.pem --service-account-signing-key-file key.pem"
            " --kubelet-preferred-address-types InternalIP"
        )
        self._wait_until_ready()
        self._start(
            "kube-controller-manager --kubeconfig config --secure-port 0 --leader-elect=false --flex-volume-plugin-dir flex"
            f" --controllers {self.controllers}"
        )

    def run(self, *command: str | Path, **variables: str) -> str:
        result = subprocess.run(command, env=self.environment | variables, capture_output=True, text=True, timeout=600)
        if result.returncode != 0:
            raise ChildProcessError(f"{command} failed: {result.stdout}{result.stderr}")
        return result.stdout

    def kubectl(self, *arguments: str) -> str:
        return self.run("kubectl", "--namespace", "productplatform", *arguments)

    def get(self, resource: str) -> dict:
        return json.loads(self.kubectl("get", resource, "--output", "json"))

    def define(self, api: str, *kinds: str) -> None:
        """Adds the kinds of an operator without their schemas, which deploy/ci/check-kubernetes checks."""
        group, version = api.split("/")
        schema = {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}}
        versions = [{"name": version, "served": True, "storage": True, "schema": schema, "subresources": {"status": {}}}]
        for kind in kinds:
            plural = f"{kind.lower()}s"
            definition = {
                "metadata": {"name": f"{plural}.{group}", "annotations": {"api-approved.kubernetes.io": "unapproved, for tests"}},
                "spec": {"group": group, "scope": "Namespaced", "names": {"kind": kind, "plural": plural}, "versions": versions},
            }
            self._request("POST", "/apis/apiextensions.k8s.io/v1/customresourcedefinitions", definition)
            self._wait_until_ready(f"/apis/{api}/{plural}")

    def _write_credentials(self) -> None:
        self.run("openssl", "genrsa", "-out", self.folder / "key.pem", "2048")
        (self.folder / "tokens.csv").write_text(f"{self.token},test,test,system:masters\n")
        configuration = {
            "clusters": [{"name": "test", "cluster": {"server": self.address, "certificate-authority": "apiserver.crt"}}],
            "users": [{"name": "test", "user": {"token": self.token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}],
            "current-context": "test",
        }
        (self.folder / "config").write_text(json.dumps(configuration))

    def _start(self, command: str) -> None:
        with open(self.folder / f"{command.split()[0]}.log", "a") as log:
            process = subprocess.Popen(command.split(), cwd=self.folder, env=self.environment, stdout=log, stderr=log)
        self.cleanup.callback(process.wait)
        self.cleanup.callback(process.kill)

    def _wait_until_ready(self, path: str = "/readyz") -> None:
        deadline = time.monotonic() + 180
        while time.monotonic() < deadline:
            with suppress(OSError):
                self._request("GET", path)
                return
            time.sleep(0.2)
        raise TimeoutError(f"The API server doesn't answer {path}: {(self.folder / 'kube-apiserver.log').read_text()[-3000:]}")

    def _request(self, method: str, path: str, body: dict | None = None) -> bytes:
        trust = ssl.create_default_context(cafile=self.folder / "apiserver.crt")
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=trust))
        content_type = "application/merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": content_type}
        content = json.dumps(body).encode() if body else None
        with opener.open(urllib.request.Request(self.address + path, content, headers, method=method), timeout=60) as response:
            return response.read()


class SimulatedCluster(Cluster):
    """No container runs; a thread reports the state of Pods."""

    controllers = f"{Cluster.controllers},disruption,persistentvolume-binder"

    def __init__(self, folder: Path, cleanup: ExitStack) -> None:
        super().__init__(folder, cleanup)
        self.stopped = threading.Event()
        self.has_nodes = False
        kubelet = threading.Thread(target=self._report_pods)
        kubelet.start()
        cleanup.callback(kubelet.join)
        cleanup.callback(self.stopped.set)

    def add_nodes(self, *processors: int) -> None:
        """Adds nodes of these sizes, and the scheduler. From then on, only a Pod that has a node starts."""
        self.has_nodes = True
        for number, count in enumerate(processors):
            name = f"node-{number}"
            room = {"cpu": f"{count}", "memory": f"{count * 3}Gi", "pods": "100"}
            labels = {"kubernetes.io/hostname": name, "topology.kubernetes.io/zone": f"zone-{number}"}
            status = {"capacity": room, "allocatable": room, "conditions": [{"type": "Ready", "status": "True"}]}
            self._request("POST", "/api/v1/nodes", {"metadata": {"name": name, "labels": labels}, "status": status})
            self._request("PATCH", f"/api/v1/nodes/{name}", {"spec": {"taints": None}})
        self._start("kube-scheduler --kubeconfig config --secure-port 0 --leader-elect=false")

    def add_volume(self) -> None:
        """Adds a volume that can move to any node, like a disk in a cloud."""
        volume = {"capacity": {"storage": "20Gi"}, "accessModes": ["ReadWriteOnce"], "csi": {"driver": "disks.example", "volumeHandle": "disk"}}
        self._request("POST", "/api/v1/persistentvolumes", {"metadata": {"name": "disk"}, "spec": volume})

    def _report_pods(self) -> None:
        """Completes the Pods of Jobs and makes the others ready. Those of the version 'broken' never start."""
        while not self.stopped.wait(0.3):
            # A controller can delete a Pod at any time.
            with suppress(OSError):
                for pod in json.loads(self._request("GET", PODS))["items"]:
                    if "deletionTimestamp" in pod["metadata"] and pod["metadata"]["deletionGracePeriodSeconds"]:
                        self._request("DELETE", f"{PODS}/{pod['metadata']['name']}?gracePeriodSeconds=0")
                        continue
                    is_placed = "nodeName" in pod["spec"] or not self.has_nodes
                    if pod["status"]["phase"] != "Pending" or not is_placed or pod["spec"]["containers"][0]["image"].endswith(":broken"):
                        continue
                    is_job = pod["spec"]["restartPolicy"] == "Never"
                    status = {"phase": "Succeeded"} if is_job else {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]}
                    self._request("PATCH", f"{PODS}/{pod['metadata']['name']}/status", {"status": status})
