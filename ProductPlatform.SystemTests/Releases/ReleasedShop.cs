using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Starts, fills and reads a shop with the arguments and routes that every release has.</summary>
/// <param name="secrets">The folder for the user secrets.</param>
internal sealed partial class ReleasedShop(string environment, string secrets) : IDisposable
{
    private const string MySqlPassword = "mysql-of-the-test";
    private const string Password = "generated-0001-words";

    private readonly int _mySqlPort = LoopbackPort.Find();
    private readonly Visitor _admin = new(new Uri($"http://localhost:{LoopbackPort.Find()}"));
    private readonly Visitor _shop = new(new Uri($"http://localhost:{LoopbackPort.Find()}"));

    internal RecordedClient Client => new(_admin.Http, _shop.Http);

    public void Dispose()
    {
        _admin.Dispose();
        _shop.Dispose();
    }

    internal PlatformProcess Start(string[] command, params string[] arguments) =>
        PlatformProcess.Start(
            CreateEnvironment(),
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

    internal async Task AddOwnerAsync(string checkout) =>
        await Cli.Wrap("dotnet")
            .WithArguments([
                Repository.ReleasedProgram(checkout, "Admin.Worker"),
                "create-superuser",
                "--no-input",
                "--username",
                "owner",
                "--email",
                "owner@example.com",
            ])
            .WithEnvironmentVariables(variables =>
                variables
                    .Set(CreateEnvironment())
                    .Set("Admin__Password", Password)
                    .Set(
                        "ConnectionStrings__admindb",
                        $"Server=127.0.0.1;Port={_mySqlPort};User ID=root;Password={MySqlPassword};Database=admindb"
                    )
            )
            .ExecuteBufferedAsync();

    /// <summary>Adds a liked product. Returns the path of its photo; null if the release has no uploads.</summary>
    internal async Task<string?> AddProductWithPhotoAsync()
    {
        using var form = new MultipartFormDataContent { { new ByteArrayContent(TestPictures.TurnedJpeg()), "file", "vase.jpg" } };
        using var uploaded = await _admin.Http.PostAsync("/api/pictures", form);
        var photo =
            uploaded.StatusCode == HttpStatusCode.NotFound
                ? null
                : (string?)(await uploaded.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonObject>())!["image"];
        await AddLikedProductAsync("Große Vase", photo ?? "/pictures/teapot.svg");
        return photo is null ? null : WithoutPort(photo);
    }

    /// <summary>Waits for the events of both directions.</summary>
    internal async Task AddLikedProductAsync(string title, string image)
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
    internal async Task<string[]> ReadAsync(string? photo) =>
        [
            WithoutPort(await _admin.ReadAsync("/api/products")),
            WithoutPort(await _shop.ReadAsync("/flask/api/products")),
            photo is null ? "" : Convert.ToHexString(await _shop.Http.GetByteArrayAsync(photo)),
        ];

    internal Task<string?> SignInAsync() => _admin.SignInAsync("owner", Password);

    /// <summary>Returns a new token of the signed-in owner.</summary>
    internal Task<string> AddTokenAsync() => _admin.AddApiTokenAsync();

    /// <summary>The addresses of photos have the shop's port, which differs between runs.</summary>
    private static string WithoutPort(string text) => LocalAddress().Replace(text, "");

    [GeneratedRegex(@"http://localhost:\d+", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex LocalAddress();

    private Dictionary<string, string?> CreateEnvironment() =>
        new()
        {
            ["ASPNETCORE_ENVIRONMENT"] = environment,
            ["DOTNET_ENVIRONMENT"] = environment,
            ["Api__AnonymousWrites"] = "true",
            ["SECRET_NAME"] = "",
            // The first releases send their health checks to a configured proxy.
            ["HTTP_PROXY"] = null,
            ["http_proxy"] = null,
            ["APPDATA"] = secrets,
        };
}
