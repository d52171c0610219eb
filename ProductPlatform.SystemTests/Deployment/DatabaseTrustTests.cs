using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using MySqlConnector;

namespace ProductPlatform.SystemTests.Deployment;

/// <summary>
/// Tests that the deployments trust the certificates of Amazon RDS. Amazon's CAs issue no certificate for a test, so a test CA is added to
/// the file of the images.
/// </summary>
[Collection(TlsTests.Name)]
public sealed class DatabaseTrustTests(TlsServers tls)
{
    private const string FileInImages = "/app/rds-ca.pem";

    public static TheoryData<string> Targets => new("ECS", "Kubernetes", "Kubernetes migrations");

    [Theory]
    [MemberData(nameof(Targets))]
    public async Task The_certificate_of_the_database_is_verified_with_the_authorities_in_the_images(string target)
    {
        var authorities = await File.ReadAllTextAsync(Path.Combine(Deployments.Folder, "images", "rds-ca.pem"));
        var file = Path.Combine(Path.GetDirectoryName(tls.KnownCa)!, $"rds-{Guid.NewGuid():N}.pem");
        await File.WriteAllTextAsync(file, authorities + await File.ReadAllTextAsync(tls.KnownCa));
        (string, string)[] settings =
        [
            .. from setting in FindSettings(target)
            where setting.Key.StartsWith("SQL_", StringComparison.Ordinal)
            select (setting.Key, setting.Value == FileInImages ? file : setting.Value),
        ];

        await using var trusted = await ShopHost.StartAsync([await DatabaseAsync("localhost"), .. settings]);
        await using var wrongName = await ShopHost.StartAsync([await DatabaseAsync("127.0.0.1"), .. settings]);

        await ConnectAsync(trusted);
        var error = await Assert.ThrowsAnyAsync<Exception>(() => ConnectAsync(wrongName));
        Assert.Contains("it is issued for localhost", error.ToString(), StringComparison.Ordinal);
    }

    private static Dictionary<string, string> FindSettings(string target) =>
        target switch
        {
            "ECS" => Deployments.Stack()["Resources"]!["mainworkerTask"]!["Properties"]!["ContainerDefinitions"]![0]!["Environment"]!
                .AsArray()
                .ToDictionary(setting => $"{setting!["Name"]}", setting => $"{setting!["Value"]}"),
            "Kubernetes" => File.ReadAllLines(Path.Combine(Deployments.Folder, "kubernetes", "base", "settings.env"))
                .Select(line => line.Split('=', 2))
                .ToDictionary(line => line[0], line => line[1]),
            _ => Deployments.Yaml(Path.Combine(Deployments.Folder, "kubernetes", "base", "migrate", "jobs.yaml"))[0]["spec"]!["template"]![
                "spec"
            ]!["containers"]![0]!["env"]!
                .AsArray()
                .ToDictionary(setting => $"{setting!["name"]}", setting => $"{setting!["value"]}"),
        };

    private async Task<(string, string)> DatabaseAsync(string server) =>
        (
            "ConnectionStrings:shopdb",
            new MySqlConnectionStringBuilder(await tls.Servers.CreateDatabaseAsync()) { Server = server }.ConnectionString
        );

    private static async Task ConnectAsync(ShopHost host)
    {
        await using var scope = host.CreateScope();
        await scope.ServiceProvider.GetRequiredService<ShopContext>().Database.OpenConnectionAsync();
    }
}
