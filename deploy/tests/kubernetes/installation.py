"""A cluster and a copy of deploy/, with which a test runs the scripts of an operator."""

import json
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

from cluster import SimulatedCluster

ROOT = Path(__file__).resolve().parents[3]


def git(*arguments: str) -> bytes:
    return subprocess.check_output(["git", "-C", ROOT, *arguments])


class Installation(SimulatedCluster):
    """A prepared cluster, and a copy of deploy/ that a test can edit."""

    def script(self, name: str, *arguments: str, version: str = "unused", **variables: str) -> str:
        return self.run(self.folder / "deploy/ci" / name, *arguments, REGISTRY="registry.example", VERSION=version, **variables)

    def edit(self, overlay: str, old: str, new: str) -> None:
        file = self.folder / "deploy/kubernetes/overlays" / overlay / "kustomization.yaml"
        assert old in file.read_text()
        file.write_text(file.read_text().replace(old, new))

    def fail_at(self, arguments: str) -> str:
        """Returns a PATH whose kubectl fails if it gets these arguments, as it does when the connection is lost."""
        program = self.folder / "failing/kubectl"
        program.parent.mkdir(exist_ok=True)
        program.write_text(f'#!/bin/sh\ncase "$*" in *"{arguments}"*) exit 1 ;; esac\nexec "{shutil.which("kubectl")}" "$@"\n')
        program.chmod(0o755)
        return f"{program.parent}:{self.environment['PATH']}"

    def find_nodes(self, *processes: str) -> set[str]:
        """Waits until all Pods run, and returns the nodes of these processes."""
        self.kubectl("rollout", "status", "deployments", "--timeout=2m")
        pods = [pod for pod in self.get("pods")["items"] if "deletionTimestamp" not in pod["metadata"]]
        return {pod["spec"]["nodeName"] for pod in pods if pod["metadata"]["labels"]["app.kubernetes.io/name"] in processes}

    def drain(self, node: str) -> None:
        self.kubectl("drain", node, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=2m")

    def install_release(self, commit: str, overlay: str) -> None:
        release = self.folder / commit
        release.mkdir()
        subprocess.run(["tar", "-x", "-C", release], input=git("archive", commit, "deploy"), check=True)
        self.run(release / "deploy/ci/deploy", overlay, REGISTRY="registry.example", VERSION=commit)

    def pods(self) -> dict[str, dict]:
        return {item["metadata"]["name"]: item["spec"]["template"]["spec"] for item in self.get("deployments")["items"]}

    def versions(self) -> set[str]:
        return {pod["containers"][0]["image"].split(":")[1] for pod in self.pods().values()}

    def names(self, kind: str) -> list[str]:
        return [item["metadata"]["name"] for item in self.get(kind)["items"]]

    def settings(self, process: str) -> dict[str, str]:
        container = self.pods()[process]["containers"][0]
        maps = {item["metadata"]["name"]: item["data"] for item in self.get("configmaps")["items"]}
        settings = {}
        for source in container["envFrom"]:
            settings |= maps.get(source["configMapRef"]["name"], {})
        return settings | {variable["name"]: variable["value"] for variable in container.get("env", [])}

    def aws_secrets(self) -> set[str]:
        return {entry["remoteRef"]["key"] for item in self.get("externalsecrets")["items"] for entry in item["spec"]["data"]}

    def report_synchronized(self, name: str) -> None:
        """Sets the status like the External Secrets operator after it has written a Secret."""
        generation = self.get(f"externalsecret/{name}")["metadata"]["generation"]
        status = json.dumps({"status": {"syncedResourceVersion": f"{generation}-0a1b"}})
        self.kubectl("patch", f"externalsecret/{name}", "--subresource=status", "--type=merge", "--patch", status)


@contextmanager
def prepare(has_gateway: bool = True, has_operators: bool = True) -> Iterator[Installation]:
    with tempfile.TemporaryDirectory() as folder, ExitStack() as cleanup:
        for part in ("ci", "images", "kubernetes", "messaging", "observability"):
            shutil.copytree(ROOT / "deploy" / part, Path(folder, "deploy", part), ignore=shutil.ignore_patterns("tools"))
        for file in ("list-services", "make-secrets", "services.txt"):
            shutil.copy(ROOT / "deploy" / file, Path(folder, "deploy"))
        cluster = Installation(Path(folder), cleanup)
        if not has_operators:
            yield cluster
            return
        cluster.define("rabbitmq.com/v1beta1", "RabbitmqCluster")
        cluster.define("keda.sh/v1alpha1", "ScaledObject", "TriggerAuthentication")
        cluster.define("monitoring.coreos.com/v1", "PodMonitor", "PrometheusRule")
        cluster.define("external-secrets.io/v1", "ExternalSecret")
        if has_gateway:
            cluster.define("gateway.networking.k8s.io/v1", "Gateway", "HTTPRoute")
        cluster.kubectl("create", "namespace", "productplatform")
        for name in ("admin", "main"):
            cluster.kubectl("create", "secret", "generic", name)
        yield cluster
