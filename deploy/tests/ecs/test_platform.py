"""Deploys deploy/ecs/platform.yaml to a local AWS with the scripts that an operator uses, and checks what they created.

Run it with deploy/ci/test-ecs.
"""

import json
import logging
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path
from urllib.parse import urlsplit

import aws
import boto3

SCRIPTS = Path(__file__).parents[2] / "ci"
REGION = "us-east-2"
PROCESSES = ["admin-api", "admin-worker", "main-api", "main-worker"]


class StackTest(unittest.TestCase):
    """Starts an empty AWS account and creates the stack 'productplatform' in it."""

    @classmethod
    def setUpClass(cls):
        logging.disable(logging.WARNING)
        cls.server = aws.start()
        cls.addClassCleanup(cls.server.stop)
        host, port = cls.server.get_host_and_port()
        cls.environment = {
            "PATH": os.environ["PATH"],
            "HOME": "/nonexistent",
            "AWS_ENDPOINT_URL": f"http://{host}:{port}",
            "AWS_ACCESS_KEY_ID": "test",
            "AWS_SECRET_ACCESS_KEY": "test",
            "AWS_EC2_METADATA_DISABLED": "true",
            "AWS_DEFAULT_REGION": REGION,
            "STACK": "productplatform",
            "REGISTRY": f"123456789012.dkr.ecr.{REGION}.amazonaws.com",
            "INTERVAL": "0",
        }
        network = cls.client("ec2")
        vpc = network.create_vpc(CidrBlock="10.0.0.0/16")["Vpc"]["VpcId"]
        network.modify_vpc_attribute(VpcId=vpc, EnableDnsHostnames={"Value": True})
        subnets = [
            network.create_subnet(VpcId=vpc, CidrBlock=f"10.0.{number}.0/24", AvailabilityZone=f"{REGION}{'ab'[number % 2]}")["Subnet"]["SubnetId"]
            for number in range(4)
        ]
        certificate = cls.client("acm").request_certificate(DomainName="shop.example")["CertificateArn"]
        secret = cls.client("secretsmanager").create_secret(Name="productplatform", SecretString="{}")["ARN"]
        cls.network = [
            "Replicas=0",
            f"VpcId={vpc}",
            f"PublicSubnets={','.join(subnets[:2])}",
            f"PrivateSubnets={','.join(subnets[2:])}",
            f"CertificateArn={certificate}",
        ]
        cls.run_script(
            "deploy-ecs",
            *cls.network,
            "mainHost=shop.example",
            "adminHost=admin.example",
            f"PlatformSecretArn={secret}",
            "BrokerName=messaging",
            "AlarmEmail=operator@example.com",
            version="1",
        )

    @classmethod
    def client(cls, service):
        return boto3.client(
            service,
            region_name=REGION,
            endpoint_url=cls.environment["AWS_ENDPOINT_URL"],
            aws_access_key_id="test",
            aws_secret_access_key="test",
        )

    @classmethod
    def run_script(cls, name, *arguments, version, **variables):
        result = subprocess.run(
            [SCRIPTS / name, *arguments],
            env={**cls.environment, "VERSION": version, **variables},
            capture_output=True,
            text=True,
            timeout=300,
        )
        if result.returncode != 0:
            raise AssertionError(f"{name} failed: {result.stdout}{result.stderr}")
        return result.stdout

    def services(self):
        cluster = self.client("ecs").list_clusters()["clusterArns"][0]
        return self.client("ecs").describe_services(cluster=cluster, services=PROCESSES)["services"]

    def containers(self):
        definitions = {
            process: self.client("ecs").describe_task_definition(taskDefinition=f"productplatform-{process}")["taskDefinition"]
            for process in PROCESSES
        }
        return {process: definition["containerDefinitions"][0] for process, definition in definitions.items()}


class PlatformTest(StackTest):
    def test_every_address_of_another_process_resolves(self):
        names = self.client("servicediscovery")
        namespaces = {one["Id"]: one["Name"] for one in names.list_namespaces()["Namespaces"]}
        hosts = {}
        for service in names.list_services()["Services"]:
            details = names.get_service(Id=service["Id"])["Service"]
            hosts[service["Arn"]] = f"{service['Name']}.{namespaces[details['NamespaceId']]}"
        registered = [hosts[service["serviceRegistries"][0]["registryArn"]] for service in self.services()]
        used = {
            urlsplit(variable["value"]).hostname
            for container in self.containers().values()
            for variable in container["environment"]
            if variable["name"].startswith("services__")
        }

        self.assertEqual([f"{process}.productplatform.internal" for process in PROCESSES], sorted(registered))
        self.assertEqual({"admin-api.productplatform.internal", "main-worker.productplatform.internal"}, used)

    def test_each_process_has_its_settings(self):
        for process, container in self.containers().items():
            side = process.split("-")[0]
            settings = {variable["name"]: variable["value"] for variable in container["environment"]}
            secrets = {variable["name"]: variable["valueFrom"] for variable in container["secrets"]}
            program = "/app/" + "-".join(process.split("-")).title().replace("-", ".") + ".dll"

            self.assertNotIn("${", json.dumps(container))
            self.assertEqual({"main": "my-flask-db-secret-us-east-2", "admin": "my-django-db-secret-us-east-2"}[side], settings["SECRET_NAME"])
            self.assertEqual("Production", settings["ASPNETCORE_ENVIRONMENT"])
            self.assertEqual("/app/rds-ca.pem", settings["SQL_SSL_CA"])
            self.assertEqual({"main": "https://shop.example", "admin": "https://admin.example"}[side], settings["Proxy__PublicAddress"])
            self.assertTrue(secrets["RABBIT_MQ_URL"].endswith(f":{side}-rabbit-mq-url::"))
            self.assertEqual(["CMD", "dotnet", program, "probe", "/alive?afterFirstRead"], container["healthCheck"]["command"])

    def test_each_host_has_its_own_api(self):
        balancing = self.client("elbv2")
        groups = {
            service["serviceName"]: service["loadBalancers"][0]["targetGroupArn"] for service in self.services() if service["loadBalancers"]
        }
        listeners = balancing.describe_listeners(LoadBalancerArn=balancing.describe_load_balancers()["LoadBalancers"][0]["LoadBalancerArn"])
        https = next(listener for listener in listeners["Listeners"] if listener["Port"] == 443)
        rule = next(rule for rule in balancing.describe_rules(ListenerArn=https["ListenerArn"])["Rules"] if not rule["IsDefault"])

        self.assertEqual({"admin-api", "main-api"}, set(groups))
        self.assertEqual(groups["main-api"], https["DefaultActions"][0]["TargetGroupArn"])
        self.assertEqual(groups["admin-api"], rule["Actions"][0]["TargetGroupArn"])

    def test_alarms_are_sent(self):
        subscription = self.client("sns").list_subscriptions()["Subscriptions"][0]
        resources = aws.parse_template((SCRIPTS.parent / "ecs/platform.yaml").read_text())["Resources"]
        # moto doesn't create alarms from templates.
        alarms = {name: one["Properties"] for name, one in resources.items() if one["Type"] == "AWS::CloudWatch::Alarm"}

        self.assertEqual("operator@example.com", subscription["Endpoint"])
        self.assertEqual(17, len(alarms))
        self.assertTrue(all(alarm["AlarmActions"] == [{"Ref": "Alarms"}] for alarm in alarms.values()))

    def test_commands_run_before_the_services_start_with_the_new_image(self):
        self.run_script("migrate-ecs", version="2")
        self.run_script("run-ecs", "admin-worker", "create-superuser", "--no-input", "--username", "admin", version="")

        cluster = self.client("ecs").list_clusters()["clusterArns"][0]
        tasks = self.client("ecs").describe_tasks(cluster=cluster, tasks=self.client("ecs").list_tasks(cluster=cluster)["taskArns"])["tasks"]
        commands = {
            " ".join(task["overrides"]["containerOverrides"][0]["command"]): self.client("ecs").describe_task_definition(
                taskDefinition=task["taskDefinitionArn"]
            )["taskDefinition"]["containerDefinitions"][0]
            for task in tasks
        }
        password = [secret["name"] for secret in commands["create-superuser --no-input --username admin"]["secrets"]]

        self.assertTrue(commands["migrate"]["image"].endswith("-worker:2"))
        self.assertIn("Admin__Password", password)

        # The second deployment starts the services without the password.
        self.run_script("deploy-ecs", "Replicas=2", version="2")
        self.assertEqual({2}, {service["desiredCount"] for service in self.services()})
        for container in self.containers().values():
            self.assertTrue(container["image"].endswith(":2"))
            self.assertNotIn("Admin__Password", [secret["name"] for secret in container["secrets"]])


class ReleaseTest(StackTest):
    def settings(self, stack, process):
        definition = self.client("ecs").describe_task_definition(taskDefinition=f"{stack}-{process}")["taskDefinition"]
        return {variable["name"]: variable["value"] for variable in definition["containerDefinitions"][0]["environment"]}

    def test_a_new_stack_cannot_use_the_secrets_of_another(self):
        with self.assertRaisesRegex(AssertionError, "The stack productplatform also uses the secret my-"):
            self.run_script("deploy-ecs", *self.network, "mainHost=a", "adminHost=b", "PlatformSecretArn=own", version="1", STACK="staging")

        self.assertNotIn("staging", [stack["StackName"] for stack in self.client("cloudformation").describe_stacks()["Stacks"]])

    def test_a_stack_with_other_logical_ids_is_not_updated(self):
        parameters = dict(parameter.split("=") for parameter in self.network)
        parameters.update(ShopHost="shop.test", AdminHost="admin.test", MainSecretName="m", AdminSecretName="a", PlatformSecretArn="p")
        # The script reads only the parameters of the earlier stack. These are the names of 0f278ec.
        template = {"Parameters": {name: {"Type": "String"} for name in parameters}, "Resources": {"Topic": {"Type": "AWS::SNS::Topic"}}}
        self.client("cloudformation").create_stack(
            StackName="earlier",
            TemplateBody=json.dumps(template),
            Parameters=[{"ParameterKey": name, "ParameterValue": value} for name, value in parameters.items()],
        )

        with self.assertRaisesRegex(AssertionError, "can't be updated in place"):
            self.run_script("deploy-ecs", version="2", STACK="earlier")

    def test_a_parameter_that_the_template_no_longer_has_does_not_stop_an_update(self):
        secrets = ("mainSecretName=old-main", "adminSecretName=old-admin", "PlatformSecretArn=old")
        with tempfile.TemporaryDirectory() as folder:
            script = Path(folder, "ci/deploy-ecs")
            template = Path(folder, "ecs/platform.yaml")
            for file in (script, template):
                file.parent.mkdir()
                shutil.copy(SCRIPTS.parent / file.relative_to(folder), file)
            template.write_text(template.read_text().replace("\nParameters:\n", "\nParameters:\n  Removed: { Type: String }\n"))
            self.run_script(script, *self.network, *secrets, "mainHost=old.test", "adminHost=b", "Removed=false", version="1", STACK="old")

        self.run_script("deploy-ecs", "Removed=true", "adminHost=new.test", version="2", STACK="old")

        definition = self.client("ecs").describe_task_definition(taskDefinition="old-admin-api")["taskDefinition"]
        self.assertTrue(definition["containerDefinitions"][0]["image"].endswith(":2"))
        settings = self.settings("old", "admin-api")
        self.assertEqual("old-admin", settings["SECRET_NAME"])
        self.assertEqual("https://new.test", settings["Proxy__PublicAddress"])
        self.assertEqual("https://old.test", settings["Storefront__Address"])

    def test_unchanged_images_only_get_another_tag(self):
        registry = self.client("ecr")
        manifest = json.dumps({"schemaVersion": 2, "mediaType": "application/vnd.oci.image.manifest.v1+json", "layers": []})
        for process in PROCESSES:
            registry.create_repository(repositoryName=f"productplatform/{process}")
            registry.put_image(repositoryName=f"productplatform/{process}", imageManifest=manifest, imageTag="HEAD")

        with tempfile.TemporaryDirectory() as programs:
            # Replaces 'docker login'.
            docker = Path(programs, "docker")
            docker.write_text("#!/bin/sh\ncat >/dev/null\n")
            docker.chmod(0o755)
            self.run_script("push-images", version="2", SINCE="HEAD", PATH=f"{programs}:{os.environ['PATH']}", REGISTRY=f"a.dkr.ecr.{REGION}.localhost")

        for process in PROCESSES:
            images = registry.describe_images(repositoryName=f"productplatform/{process}")["imageDetails"]
            self.assertEqual([["HEAD", "2"]], [image["imageTags"] for image in images])


if __name__ == "__main__":
    unittest.main()
