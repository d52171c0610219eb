using ProductPlatform.AppHost.Servers;
using ProductPlatform.SystemTests.Pictures;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Containers;

/// <summary>Follows the steps of docs/deploy/manifest.md.</summary>
[Trait("Category", "Containers")]
[Collection("Containers")]
public sealed class ManifestDeploymentTests
{
    private const int Likes = 5;

    [Fact]
    public async Task A_deployment_from_the_manifest_keeps_everything_when_all_containers_are_replaced_while_events_wait()
    {
        await using var deployment = await ManifestDeployment.CreateAsync();
        await using var bucket = await BucketServer.StartAsync(await deployment.GetGatewayAsync());
        deployment.Parameters["pictures-bucket"] = "pictures";
        deployment.Parameters["pictures-endpoint"] = bucket.Address;
        deployment.Parameters["pictures-access-key"] = "key";
        deployment.Parameters["pictures-secret-key"] = "secret";
        await deployment.DeployAsync();
        var product = await FillUntilEventsWaitAsync(deployment);

        await deployment.DeployAsync();

        await AssertFoundAsync(deployment, product);
        using var client = new Visitor(deployment.Admin);
        Assert.StartsWith(deployment.Shop.ToString(), product.Image, StringComparison.Ordinal);
        Assert.Equal(401, await client.StatusAsync("/api/products?visible=false"));
        Assert.Equal(404, await client.StatusAsync("/metrics"));
        foreach (var name in deployment.Runnable)
            Assert.DoesNotContain("SECRET_NAME", await deployment.ReadLogAsync(name), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_existing_deployment_keeps_its_queues_and_its_pictures_with_the_documented_parameters()
    {
        await using var deployment = await ManifestDeployment.CreateAsync();
        // The existing broker has a fixed host name instead of a node name.
        deployment.Resources["messaging"]!["env"]!.AsObject().Remove("RABBITMQ_NODENAME");
        deployment.Options["messaging"] = ["--hostname=broker-0"];
        using var pictures = new TemporaryData();
        await MountPicturesAsync(deployment, pictures.Folder);
        await deployment.DeployAsync();
        var product = await FillUntilEventsWaitAsync(deployment);

        deployment.Resources = ManifestDeployment.ReadResources();
        deployment.Parameters["messaging-node-name"] = (await deployment.ExecuteAsync("messaging", "rabbitmqctl", "eval", "node()."))[0]
            .Trim('\'');
        await deployment.DeployAsync();

        await AssertFoundAsync(deployment, product);
    }

    private static async Task MountPicturesAsync(ManifestDeployment deployment, string folder)
    {
        var mount = $"--volume={folder}:/pictures";
        await new ContainerEngine("docker").RunAsync(
            "run",
            "--rm",
            mount,
            $"mysql:{PlatformServers.MySqlImageTag}",
            "chown",
            "10001",
            "/pictures"
        );
        foreach (var name in (string[])["admin-api", "admin-worker", "main-api"])
            deployment.Options[name] = [mount];
    }

    /// <summary>Adds a product, stops the workers, and leaves likes and a second product in the queues.</summary>
    private static async Task<ShownProduct> FillUntilEventsWaitAsync(ManifestDeployment deployment)
    {
        await deployment.RunAsync("admin-migrate", "create-superuser", "--no-input", "--username", "admin", "--email", "you@example.com");
        using var staff = new Visitor(deployment.Admin);
        Assert.Equal("/admin", await staff.SignInAsync("admin", deployment.Parameters["admin-password"]));
        var product = await ShownProduct.AddAsync(staff, deployment.Shop);

        await deployment.RemoveAsync("admin-worker", "main-worker");
        await product.LikeAsync(deployment.Shop, Likes);
        Assert.Equal(302, await staff.PostStatusAsync("/admin/products/add", ("title", "Kettle"), ("image", "/pictures/teapot.svg")));
        await Eventually.IsTrueAsync(
            async () =>
            {
                var queues = await deployment.ExecuteAsync("messaging", "rabbitmqctl", "--quiet", "list_queues", "name", "messages");
                return queues.Contains($"admin\t{Likes}") && queues.Contains("main\t1");
            },
            "the events are in the queues"
        );
        return product;
    }

    private static async Task AssertFoundAsync(ManifestDeployment deployment, ShownProduct product)
    {
        await product.AssertFoundAsync(deployment.Admin, deployment.Shop, Likes);
        using var shopper = new Visitor(deployment.Shop);
        await Eventually.IsTrueAsync(
            async () => (await shopper.ReadAsync("/flask/api/products")).Contains("Kettle", StringComparison.Ordinal),
            "the shop has the product that waited"
        );
    }
}
