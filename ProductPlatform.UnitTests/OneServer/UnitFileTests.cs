using ProductPlatform.Operations;
using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Settings;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests the systemd units of the services. <c>./test install</c> runs them.</summary>
public sealed class UnitFileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("productplatform-units-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("admin-api", "Admin.Api", "Admin.Worker", 8000)]
    [InlineData("admin-worker", "Admin.Worker", "Admin.Worker", 8001)]
    [InlineData("main-api", "Main.Api", "Main.Worker", 5000)]
    [InlineData("main-worker", "Main.Worker", "Main.Worker", 5001)]
    public void A_unit_of_the_archive_migrates_and_starts_its_program_in_any_folder(string name, string program, string worker, int port)
    {
        Units.WriteServices(new Release("/opt/my 100% shop"), _folder, "/etc/my 100%.env");

        var lines = Split(File.ReadAllText(Path.Combine(_folder, $"productplatform-{name}.service")));
        Assert.Equal(4, Directory.GetFiles(_folder).Length);
        Assert.Contains($"ExecStartPre=\"/opt/my 100%% shop/programs/{worker}/{worker}\" migrate", lines);
        Assert.Contains($"ExecStart=\"/opt/my 100%% shop/programs/{program}/{program}\"", lines);
        Assert.Contains($"WorkingDirectory=/opt/my 100%% shop/programs/{program}", lines);
        Assert.DoesNotContain("CapabilityBoundingSet=", lines);
        Assert.Contains("NoNewPrivileges=yes", lines);
        Assert.Contains("EnvironmentFile=/etc/my 100%%.env", lines);
        Assert.Contains($"Environment=ASPNETCORE_URLS=http://127.0.0.1:{port}", lines);
        Assert.Contains(lines, line => line.StartsWith("Environment=\"DOTNET_ROOT=/opt/my 100%% shop/dotnet\" ", StringComparison.Ordinal));
    }

    [Fact]
    public void The_warm_up_of_the_shop_has_more_views_than_a_method_needs_to_be_optimized()
    {
        Units.WriteServices(new Release("/opt/shop"), _folder, "/etc/shop.env");

        var words = File.ReadAllText(Path.Combine(_folder, "productplatform-main-api.service")).Split([' ', '=', '\r', '\n']);
        var threshold = Convert.ToInt32(words[Array.IndexOf(words, "DOTNET_TC_CallCountThreshold") + 1], 16);
        Assert.InRange(Convert.ToInt32(words[Array.IndexOf(words, "Catalogue__WarmUpViews") + 1], 10), threshold + 1, 2 * threshold);
    }

    [Fact]
    public void A_unit_of_an_installation_does_not_migrate_and_can_write_its_pictures()
    {
        var site = new Site("shop.example.com", "admin.example.com", "owner@example.com", WebServer.Caddy)
        {
            Ports = ServiceUnit.DefaultPorts.ToDictionary(port => port.Key, port => port.Value + 2),
        };
        var platform = new InstalledPlatform(new Release("/opt/shop"), site, new SettingsFile("Pictures__Folder=/srv/my pictures"));

        var lines = Split(platform.Unit.Create(Service.MainApi));

        Assert.DoesNotContain(lines, line => line.Contains("migrate", StringComparison.Ordinal));
        Assert.Contains("EnvironmentFile=/var/lib/productplatform-server/applied.env", lines);
        Assert.Contains("UnsetEnvironment=Server__CopyCommand Server__HeartbeatUrl", lines);
        Assert.Contains("Environment=ASPNETCORE_URLS=http://127.0.0.1:5002", lines);
        Assert.Contains("CapabilityBoundingSet=", lines);
        Assert.Contains("ReadWritePaths=\"/srv/my pictures\"", lines);
    }

    private static string[] Split(string unit) => unit.Replace('\\', '/').ReplaceLineEndings("\n").Split('\n');
}
