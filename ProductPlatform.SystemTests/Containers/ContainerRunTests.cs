using ProductPlatform.AppHost.Servers;
using ProductPlatform.AppHost.Storage;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Containers;

/// <summary>Tests that the data of <c>./run</c> with servers in containers is never lost.</summary>
[Trait("Category", "Containers")]
[Collection("Containers")]
public sealed class ContainerRunTests : IAsyncLifetime, IDisposable
{
    private const string Password = "generated-0001-words";
    private const int Likes = 3;

    /// <summary>Replaces the hash of the checkout's path, from which Aspire derives the names of volumes.</summary>
    private const string FirstCheckout = "--AppHostSha=1111111111";
    private const string SecondCheckout = "--AppHostSha=2222222222";

    private static readonly ContainerEngine Docker = new("docker");

    private readonly TemporaryData _temporary = new();
    private readonly Uri _admin = new($"http://localhost:{LoopbackPort.Find()}");
    private readonly Uri _shop = new($"http://localhost:{LoopbackPort.Find()}");

    private string Data => Path.Combine(_temporary.Folder, "data");

    private string OtherData => Path.Combine(_temporary.Folder, "other");

    private static string[] OtherPorts => [$"--Ports:AdminApi={LoopbackPort.Find()}", $"--Ports:MainApi={LoopbackPort.Find()}"];

    public Task InitializeAsync() => Task.FromResult(Requires.Preparation("TEST_SERVERS", "containers"));

    public Task DisposeAsync() => TemporaryData.DeleteVolumesAsync(_temporary.Folder);

    public void Dispose() => _temporary.Dispose();

    [Fact]
    public async Task The_data_survives_other_starts_beside_it_a_killed_AppHost_and_a_move()
    {
        ShownProduct product;
        await using (var first = Start(Data, FirstCheckout))
        {
            product = await FillAsync(first);

            await using var second = Start(Data, [FirstCheckout, .. OtherPorts]);
            await second.WaitUntilReadyAsync();
            second.AssertShown("this one has separate data");
            Assert.NotEqual(Installation.Read(Data).Volumes, Installation.Read(Path.Combine(Data, "2")).Volumes);

            _temporary.Add($"other/{Installation.FileName}", await File.ReadAllTextAsync(Path.Combine(Data, Installation.FileName)));
            await AssertRefusedAsync(Start(OtherData, OtherPorts), "are in use by another run");
            Directory.Delete(OtherData, recursive: true);

            await product.LikeAsync(_shop, Likes);
            await first.KillHostAsync();
        }

        Directory.Move(Data, OtherData);
        await using var moved = Start(OtherData, SecondCheckout);
        await moved.WaitUntilReadyAsync();
        await product.AssertFoundAsync(_admin, _shop, 2 * Likes);
    }

    [Fact]
    public async Task Volumes_without_a_record_are_adopted_and_missing_ones_are_reported()
    {
        var volumes = new VolumeNames("productplatform.apphost-1111111111-mysql-data", "productplatform.apphost-1111111111-messaging-data");
        await Docker.RunAsync("volume", "create", volumes.Database);
        await Docker.RunAsync("volume", "create", volumes.Broker);
        ShownProduct product;
        await using (var first = Start(Data, FirstCheckout))
            product = await FillAsync(first);
        Assert.Equal(volumes, Installation.Read(Data).Volumes);

        File.Move(Path.Combine(Data, Installation.FileName), Path.Combine(Data, "containers"));
        // A power failure leaves such a container.
        await Docker.RunAsync(
            "create",
            $"--name={volumes.Broker}",
            $"--volume={volumes.Broker}:/var/lib/rabbitmq",
            $"rabbitmq:{PlatformServers.RabbitMqImageTag}"
        );
        await using (var moved = Start(Data, SecondCheckout))
        {
            await moved.WaitUntilReadyAsync();
            await product.AssertFoundAsync(_admin, _shop, Likes);
        }

        await Docker.RunAsync("volume", "rm", volumes.Database);
        await AssertRefusedAsync(Start(Data), $"docker doesn't have: {volumes.Database}");
    }

    [Fact]
    public async Task A_refused_password_is_reported_and_can_be_reset_without_losing_data()
    {
        const string NewMySql = "--Parameters:mysql-password=an'other";
        const string NewBroker = "--Parameters:messaging-password=an\"other";
        ShownProduct product;
        await using (var first = Start(Data))
            product = await FillAsync(first);

        foreach (var (server, password) in new[] { ("mysql", NewMySql), ("messaging", NewBroker) })
        {
            await using var refused = Start(Data, password);
            await refused.WaitForOutputAsync("Ctrl-C stops");
            Assert.Matches($"not ready: {server} refuses the password.*\n.*--ResetPasswords=true", refused.Output);
            await refused.StopAsync(ProcessSignal.Interrupt);
            Assert.DoesNotContain("Exception", refused.Output, StringComparison.Ordinal);
        }

        await using (var reset = Start(Data, NewMySql, NewBroker, "--ResetPasswords=true"))
            await reset.WaitUntilReadyAsync();

        await using var later = Start(Data, NewMySql, NewBroker);
        await later.WaitUntilReadyAsync();
        await product.LikeAsync(_shop, Likes);
        await product.AssertFoundAsync(_admin, _shop, 2 * Likes);
    }

    private static async Task AssertRefusedAsync(PlatformProcess platform, string expected)
    {
        await using (platform)
        {
            Assert.Equal(1, await platform.WaitForExitAsync());
            platform.AssertShown(expected);
        }
    }

    private async Task<ShownProduct> FillAsync(PlatformProcess platform)
    {
        await platform.WaitUntilReadyAsync();
        using var staff = new Visitor(_admin);
        Assert.Equal("/admin", await staff.SignInAsync("admin", Password));
        var product = await ShownProduct.AddAsync(staff, _shop);
        await product.LikeAsync(_shop, Likes);
        return product;
    }

    /// <param name="data">The folder that takes the place of .data.</param>
    private PlatformProcess Start(string data, params string[] arguments) =>
        PlatformProcess.Start([
            "--DataDirectory=",
            $"--AppHost:DefaultDataDirectory={data}",
            "--Parameters:mysql-password=first",
            "--Parameters:messaging-password=first",
            $"--Parameters:admin-password={Password}",
            $"--Ports:AdminApi={_admin.Port}",
            $"--Ports:MainApi={_shop.Port}",
            $"--Ports:Dashboard={LoopbackPort.Find()}",
            .. arguments,
        ]);
}
