"""A local AWS for the tests of deploy/ecs: moto's server with the parts of CloudFormation that it lacks and platform.yaml uses."""

import json

import cfnlint.decode
import cfnlint.template
from cfnlint.template.transforms._language_extensions import language_extension
from moto.cloudformation import models as cloudformation
from moto.cloudformation import responses
from moto.core.common_models import CloudFormationModel
from moto.ecs import models as ecs
from moto.ecs.exceptions import InvalidParameterException
from moto.elbv2.models import elbv2_backends
from moto.moto_api._internal.models import moto_api_backend
from moto.servicediscovery import models as servicediscovery
from moto.server import ThreadedMotoServer


def camel(value):
    """Converts the names of CloudFormation's properties to those of the API."""
    if isinstance(value, dict):
        return {key[0].lower() + key[1:]: camel(inner) for key, inner in value.items()}
    # moto replaces AWS::NoValue in a list with None.
    return [camel(inner) for inner in value if inner is not None] if isinstance(value, list) else value


def parse_template(text):
    template, problems = cfnlint.decode.decode_str(text)
    assert not problems, problems
    problems, template = language_extension(cfnlint.template.Template("platform.yaml", template, ["us-east-2"]))
    assert not problems, problems
    return template


def parse_change_set(change_set):
    change_set.template_dict = parse_template(change_set.template)


def apply_change_set(change_set, apply=cloudformation.ChangeSet.apply):
    # moto expects lists as text with commas. A parameter that keeps its value contains a Python list.
    change_set.parameters = {name: ",".join(value) if isinstance(value, list) else value for name, value in change_set.parameters.items()}
    apply(change_set)
    # moto keeps the outputs of the previous template.
    change_set.stack.template_dict = change_set.template_dict
    change_set.stack.output_map = change_set.stack._create_output_map()


def summarize(text, summarize=responses.get_template_summary_response_from_template):
    return summarize(json.dumps(parse_template(text)))


cloudformation.Stack.parse_template = staticmethod(parse_template)
cloudformation.ChangeSet._parse_template = parse_change_set
cloudformation.ChangeSet.apply = apply_change_set
responses.get_template_summary_response_from_template = summarize


class Resource:
    """A resource that the API of the service creates."""

    physical_resource_id = None

    def __init__(self, identifier, arn):
        self.physical_resource_id = identifier
        self.arn = arn

    @staticmethod
    def cloudformation_name_type():
        return ""

    @classmethod
    def has_cfn_attr(cls, attr):
        return attr == "Arn"

    def get_cfn_attribute(self, attribute_name):
        return self.arn

    @classmethod
    def update_from_cloudformation_json(cls, original_resource, *_, **__):
        return original_resource


class PrivateDnsNamespace(Resource, CloudFormationModel):
    # moto finds the service of a model by the name of its module.
    __module__ = servicediscovery.__name__

    @staticmethod
    def cloudformation_type():
        return "AWS::ServiceDiscovery::PrivateDnsNamespace"

    @classmethod
    def create_from_cloudformation_json(cls, resource_name, cloudformation_json, account_id, region_name, **_):
        given = cloudformation_json["Properties"]
        names = servicediscovery.servicediscovery_backends[account_id][region_name]
        # moto allows one namespace in a VPC. AWS allows one for each name.
        names.create_private_dns_namespace(given["Name"], "", "", given["Vpc"] + given["Name"], [], {})
        created = next(one for one in names.list_namespaces() if one.name == given["Name"])
        return cls(created.id, created.arn)


class DiscoveryService(Resource, CloudFormationModel):
    # moto finds the service of a model by the name of its module.
    __module__ = servicediscovery.__name__

    @staticmethod
    def cloudformation_type():
        return "AWS::ServiceDiscovery::Service"

    @classmethod
    def create_from_cloudformation_json(cls, resource_name, cloudformation_json, account_id, region_name, **_):
        given = cloudformation_json["Properties"]
        names = servicediscovery.servicediscovery_backends[account_id][region_name]
        created = names.create_service(
            given["Name"], given["NamespaceId"], "", "", given["DnsConfig"], {}, given["HealthCheckCustomConfig"], [], None
        )
        return cls(created.id, created.arn)


def create_task_definition(cls, resource_name, cloudformation_json, account_id, region_name, **_):
    given = cloudformation_json["Properties"]
    # moto requires the memory of each container, even if the task defines it.
    containers = [{**camel(container), "memory": int(given["Memory"])} for container in given["ContainerDefinitions"]]
    return ecs.ecs_backends[account_id][region_name].register_task_definition(
        family=given["Family"],
        container_definitions=containers,
        network_mode=given["NetworkMode"],
        requires_compatibilities=given["RequiresCompatibilities"],
        cpu=given["Cpu"],
        memory=given["Memory"],
        task_role_arn=given["TaskRoleArn"],
        execution_role_arn=given["ExecutionRoleArn"],
    )


def create_service(cls, resource_name, cloudformation_json, account_id, region_name, **_):
    given = cloudformation_json["Properties"]
    balancers = camel(given.get("LoadBalancers", []))
    for balancer in balancers:
        # ECS rejects a target group that no listener uses.
        group = elbv2_backends[account_id][region_name].target_groups[balancer["targetGroupArn"]]
        if not group.load_balancer_arns:
            raise InvalidParameterException(f"The target group {group.arn} does not have an associated load balancer.")
    registries = camel(given["ServiceRegistries"])
    known = [one.arn for one in servicediscovery.servicediscovery_backends[account_id][region_name].services.values()]
    if any(registry["registryArn"] not in known for registry in registries):
        raise InvalidParameterException("The service registry does not exist.")
    return ecs.ecs_backends[account_id][region_name].create_service(
        given["Cluster"],
        given["ServiceName"],
        int(given["DesiredCount"]),
        task_definition_str=given["TaskDefinition"],
        load_balancers=balancers,
        launch_type=given["LaunchType"],
        service_registries=registries,
        network_configuration=camel(given["NetworkConfiguration"]),
    )


def update_task_definition(cls, original_resource, new_resource_name, cloudformation_json, account_id, region_name):
    return cls.create_from_cloudformation_json(new_resource_name, cloudformation_json, account_id, region_name)


def update_service(cls, original_resource, new_resource_name, cloudformation_json, account_id, region_name):
    given = cloudformation_json["Properties"]
    return ecs.ecs_backends[account_id][region_name].update_service(
        {
            "cluster": given["Cluster"],
            "service": original_resource.name,
            "task_definition": given["TaskDefinition"],
            "desired_count": int(given["DesiredCount"]),
        }
    )


ecs.TaskDefinition.create_from_cloudformation_json = classmethod(create_task_definition)
ecs.TaskDefinition.update_from_cloudformation_json = classmethod(update_task_definition)
ecs.Service.create_from_cloudformation_json = classmethod(create_service)
ecs.Service.update_from_cloudformation_json = classmethod(update_service)


def start():
    """Starts the server on a free port of this machine."""
    moto_api_backend.reset()
    server = ThreadedMotoServer(ip_address="127.0.0.1", port=0, verbose=False)
    server.start()
    return server
