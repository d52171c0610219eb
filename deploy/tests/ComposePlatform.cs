using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.RegularExpressions;
using CliWrap;
using CliWrap.Buffered;

namespace ProductPlatform.ContainerTests;

/// <summary>Runs the platform of <c>deploy/compose.yaml</c> with separate data and secrets. Only one can run at a time.</summary>
public sealed class ComposePlatform : IAsyncLifetime
{
    private static readonly Regex RandomPart = new("[0-9a-f]{48}");
    private static readonly Regex FormToken = new("name=\"__RequestVerificationToken\"[^>]* value=\"([^\"]+)\"");
    private static readonly Regex ShownToken = new("<code id=\"token\">([^<]+)<");
    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("platform-");
    private readonly Dictionary<string, string?> _environment;

    public ComposePlatform()
    {
        var (shop, admin, ranking) = (FreePort(), FreePort(), FreePort());
        _environment = new Dictionary<string, string?>
        {
            ["VERSION"] = Docker.First,
            ["MAIN_API_PORT"] = $"{shop}",
            ["ADMIN_API_PORT"] = $"{admin}",
            ["RANKING_PORT"] = $"{ranking}",
        };
        Ranking = new Uri($"http://127.0.0.1:{ranking}");
        Shop = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{shop}") };
        Admin = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{admin}") };
    }

    /// <summary>The copy of <c>deploy</c>.</summary>
    internal string Folder => Path.Combine(_directory.FullName, "deploy");

    internal Uri Ranking { get; }

    internal HttpClient Shop { get; }

    internal HttpClient Admin { get; }

    /// <summary>The random part of every secret.</summary>
    internal IReadOnlyList<string> Secrets =>
        [
            .. Directory
                .EnumerateFiles(Path.Combine(Folder, "secrets"))
                .SelectMany(file => RandomPart.Matches(File.ReadAllText(file)))
                .Select(match => match.Value)
                .Distinct(),
        ];

    public async Task InitializeAsync()
    {
        // Use a copy, because make-secrets writes to the folder. The list of git excludes existing secrets of a user.
        var checkout = Path.GetDirectoryName(Docker.Setting("DEPLOY"))!;
        await (
            Cli.Wrap("git")
                .WithArguments(["ls-files", "-z", "--cached", "--others", "--exclude-standard", "deploy", "samples"])
                .WithWorkingDirectory(checkout)
            | Cli.Wrap("xargs").WithArguments(["-0", "cp", "--parents", "-t", _directory.FullName]).WithWorkingDirectory(checkout)
        ).ExecuteBufferedAsync();
        await MakeSecretsAsync();
        // Allow creating products without an account, as in Development.
        await File.WriteAllTextAsync(
            Path.Combine(Folder, "compose.override.yaml"),
            """services: { admin-api: { environment: { Api__AnonymousWrites: "true" } } }"""
        );

        await ComposeAsync("up", "--detach");
        // Create the users of the likes.
        await ComposeAsync("run", "--rm", "--env=ASPNETCORE_ENVIRONMENT=Development", "admin-migrate", "demo-data");
        await WaitUntilHealthyAsync("main-api", "admin-api", "main-worker", "admin-worker");
    }

    public async Task DisposeAsync()
    {
        await File.AppendAllTextAsync(
            Docker.Setting("COMPOSE_LOG"),
            (await TryComposeAsync("logs", "--no-color", "--timestamps")).StandardOutput
        );
        await TryComposeAsync("down", "--volumes", "--timeout=30");
        Shop.Dispose();
        Admin.Dispose();
        _directory.Delete(recursive: true);
    }

    internal async Task MakeSecretsAsync() => await Cli.Wrap(Path.Combine(Folder, "make-secrets")).ExecuteBufferedAsync();

    internal Task<string> ComposeAsync(params string[] arguments) => ComposeAsync(Docker.First, arguments);

    /// <summary>Runs a command with the images of a version. Throws an exception if the command fails.</summary>
    internal async Task<string> ComposeAsync(string version, string[] arguments)
    {
        var result = await Docker.TryAsync(new Dictionary<string, string?>(_environment) { ["VERSION"] = version }, Compose(arguments));
        return result.ExitCode == 0
            ? result.StandardOutput.Trim()
            : throw new InvalidOperationException(
                $"docker compose {string.Join(' ', arguments)}: {result.StandardError}{(await TryComposeAsync("logs", "--tail=20")).StandardOutput}"
            );
    }

    internal async Task<BufferedCommandResult> RestoreAsync(params string[] arguments) =>
        await Cli.Wrap(Path.Combine(Folder, "restore"))
            .WithArguments(arguments)
            .WithEnvironmentVariables(_environment)
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();

    internal Task<string> GetContainerAsync(string service) => ComposeAsync("ps", "--all", "--quiet", service);

    internal async Task<string> InspectAsync(string service, string format) =>
        await Docker.RunAsync("inspect", $"--format={format}", await GetContainerAsync(service));

    internal async Task WaitUntilHealthyAsync(params string[] services)
    {
        foreach (var service in services)
        {
            await Eventually.IsTrueAsync(
                async () => await InspectAsync(service, "{{.State.Health.Status}}") == "healthy",
                $"{service} is healthy",
                TimeSpan.FromMinutes(2)
            );
        }
    }

    internal async Task<int> CreateProductAsync(string title)
    {
        using var answer = await Admin.PostAsJsonAsync("/api/products", new { title, image = "/pictures/teapot.svg" });
        answer.EnsureSuccessStatusCode();
        return (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetInt32();
    }

    internal string ReadSecret(string name) => File.ReadAllText(Path.Combine(Folder, "secrets", name)).Trim();

    internal async Task<bool> CanSignInAsync(string name, string password)
    {
        using var browser = CreateBrowser();
        using var answer = await SubmitAsync(browser, "/admin/login", new("username", name), new("password", password));
        return answer.Headers.Location?.OriginalString == "/admin";
    }

    /// <summary>Creates an account, and an API token in its dashboard for each scope.</summary>
    internal async Task<List<string>> AddTokensAsync(params string[] scopes)
    {
        await ComposeAsync(
            "run",
            "--rm",
            "-T",
            "admin-migrate",
            "create-superuser",
            "--no-input",
            "--username=team",
            "--email=team@example.com"
        );
        using var browser = CreateBrowser();
        using var signedIn = await SubmitAsync(
            browser,
            "/admin/login",
            new("username", "team"),
            new("password", ReadSecret("admin-password"))
        );
        List<string> tokens = [];
        foreach (var scope in scopes)
        {
            using var added = await SubmitAsync(browser, "/admin/tokens/add", new("name", scope), new("scope", scope), new("days", "0"));
            tokens.Add(Assert.Single(ShownToken.Matches(await added.Content.ReadAsStringAsync())).Groups[1].Value);
        }

        return tokens;
    }

    internal Task<HttpResponseMessage> LikeAsync(int product) => Shop.PostAsync($"/flask/api/products/{product}/like", content: null);

    internal async Task<bool> IsInShopAsync(int product) =>
        (await Shop.GetFromJsonAsync<JsonElement>("/flask/api/products"))
            .EnumerateArray()
            .Any(row => row.GetProperty("id").GetInt32() == product);

    internal async Task<int> GetLikesAsync(int product) =>
        (await Admin.GetFromJsonAsync<JsonElement>($"/api/products/{product}")).GetProperty("likes").GetInt32();

    internal Task<BufferedCommandResult> TryComposeAsync(params string[] arguments) => Docker.TryAsync(_environment, Compose(arguments));

    private string[] Compose(string[] arguments) => ["compose", $"--project-directory={Folder}", .. arguments];

    private HttpClient CreateBrowser() => new(new SocketsHttpHandler { AllowAutoRedirect = false }) { BaseAddress = Admin.BaseAddress };

    private static async Task<HttpResponseMessage> SubmitAsync(
        HttpClient browser,
        string path,
        params KeyValuePair<string, string>[] fields
    )
    {
        var token = FormToken.Match(await browser.GetStringAsync(path)).Groups[1].Value;
        using var form = new FormUrlEncodedContent([.. fields, new("__RequestVerificationToken", token)]);
        return await browser.PostAsync(path, form);
    }

    private static int FreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }
}
