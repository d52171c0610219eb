using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Deployment;

/// <summary>Tests that all deployment files define the same processes as the manifest of the AppHost.</summary>
public sealed class AgreementTests
{
    private static readonly string[] Databases = ["admin", "main"];

    [Fact]
    public void Kubernetes_has_the_processes_of_the_manifest() => AssertAgree(Deployments.Kubernetes());

    [Fact]
    public void ECS_has_the_processes_of_the_manifest() => AssertAgree(Deployments.Ecs());

    [Fact]
    public void Compose_has_the_processes_of_the_manifest() => AssertAgree(Deployments.Compose());

    [Fact]
    public void Migrations_use_the_images_of_the_workers_and_the_database_secrets()
    {
        var jobs = Deployments.Yaml(Path.Combine(Deployments.Folder, "kubernetes", "base", "migrate", "jobs.yaml"));
        var images = jobs.Select(job => job["spec"]!["template"]!["spec"]!["containers"]![0]!)
            .Select(process => $"{process["image"]} {process["args"]![0]}");

        Assert.Equal(["productplatform/admin-worker migrate", "productplatform/main-worker migrate"], images.Order());
        Assert.All(jobs, job =>
            Assert.Contains(Databases, name => job.ToJsonString().Contains($"\"secret\":{{\"name\":\"{name}\"}}", StringComparison.Ordinal))
        );
    }

    [Fact]
    public void Probes_use_endpoints_without_authentication()
    {
        var stack = Deployments.Stack();
        var targets = stack["Resources"]!.AsObject().Where(one => $"{one.Value!["Type"]}" == "AWS::ElasticLoadBalancingV2::TargetGroup");
        Assert.Equal(["/ready", "/ready"], targets.Select(target => $"{target.Value!["Properties"]!["HealthCheckPath"]}"));

        foreach (var file in Deployments.ListKubernetesFiles())
        {
            var process = Deployments.Yaml(file)[0]["spec"]!["template"]!["spec"]!["containers"]![0]!;
            var expected = file.EndsWith("-api.yaml", StringComparison.Ordinal) ? "/ready" : "/alive?afterFirstRead";
            Assert.Equal(expected, $"{process["readinessProbe"]!["httpGet"]!["path"]}");
        }
    }

    /// <summary>In Compose and ECS, the program itself sends the probe, because the images have no shell.</summary>
    [Fact]
    public void Compose_and_ECS_start_the_same_program_as_probe()
    {
        var compose = Assert.Single(Deployments.Yaml(Path.Combine(Deployments.Folder, "compose.yaml")))["services"]!;
        var programs = Deployments.Stack()["Mappings"]!["Program"]!;
        foreach (var process in Deployments.Manifest.Select(process => process.Name))
            Assert.Equal($"{programs[process.Split('-')[0]]![process.Split('-')[1]]}", $"{compose[process]!["healthcheck"]!["test"]![2]}");
    }

    /// <summary>As root, the check can create an Erlang cookie that the starting server can't read.</summary>
    [Fact]
    public void Compose_checks_the_broker_as_its_own_user()
    {
        var broker = Assert.Single(Deployments.Yaml(Path.Combine(Deployments.Folder, "compose.yaml")))["services"]!["messaging"]!;

        Assert.StartsWith("CMD gosu rabbitmq ", string.Join(' ', broker["healthcheck"]!["test"]!.AsArray()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Compose_uses_the_MySQL_version_of_the_manifest()
    {
        var compose = Assert.Single(Deployments.Yaml(Path.Combine(Deployments.Folder, "compose.yaml")))["services"]!;
        var manifest = await File.ReadAllTextAsync(
            Path.Combine(Repository.Root, "ProductPlatform.SystemTests", "AppHost", "aspire-manifest.json")
        );

        Assert.Contains($"\"image\": \"{compose["mysql"]!["image"]}\"", manifest, StringComparison.Ordinal);
    }

    [Fact]
    public void ECS_uses_the_secrets_of_the_Python_services_by_default()
    {
        var parameters = Deployments.Stack()["Parameters"]!;

        Assert.Equal("my-flask-db-secret-us-east-2", $"{parameters["mainSecretName"]!["Default"]}");
        Assert.Equal("my-django-db-secret-us-east-2", $"{parameters["adminSecretName"]!["Default"]}");
    }

    [Fact]
    public void The_rules_of_the_Prometheus_operator_are_up_to_date()
    {
        var rules = Assert.Single(
            Deployments.Yaml(Path.Combine(Deployments.Folder, "observability", "prometheus", "rules", "platform.yml"))
        );
        var wrapped = Assert.Single(Deployments.Yaml(Path.Combine(Deployments.Folder, "kubernetes", "monitoring", "rules.yaml")));

        var withoutNamespace = wrapped["spec"]!.ToJsonString().Replace("\"namespace\":\"productplatform\",", "", StringComparison.Ordinal);
        Assert.Equal(rules.ToJsonString(), withoutNamespace);
    }

    private static void AssertAgree(IReadOnlyList<DeployedProcess> processes)
    {
        Assert.Equal(4, Deployments.Manifest.Count);
        Assert.Equal(Deployments.Manifest.OrderBy(process => process.Name), processes.OrderBy(process => process.Name));
    }
}
