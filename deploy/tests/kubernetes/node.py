"""Starts a cluster with one real node, and runs a command with its KUBECONFIG. Only eng/kubernetes-node may call this, in its namespaces.

Arguments: a folder for the cluster, the folder with the archives of images, and the command.

Traefik serves the default Ingress class at shop.example and admin.example. The variables TLS_CERTIFICATE and TLS_KEY name files for these hosts.
A load balancer at BALANCER ends TLS, and passes plain HTTP to Traefik. The version 'current' is only in the registry, and the others are on the node.
"""

import json
import os
import re
import subprocess
import sys
import threading
import time
from contextlib import ExitStack, suppress
from pathlib import Path

from cluster import Cluster

ADDRESS = "10.200.0.1"
PODS = "10.244.0.0/24"
VOLUMES = 9
BALANCER = "10.200.0.2"
HOSTS = ("shop.example", "admin.example")
K3S_SETTINGS = Path(__file__).resolve().parents[2] / "kubernetes/k3s/traefik.yaml"

# Like some public registries, this one has the images directly below an account.
PUSHED = "localhost:5000/pottery/productplatform-"
LOGIN = "pottery:test"
HASHED_LOGIN = "pottery:$2b$04$ccafprdFcgkDhVtbGJwnbu5K2MOgNyu5wF5EFeaPid79tfBGv.47e"


class Node(Cluster):
    controllers = (
        f"{Cluster.controllers},statefulset,namespace,endpointslice,nodelifecycle,podgc,disruption"
        ",persistentvolume-binder,pvc-protection,pv-protection"
    )

    def __init__(self, folder: Path, images: Path, cleanup: ExitStack) -> None:
        super().__init__(folder, cleanup)
        self._start("kube-scheduler --kubeconfig config --secure-port 0 --leader-elect=false")
        self._start_runtime(images)
        self._start_kubelet()
        self._start_services()
        self._add_volumes()
        self._start_ingress()
        self._start_registry(images / "current.tar")
        self._keep_logs()
        self._repeat("kubectl", "wait", "--for=condition=Ready", "node/node", "--timeout=10s")

    def _write(self, name: str, content: dict) -> Path:
        file = self.folder / name
        file.parent.mkdir(exist_ok=True)
        file.write_text(json.dumps(content))
        return file

    def _repeat(self, *command: str) -> None:
        deadline = time.monotonic() + 120
        while time.monotonic() < deadline:
            with suppress(ChildProcessError):
                self.run(*command)
                return
            time.sleep(0.5)
        self.run(*command)

    def _start_runtime(self, images: Path) -> None:
        addresses = {"type": "host-local", "subnet": PODS, "routes": [{"dst": "0.0.0.0/0"}]}
        self._write("cni/pods.conflist", {"cniVersion": "1.0.0", "name": "pods", "plugins": [{"type": "ptp", "ipam": addresses}]})
        # The three switches are those that containerd needs in a user namespace.
        (self.folder / "containerd.toml").write_text(f"""
            version = 2
            root = "{self.folder}/containerd"
            disabled_plugins = ["io.containerd.internal.v1.opt"]
            [plugins."io.containerd.grpc.v1.cri"]
            disable_apparmor = true
            restrict_oom_score_adj = true
            disable_hugetlb_controller = true
            sandbox_image = "localhost/pause:1"
            cni = {{ bin_dir = "/usr/lib/cni", conf_dir = "{self.folder}/cni" }}
        """)
        self._start("containerd --config containerd.toml")
        self._repeat("ctr", "version")
        for archive in images.glob("*.tar"):
            if archive.name != "current.tar":
                self.run("ctr", "--namespace", "k8s.io", "images", "import", archive)

    def _start_registry(self, archive: Path) -> None:
        (self.folder / "logins").write_text(f"{HASHED_LOGIN}\n")
        settings = {
            "version": "0.1",
            "storage": {"filesystem": {"rootdirectory": f"{self.folder}/registry"}},
            "http": {"addr": "127.0.0.1:5000"},
            "auth": {"htpasswd": {"realm": "test", "path": f"{self.folder}/logins"}},
        }
        self._write("registry.json", settings)
        self._start("docker-registry serve registry.json")
        if not archive.exists():
            return
        # The kubelet doesn't see this namespace of containerd.
        images = ("ctr", "--namespace", "push", "images")
        self.run(*images, "import", "--no-unpack", archive)
        names = self.run(*images, "list", "--quiet").split()
        for name in names:
            if name.startswith("localhost/"):
                self._repeat(*images, "push", "--plain-http", "--user", LOGIN, PUSHED + name.split("/")[-1], name)
        self.run(*images, "remove", "--sync", *names)

    def _start_ingress(self) -> None:
        """Starts Traefik on the node, with the defaults of its Helm chart and the arguments that the manual adds for k3s."""
        default = {"name": "traefik", "annotations": {"ingressclass.kubernetes.io/is-default-class": "true"}}
        self._request("POST", "/apis/networking.k8s.io/v1/ingressclasses", {"metadata": default, "spec": {"controller": "traefik.io/ingress-controller"}})
        names = ",".join(f"DNS:{host}" for host in HOSTS)
        self.run(
            *f"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN={HOSTS[0]} -addext subjectAltName={names}".split(),
            *("-keyout", self.folder / "tls.key", "-out", self.folder / "tls.crt"),
        )
        (self.folder / "hosts").write_text(f"127.0.0.1 localhost\n{ADDRESS} node {' '.join(HOSTS)}\n")
        self.run("mount", "--bind", self.folder / "hosts", "/etc/hosts")

        traefik = "traefik --global.checkNewVersion=false --log.level=INFO --log.noColor"
        added = " ".join(re.findall(r"^ +- (--\S+)$", K3S_SETTINGS.read_text(), re.MULTILINE))
        self._start(
            f"{traefik} --entryPoints.web.address={ADDRESS}:80 --entryPoints.websecure.address={ADDRESS}:443 --entryPoints.websecure.http.tls=true"
            f" --providers.kubernetesingress.allowEmptyServices=true {added}"
            " --accessLog.filters.statusCodes=499-599 --accessLog.filters.minDuration=2s"
        )
        balancer = {
            "tcp": {
                "routers": {"all": {"rule": "HostSNI(`*`)", "service": "traefik", "tls": {}}},
                "services": {"traefik": {"loadBalancer": {"servers": [{"address": f"{ADDRESS}:80"}]}}},
            },
            "tls": {"certificates": [{"certFile": "tls.crt", "keyFile": "tls.key"}]},
        }
        self._write("balancer.yaml", balancer)
        self._start(f"{traefik} --entryPoints.tls.address={BALANCER}:443 --providers.file.filename=balancer.yaml")

    def _keep_logs(self) -> None:
        """Links the log of each container into the cluster's folder, because the kubelet deletes it with its Pod."""

        def link() -> None:
            while not stopped.wait(1):
                with suppress(FileNotFoundError):
                    for log in self.folder.glob("pods/*/*/*.log"):
                        _, pod, uid = log.parts[-3].split("_")
                        with suppress(FileExistsError):
                            os.link(log, self.folder / f"pod-{pod}-{uid[:4]}-{log.name}")

        stopped = threading.Event()
        threading.Thread(target=link).start()
        self.cleanup.callback(stopped.set)

    def _start_kubelet(self) -> None:
        settings = {
            "apiVersion": "kubelet.config.k8s.io/v1beta1",
            "kind": "KubeletConfiguration",
            "featureGates": {"KubeletInUserNamespace": True},
            "authentication": {"anonymous": {"enabled": True}, "webhook": {"enabled": False}},
            "authorization": {"mode": "AlwaysAllow"},
            "address": ADDRESS,
            "clusterDNS": [ADDRESS],
            "clusterDomain": "cluster.local",
            "resolvConf": "",
            "failSwapOn": False,
            "oomScoreAdj": 0,
            "podLogsDir": f"{self.folder}/pods",
            "volumePluginDir": f"{self.folder}/plugins",
            # The disk is shared with the machine, and a deleted image can't be pulled again.
            "evictionHard": {"nodefs.available": "0%", "imagefs.available": "0%"},
            "imageGCHighThresholdPercent": 100,
        }
        self._write("kubelet.json", settings)
        self._start(f"kubelet --config kubelet.json --kubeconfig config --root-dir {self.folder}/kubelet --node-ip {ADDRESS}")

    def _start_services(self) -> None:
        # Zero leaves the kernel's settings for connection tracking as they are.
        self._start(
            f"kube-proxy --kubeconfig config --cluster-cidr {PODS} --conntrack-max-per-core 0"
            " --conntrack-tcp-timeout-established 0 --conntrack-tcp-timeout-close-wait 0 --oom-score-adj 0"
        )
        (self.folder / "Corefile").write_text(f". {{\n bind {ADDRESS}\n kubernetes cluster.local {{\n kubeconfig config\n }}\n}}\n")
        self._start("coredns")

    def _add_volumes(self) -> None:
        """Offers empty folders as the default storage class. Like those of k3s and kind, they lack the mode ReadWriteMany."""
        default = {"name": "folders", "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}
        storage = {"metadata": default, "provisioner": "kubernetes.io/no-provisioner", "volumeBindingMode": "WaitForFirstConsumer"}
        self._request("POST", "/apis/storage.k8s.io/v1/storageclasses", storage)
        this_node = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["node"]}]}
        for number in range(VOLUMES):
            folder = self.folder / f"volume-{number}"
            (folder / "lost+found").mkdir(parents=True)
            volume = {
                "storageClassName": "folders",
                "capacity": {"storage": "20Gi"},
                "accessModes": ["ReadWriteOnce"],
                "local": {"path": str(folder)},
                "nodeAffinity": {"required": {"nodeSelectorTerms": [this_node]}},
            }
            self._request("POST", "/api/v1/persistentvolumes", {"metadata": {"name": folder.name}, "spec": volume})


def main(folder: str, images: str, *command: str) -> int:
    subprocess.run(["hostname", "node"], check=True)
    # The address of the node, and a route on which kube-proxy can redirect the addresses of Services. Neither leads anywhere else.
    for step in ("link set lo up", "link add node type bridge", f"address add {ADDRESS}/24 dev node", "link set node up", "route add default dev node"):
        subprocess.run(["ip", *step.split()], check=True)
    subprocess.run(["ip", "address", "add", f"{BALANCER}/24", "dev", "node"], check=True)
    with ExitStack() as cleanup:
        node = Node(Path(folder), Path(images), cleanup)
        # The node can't reach a proxy of this machine.
        variables = {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")}
        variables |= {"KUBECONFIG": node.environment["KUBECONFIG"], "BALANCER": BALANCER, "TLS_KEY": f"{folder}/tls.key"}
        variables |= dict.fromkeys(("TLS_CERTIFICATE", "SSL_CERT_FILE", "CURL_CA_BUNDLE"), f"{folder}/tls.crt")
        return subprocess.run(command, env=variables, check=False).returncode


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
