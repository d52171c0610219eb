"""Installs, upgrades and rolls back the platform with the scripts that an operator uses. Run it with deploy/ci/test-kubernetes."""

import base64
import re
import shutil
import unittest

from installation import ROOT, prepare

LAST_RELEASE = (ROOT / "eng/releases.txt").read_text().split()[-1]


def read_peak_memory() -> dict[str, int]:
    """Returns the highest resident memory of each process that the benchmarks' page reports, in MiB."""
    table = (ROOT / "bench/README.md").read_text().split("## Peak memory")[1].split("\n## ")[0]
    return {name.lower().replace(".", "-"): int(peak) for name, peak in re.findall(r"^\| (\S+) \| (\d+) MiB", table, re.MULTILINE)}


class ReleasesTest(unittest.TestCase):
    def test_nothing_is_deployed_while_a_restore_is_unfinished(self) -> None:
        with prepare() as cluster:
            cluster.kubectl("create", "configmap", "unfinished-restore")
            self.assertRaisesRegex(ChildProcessError, "A restore is unfinished", cluster.script, "deploy", "production", version="1.5")
            self.assertEqual([], cluster.names("deployments"))

            cluster.kubectl("delete", "configmap", "unfinished-restore")
            cluster.script("deploy", "production", version="1.5")
            self.assertEqual({"1.5"}, cluster.versions())

    def test_a_first_installation_has_its_settings_and_rolls_back_to_what_ran(self) -> None:
        with prepare() as cluster:
            cluster.edit("production", "components: [", "components: [../../components/volume")
            cluster.script("migrate", "production", version="1.4")
            cluster.script("deploy", "production", version="1.4")
            with self.assertRaisesRegex(ChildProcessError, "no record of an earlier version"):
                cluster.script("rollback")
            cluster.script("deploy", "production", version="1.5")

            self.assertEqual("Production", cluster.settings("admin-api")["ASPNETCORE_ENVIRONMENT"])
            self.assertEqual("https://admin.example", cluster.settings("admin-api")["Proxy__PublicAddress"])
            self.assertEqual("https://shop.example", cluster.settings("main-api")["Proxy__PublicAddress"])
            self.assertEqual({"request": "300s"}, cluster.get("httproute/admin-api")["spec"]["rules"][0]["timeouts"])
            self.assertEqual("efs-sc", cluster.get("pvc/pictures")["spec"]["storageClassName"])

            with self.subTest("after a restart, and repeated"):
                cluster.kubectl("rollout", "restart", "deployment/admin-api")
                for _ in range(2):
                    cluster.script("rollback")
                    self.assertEqual({"1.4"}, cluster.versions())
            with self.subTest("to a named version"):
                cluster.script("rollback", "1.5")
                self.assertEqual({"1.5"}, cluster.versions())
            with self.subTest("after a deployment that applied nothing"):
                self.assertRaises(ChildProcessError, cluster.script, "deploy", "misspelled", version="1.6")
                cluster.script("rollback")
                self.assertEqual({"1.5"}, cluster.versions())
            with self.subTest("after two deployments that didn't start"):
                for _ in range(2):
                    self.assertRaises(ChildProcessError, cluster.script, "deploy", "production", version="broken", ROLLOUT_TIMEOUT="1s")
                self.assertEqual(["main-worker"], [name for name, pod in cluster.pods().items() if pod["containers"][0]["image"].endswith(":broken")])
                cluster.script("rollback")
                self.assertEqual({"1.5"}, cluster.versions())
            with self.subTest("after a deployment that was interrupted between two processes"):
                self.assertRaises(ChildProcessError, cluster.script, "deploy", "production", version="1.6", PATH=cluster.fail_at("process=admin-api"))
                self.assertEqual({"1.5", "1.6"}, cluster.versions())
                cluster.script("deploy", "production", version="1.6")
                cluster.script("rollback")
                self.assertEqual({"1.5"}, cluster.versions())
            with self.subTest("after a rollback that was interrupted between two processes"):
                self.assertRaises(ChildProcessError, cluster.script, "rollback", "1.4", PATH=cluster.fail_at("undo deployment/admin-worker"))
                self.assertEqual({"1.4", "1.5"}, cluster.versions())
                cluster.script("deploy", "production", version="1.6")
                cluster.script("rollback")
                self.assertEqual({"1.5"}, cluster.versions())

    def test_each_memory_limit_fits_the_peak_of_the_benchmark(self) -> None:
        with prepare() as cluster:
            cluster.script("deploy", "production", version="1")

            peaks = read_peak_memory()
            self.assertEqual(set(cluster.pods()), set(peaks))
            for process, peak in peaks.items():
                limit = cluster.pods()[process]["containers"][0]["resources"]["limits"]["memory"]
                mebibytes = int(limit[:-2]) * {"Mi": 1, "Gi": 1024}[limit[-2:]]
                # .NET limits its heap to three quarters of the container's memory.
                self.assertLess(peak, mebibytes * 3 / 4, process)

    def test_a_bucket_needs_no_volume_and_an_ingress_no_gateway(self) -> None:
        with prepare(has_gateway=False) as cluster:
            cluster.edit("production", "literals: [", "literals: [Pictures__Bucket=pictures, ")
            self.assertNotIn("persistentvolumeclaim", cluster.script("render", "production").lower())

            cluster.edit("production", "components: [", "components: [../../components/bucket, ../../components/ingress")
            cluster.script("deploy", "production", version="1")

            self.assertEqual([], cluster.names("pvc"))
            for pod in cluster.pods().values():
                self.assertEqual(["/secrets", "/tmp"], [mount["mountPath"] for mount in pod["containers"][0]["volumeMounts"]])
            self.assertEqual("/secrets", cluster.settings("admin-api")["Secrets__Directory"])
            self.assertEqual(["shop.example", "admin.example"], [rule["host"] for rule in cluster.get("ingress/productplatform")["spec"]["rules"]])

    def test_a_listed_service_is_deployed_and_rolled_back_with_the_platform(self) -> None:
        with prepare() as cluster:
            cluster.script("deploy", "production", version="1")
            base = cluster.folder / "deploy/kubernetes/base"
            (base / "stock.yaml").write_text((base / "main-worker.yaml").read_text().replace("main-worker", "stock"))
            cluster.edit("../base", "gateway.yaml]", "gateway.yaml, stock.yaml]")
            with (cluster.folder / "deploy/services.txt").open("a") as services:
                services.write("stock team/Stock\n")

            cluster.script("deploy", "production", version="2")
            cluster.script("rollback")
            newer = [name for name, pod in cluster.pods().items() if pod["containers"][0]["image"].endswith(":2")]
            self.assertEqual(["stock"], newer)

            cluster.script("deploy", "production", version="3")
            cluster.script("rollback", "2")
            self.assertEqual({"2"}, cluster.versions())

    def test_an_ingress_uses_traefik_and_an_upgrade_does_not_take_it_from_its_controller(self) -> None:
        with prepare(has_gateway=False) as cluster:
            cluster.edit("production", "components: [", "components: [../../components/ingress")
            cluster.script("deploy", "production", version="1")
            self.assertEqual("traefik", cluster.get("ingress/productplatform")["spec"]["ingressClassName"])

            cluster.kubectl("patch", "ingress/productplatform", "--patch", '{"spec": {"ingressClassName": "nginx"}}')
            with self.assertRaisesRegex(ChildProcessError, "has the class nginx"):
                cluster.script("deploy", "production", version="2")
            self.assertEqual("nginx", cluster.get("ingress/productplatform")["spec"]["ingressClassName"])
            self.assertEqual({"1"}, cluster.versions())

            cluster.kubectl("patch", "ingress/productplatform", "--patch", '{"spec": {"ingressClassName": "traefik"}}')
            cluster.script("deploy", "production", version="2")
            self.assertEqual({"2"}, cluster.versions())

    def test_standalone_takes_external_servers_and_an_ingress_and_keeps_its_secrets(self) -> None:
        with prepare(has_operators=False) as cluster:
            files = cluster.folder / "deploy/secrets/standalone"
            files.mkdir(parents=True)
            (files / "maindb").write_text("Server=db.example;Database=maindb;User ID=main;SslCa=/run/secrets/ca.pem")
            (files / "ca.pem").write_text("certificate")
            cluster.edit("standalone/servers", ", mysql.yaml, messaging.yaml", "")
            cluster.edit("standalone", "without-gateway]", "without-gateway, public]")
            for script in ("migrate", "deploy"):
                cluster.script(script, "standalone", version="1")

            secret = cluster.get("secret/main")["data"]
            self.assertEqual((files / "maindb").read_bytes(), base64.b64decode(secret["ConnectionStrings__maindb"]))
            self.assertIn("ca.pem", secret)
            self.assertEqual([], cluster.names("statefulsets"))
            self.assertEqual(["shop.example", "admin.example"], [rule["host"] for rule in cluster.get("ingress/productplatform")["spec"]["rules"]])
            self.assertEqual("https://admin.example", cluster.settings("admin-api")["Proxy__PublicAddress"])

            with self.subTest("from another machine"):
                shutil.rmtree(files)
                cluster.script("migrate", "standalone", version="2")
                self.assertEqual(secret, cluster.get("secret/main")["data"])
                cluster.kubectl("delete", "secret/admin")
                with self.assertRaisesRegex(ChildProcessError, "new passwords wouldn't fit"):
                    cluster.script("migrate", "standalone", version="2")
            with self.assertRaisesRegex(ChildProcessError, "This cluster runs Standalone"):
                cluster.script("migrate", "production")

    def test_an_empty_certificate_is_replaced_and_the_passwords_stay(self) -> None:
        with prepare(has_operators=False) as cluster:
            cluster.edit("standalone/servers", ", mysql.yaml, messaging.yaml", "")
            cluster.script("migrate", "standalone")
            files = cluster.folder / "deploy/secrets/standalone"
            for machine, lose in (("the same", lambda: (files / "keys.pem").write_text("")), ("another", lambda: shutil.rmtree(files))):
                with self.subTest(machine=machine):
                    for name in ("admin", "main"):
                        cluster.kubectl("patch", f"secret/{name}", "--patch", '{"data": {"keys.pem": ""}}')
                    before = cluster.get("secret/main")["data"]
                    lose()

                    cluster.script("migrate", "standalone")

                    certificate = {"keys.pem": base64.b64encode((files / "keys.pem").read_bytes()).decode()}
                    self.assertIn("PRIVATE KEY", (files / "keys.pem").read_text())
                    self.assertEqual(before | certificate, cluster.get("secret/main")["data"])
                    self.assertEqual(certificate["keys.pem"], cluster.get("secret/admin")["data"]["keys.pem"])
            self.assertEqual(["keys.pem"], [file.name for file in files.iterdir()])

    def test_every_pod_gets_the_login_of_the_registry(self) -> None:
        with prepare() as cluster:
            cluster.edit("production", "components: [", "components: [../../components/bucket")
            cluster.kubectl("create", "secret", "docker-registry", "registry-login", "--docker-username=pottery", "--docker-password=test")
            for script in ("migrate", "deploy"):
                cluster.script(script, "production", IMAGE_PREFIX="pottery/shop-")

            pods = [pod["spec"] for pod in cluster.get("pods")["items"]]
            self.assertEqual({"pictures", "productplatform"}, {pod["serviceAccountName"] for pod in pods})
            for pod in pods:
                self.assertEqual([{"name": "registry-login"}], pod.get("imagePullSecrets"))
                self.assertRegex(pod["containers"][0]["image"], "^registry.example/pottery/shop-(admin|main)-(api|worker):")

    def test_a_drain_ends_and_the_pods_with_the_volume_stay_together(self) -> None:
        with_volume = ("admin-api", "admin-worker", "main-api")
        with prepare(has_operators=False) as cluster:
            # The small nodes are soon much fuller than the large one, which the scheduler would prefer.
            cluster.add_nodes(2, 2, 32)
            cluster.add_volume()
            cluster.edit("standalone/servers", ", mysql.yaml, messaging.yaml", "")
            cluster.kubectl("cordon", "node-1", "node-2")
            cluster.script("deploy", "standalone", version="1")
            cluster.kubectl("uncordon", "node-1", "node-2")

            cluster.script("deploy", "standalone", version="2")
            self.assertEqual({"node-0"}, cluster.find_nodes(*with_volume))

            cluster.drain("node-0")
            nodes = cluster.find_nodes(*with_volume)
            self.assertIn(nodes, ({"node-1"}, {"node-2"}))

            with self.subTest("without a free node"):
                cluster.kubectl("cordon", "node-1", "node-2")
                cluster.drain(*nodes)
                cluster.kubectl("uncordon", "node-0")
                self.assertEqual({"node-0"}, cluster.find_nodes(*with_volume))
            with self.subTest("with a bucket, the replicas spread"):
                cluster.kubectl("uncordon", "node-1", "node-2")
                cluster.edit("standalone", "literals:", "literals:\n      - Pictures__Bucket=pictures")
                cluster.script("deploy", "standalone", version="2")
                self.assertGreater(len(cluster.find_nodes(*with_volume)), 1)

    def test_the_last_release_is_upgraded_and_rolled_back(self) -> None:
        with prepare() as cluster:
            cluster.install_release(LAST_RELEASE, "production")
            pods = cluster.pods()
            secrets = cluster.aws_secrets()
            settings = cluster.settings("admin-api")
            admitted = cluster.get("networkpolicy/public")["spec"]["ingress"][0]["from"]

            cluster.script("migrate", "production", version="new")
            for source in admitted:
                self.assertIn(source, cluster.get("networkpolicy/public")["spec"]["ingress"][0]["from"])

            cluster.script("deploy", "production", version="new")
            self.assertEqual({"new"}, cluster.versions())
            self.assertEqual(secrets, cluster.aws_secrets())
            self.assertEqual(["admin-worker"], cluster.names("scaledobjects"))
            self.assertEqual(["productplatform"], cluster.names("gateways"))

            cluster.script("rollback")
            self.assertEqual(pods, cluster.pods())
            self.assertEqual(settings, cluster.settings("admin-api"))

    def test_staging_shares_neither_secrets_nor_the_cluster_with_production(self) -> None:
        with prepare() as cluster:
            # Without its component, staging has the secret names of production.
            cluster.edit("staging", "components: [../../components/staging-secrets]", "components: []")
            cluster.script("deploy", "staging", version="old")
            cluster.edit("staging", "components: []", "components: [../../components/staging-secrets]")
            cluster.report_synchronized("admin")
            own_secrets = {f"staging/{name}" for name in cluster.aws_secrets()}

            with self.assertRaisesRegex(ChildProcessError, "outdated values: admin"):
                cluster.script("migrate", "staging", SECRETS_TIMEOUT="5")
            self.assertEqual([], cluster.names("jobs"))

            cluster.report_synchronized("admin")
            for script in ("migrate", "deploy"):
                cluster.script(script, "staging", version="new")
                with self.assertRaisesRegex(ChildProcessError, "This cluster runs Staging"):
                    cluster.script(script, "production")
                self.assertEqual(own_secrets, cluster.aws_secrets())


if __name__ == "__main__":
    unittest.main()
