using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using CliWrap;

namespace ProductPlatform.ContainerTests;

/// <summary>Tests the images that <c>deploy/images/build</c> creates.</summary>
public sealed class ImageTests
{
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(30);

    public static TheoryData<string, string> Images =>
        new()
        {
            { "main-api", "Main.Api" },
            { "main-worker", "Main.Worker" },
            { "admin-api", "Admin.Api" },
            { "admin-worker", "Admin.Worker" },
        };

    [Theory]
    [MemberData(nameof(Images))]
    public async Task An_image_has_labels_with_its_source_and_runs_as_an_unprivileged_user(string image, string project)
    {
        using var inspected = JsonDocument.Parse(await Docker.RunAsync("image", "inspect", Docker.Image(image)));
        var config = inspected.RootElement[0].GetProperty("Config");

        var labels = config.GetProperty("Labels");
        Assert.Equal(Docker.Setting("REVISION"), labels.GetProperty("org.opencontainers.image.revision").GetString());
        Assert.Equal(Docker.Setting("SOURCE_URL"), labels.GetProperty("org.opencontainers.image.source").GetString());
        Assert.Equal(Docker.First, labels.GetProperty("org.opencontainers.image.version").GetString());
        Assert.Equal(project, labels.GetProperty("org.opencontainers.image.title").GetString());

        var user = config.GetProperty("User").GetString()!.Split(':')[0];
        Assert.True(int.Parse(user, CultureInfo.InvariantCulture) >= 10_000);
    }

    [Theory]
    [MemberData(nameof(Images))]
    public async Task A_service_runs_read_only_without_capabilities_as_any_user_and_stops_in_time(string image, string project)
    {
        var container = await Docker.RunAsync([
            "run",
            "--detach",
            "--network=none",
            "--read-only",
            "--tmpfs=/tmp",
            "--cap-drop=ALL",
            "--security-opt=no-new-privileges",
            "--user=23456:23456",
            "--env=SECRET_NAME=",
            "--env=ConnectionStrings__messaging=amqp://127.0.0.1:9",
            "--env=ConnectionStrings__maindb=Server=127.0.0.1;Port=9;User ID=main;Password=main;Database=main",
            "--env=ConnectionStrings__admindb=Server=127.0.0.1;Port=9;User ID=admin;Password=admin;Database=admin",
            Docker.Image(image),
        ]);
        try
        {
            // The service responds and reports that its database is unavailable.
            await Eventually.IsTrueAsync(
                async () =>
                {
                    var probe = await Docker.TryAsync("exec", container, "dotnet", $"/app/{project}.dll", "probe");
                    return probe.ExitCode == 1 && probe.StandardOutput.Contains("\"unhealthy\"", StringComparison.Ordinal);
                },
                $"{image} responds to its probe"
            );

            await Docker.RunAsync("stop", $"--time={GracePeriod.TotalSeconds}", container);
            // After the grace period, the engine would kill the process, and its exit code would be 137.
            Assert.Equal("0", await Docker.RunAsync("inspect", "--format={{.State.ExitCode}}", container));
        }
        finally
        {
            await Docker.TryAsync("rm", "--force", container);
        }
    }

    [Fact]
    public async Task Builds_are_reproducible()
    {
        var before = await GetFileHashesAsync(Docker.Image("main-api"));
        var after = await GetFileHashesAsync(Docker.Image("main-api", Docker.Second));

        Assert.Contains("Main.Api.dll", before.Keys);
        Assert.Empty(before.Except(after).Concat(after.Except(before)).Select(file => file.Key).Distinct());
    }

    [Theory]
    [MemberData(nameof(Images))]
    public async Task An_image_has_the_same_assemblies_as_the_archive(string image, string project)
    {
        var extracted = Directory.CreateTempSubdirectory();
        try
        {
            await Cli.Wrap("tar")
                .WithArguments(["-xf", Docker.Setting("ARCHIVE"), "-C", extracted.FullName, "--strip-components=1"])
                .ExecuteAsync();
            var inArchive = GetFileHashes(Path.Combine(extracted.FullName, "programs", project));
            var inImage = await GetFileHashesAsync(Docker.Image(image));

            Assert.Contains($"{project}.dll", inImage.Keys);
            // This image also has the programs of a backup.
            var additional = image == "admin-worker" ? [] : inImage.Except(inArchive);
            Assert.DoesNotContain(inArchive.Except(inImage).Concat(additional), file => Path.GetExtension(file.Key) == ".dll");
        }
        finally
        {
            extracted.Delete(recursive: true);
        }
    }

    [Theory]
    [MemberData(nameof(Images))]
    public async Task The_bill_of_materials_lists_every_package_of_the_image(string image, string project)
    {
        using var dependencies = JsonDocument.Parse(await ReadAsync(Docker.Image(image), $"{project}.deps.json"));
        using var materials = JsonDocument.Parse(
            await File.ReadAllTextAsync(Path.Combine(Docker.Setting("MATERIALS"), $"{image}.cdx.json"))
        );

        var packages = dependencies
            .RootElement.GetProperty("libraries")
            .EnumerateObject()
            .Where(library => library.Value.GetProperty("type").GetString() == "package")
            .Select(library => library.Name);
        var listed = materials
            .RootElement.GetProperty("components")
            .EnumerateArray()
            .Select(component => $"{component.GetProperty("name").GetString()}/{component.GetProperty("version").GetString()}")
            .ToHashSet(StringComparer.OrdinalIgnoreCase);

        Assert.NotEmpty(packages);
        Assert.DoesNotContain(packages, package => !listed.Contains(package));
    }

    /// <summary>Returns the hashes of the application's files in an image, by path.</summary>
    private static Task<Dictionary<string, string>> GetFileHashesAsync(string image) => WithApplicationAsync(image, GetFileHashes);

    private static Dictionary<string, string> GetFileHashes(string directory) =>
        Directory
            .EnumerateFiles(directory, "*", SearchOption.AllDirectories)
            .ToDictionary(
                file => Path.GetRelativePath(directory, file),
                file => Convert.ToHexString(SHA256.HashData(File.ReadAllBytes(file)))
            );

    private static Task<string> ReadAsync(string image, string file) =>
        WithApplicationAsync(image, directory => File.ReadAllText(Path.Combine(directory, file)));

    private static async Task<T> WithApplicationAsync<T>(string image, Func<string, T> read)
    {
        var copy = Directory.CreateTempSubdirectory();
        var container = await Docker.RunAsync("create", image);
        try
        {
            await Docker.RunAsync("cp", $"{container}:/app/.", copy.FullName);
            return read(copy.FullName);
        }
        finally
        {
            await Docker.TryAsync("rm", container);
            copy.Delete(recursive: true);
        }
    }
}
