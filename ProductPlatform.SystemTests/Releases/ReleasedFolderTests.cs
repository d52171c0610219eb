using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Fills the folder .data with <c>./run</c> of each commit in <c>eng/releases.txt</c>, and opens it with today's <c>./run</c>.</summary>
[Trait("Category", "Upgrade")]
public sealed class ReleasedFolderTests : IDisposable
{
    private const string MySqlPassword = "mysql-of-the-test";
    private const string Password = "generated-0001-words";

    private readonly TemporaryData _temporary = new();
    private readonly int _mySqlPort = LoopbackPort.Find();
    private readonly Visitor _admin = new(new Uri($"http://localhost:{LoopbackPort.Find()}"));
    private readonly Visitor _shop = new(new Uri($"http://localhost:{LoopbackPort.Find()}"));

    public static IEnumerable<object[]> Installations =>
        from release in ReleasedVersions.Commits
        from environment in (string[])["Production", "Development"]
        select new[] { release, environment };

    public void Dispose()
    {
        _admin.Dispose();
        _shop.Dispose();
        _temporary.Dispose();
    }

    [Theory]
    [MemberData(nameof(Installations))]
    public async Task The_data_of_a_release_opens_whole_or_the_start_names_the_option_that_opens_it(string release, string environment)
    {
        var checkout = Path.Combine(Requires.Preparation("RELEASES", "upgrade"), release);
        var data = Path.Combine(checkout, ".data");
        if (Directory.Exists(data))
            Directory.Delete(data, recursive: true);
        string[] stored;
        string? photo;
        await using (var old = Start(environment, [Path.Combine(checkout, "run")]))
        {
            await old.WaitUntilReadyAsync();
            photo = await FillAsync(checkout, environment);
            stored = await ReadAsync(photo);
        }

        // The next version is in another checkout, so the folder moves.
        var moved = Path.Combine(_temporary.Folder, ".data");
        await Cli.Wrap("mv").WithArguments([data, moved]).ExecuteAsync();
        List<string> arguments = [$"--AppHost:DefaultDataDirectory={moved}"];
        if (environment == "Production" && !Directory.Exists(Path.Combine(moved, "production")))
        {
            await using var refused = Start(environment, PlatformProcess.Command, [.. arguments]);
            Assert.Equal(1, await refused.WaitForExitAsync());
            Assert.Contains("To continue with it, add --DataSet=development.", refused.Output, StringComparison.Ordinal);
            arguments.Add("--DataSet=development");
        }

        await using var upgraded = Start(environment, PlatformProcess.Command, [.. arguments]);
        await upgraded.WaitUntilReadyAsync();
        Assert.Equal(stored, await ReadAsync(photo));
        Assert.Equal("/admin", await _admin.SignInAsync("owner", Password));
        await AddLikedProductAsync("After the upgrade", "/pictures/mug.svg");
    }

    private static string FindProgram(string checkout, string project) =>
        Path.Combine(checkout, project, "bin/Debug/net10.0", $"{project}.dll");

    /// <summary>Adds an account and a liked product. Returns the address of its photo; null if the release has no uploads.</summary>
    private async Task<string?> FillAsync(string checkout, string environment)
    {
        await Cli.Wrap("dotnet")
            .WithArguments([
                FindProgram(checkout, "Admin.Worker"),
                "create-superuser",
                "--no-input",
                "--username",
                "owner",
                "--email",
                "owner@example.com",
            ])
            .WithEnvironmentVariables(variables =>
                variables
                    .Set(CreateEnvironment(environment))
                    .Set("Admin__Password", Password)
                    .Set(
                        "ConnectionStrings__admindb",
                        $"Server=127.0.0.1;Port={_mySqlPort};User ID=root;Password={MySqlPassword};Database=admindb"
                    )
            )
            .ExecuteBufferedAsync();

        using var form = new MultipartFormDataContent { { new ByteArrayContent(TestPictures.TurnedJpeg()), "file", "vase.jpg" } };
        using var uploaded = await _admin.Http.PostAsync("/api/pictures", form);
        var photo =
            uploaded.StatusCode == HttpStatusCode.NotFound
                ? null
                : (string?)(await uploaded.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonObject>())!["image"];
        await AddLikedProductAsync("Große Vase", photo ?? "/pictures/teapot.svg");
        return photo;
    }

    /// <summary>Waits for the events of both directions.</summary>
    private async Task AddLikedProductAsync(string title, string image)
    {
        using var created = await _admin.Http.PostAsJsonAsync("/api/products", new { title, image });
        var id = (int)(await created.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonObject>())!["id"]!;
        await Eventually.IsTrueAsync(
            async () =>
            {
                using var liked = await _shop.PostWithoutTokenAsync($"/flask/api/products/{id}/like");
                return liked.IsSuccessStatusCode;
            },
            "the shop accepts a like",
            pause: TimeSpan.FromMilliseconds(250)
        );
        await Eventually.IsTrueAsync(
            async () => (int)(await _admin.Http.GetFromJsonAsync<JsonObject>($"/api/products/{id}"))!["likes"]! == 1,
            "Admin has counted the like"
        );
    }

    /// <summary>Returns the products of both services with their likes, and the content of the photo.</summary>
    private async Task<string[]> ReadAsync(string? photo) =>
        [
            await _admin.ReadAsync("/api/products"),
            await _shop.ReadAsync("/flask/api/products"),
            photo is null ? "" : Convert.ToHexString(await _shop.Http.GetByteArrayAsync(photo)),
        ];

    private Dictionary<string, string?> CreateEnvironment(string environment) =>
        new()
        {
            ["ASPNETCORE_ENVIRONMENT"] = environment,
            ["DOTNET_ENVIRONMENT"] = environment,
            ["Api__AnonymousWrites"] = "true",
            ["SECRET_NAME"] = "",
            // The first releases send their health checks to a configured proxy.
            ["HTTP_PROXY"] = null,
            ["http_proxy"] = null,
            // The user secrets are in this folder.
            ["APPDATA"] = _temporary.Folder,
        };

    private PlatformProcess Start(string environment, string[] command, params string[] arguments) =>
        PlatformProcess.Start(
            CreateEnvironment(environment),
            [
                "--DataDirectory=",
                $"--Parameters:mysql-password={MySqlPassword}",
                $"--Parameters:admin-password={Password}",
                $"--Ports:MySql={_mySqlPort}",
                $"--Ports:AdminApi={_admin.Http.BaseAddress!.Port}",
                $"--Ports:MainApi={_shop.Http.BaseAddress!.Port}",
                $"--Ports:Dashboard={LoopbackPort.Find()}",
                .. arguments,
            ],
            command
        );
}
