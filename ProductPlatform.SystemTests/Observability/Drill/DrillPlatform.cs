using System.Globalization;
using System.Text.Json;
using MySqlConnector;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Observability.Drill;

/// <summary>A quiet shop with one product: the four processes in Production, on servers of their own.</summary>
internal sealed class DrillPlatform : IAsyncDisposable
{
    internal const string Password = "password-of-the-drill";

    /// <summary>In the order of their start. Each process gets the addresses of the earlier ones.</summary>
    internal static readonly string[] Projects = ["Main.Worker", "Admin.Api", "Admin.Worker", "Main.Api"];

    private readonly string _directory = Directory.CreateTempSubdirectory("productplatform-drill-").FullName;
    private readonly HttpClient _client = new();
    private readonly Dictionary<string, int> _logStarts = [];
    private readonly Dictionary<string, string?> _settings = new()
    {
        ["ASPNETCORE_ENVIRONMENT"] = "Production",
        ["Monitoring__Environment"] = "staging",
        ["SECRET_NAME"] = "",
        ["Internal__Secret"] = Scenario.InternalSecret,
        ["Catalogue__WarmUpViews"] = "0",
        ["Consistency__Interval"] = "00:00:03",
        ["Messaging__DeliveryLimitPolicy"] = "true",
        ["Messaging__QueueAgeLimit"] = "00:00:05",
    };

    private SecretsServer? _secrets;
    private int _product;
    private int _price;

    internal ServerPair Servers { get; private set; } = null!;

    internal Scenario Data { get; private set; } = null!;

    internal Dictionary<string, ServiceProcess> Processes { get; } = [];

    /// <summary>The management ports by host name. They stay the same after a restart.</summary>
    internal Dictionary<string, int> Ports { get; } = Projects.ToDictionary(GetHostName, _ => LoopbackPort.Find());

    internal string Pictures => Path.Combine(_directory, "pictures");

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(Processes.Values.Select(process => process.DisposeAsync().AsTask()));
        if (_secrets is not null)
            await _secrets.DisposeAsync();
        if (Data is not null)
            await Data.DisposeAsync();
        if (Servers is not null)
            await Servers.DisposeAsync();
        _client.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    internal async Task StartAsync()
    {
        Servers = await ServerPair.StartAsync();
        Data = await Scenario.CreateAsync(Servers);
        _secrets = await SecretsServer.StartAsync();
        foreach (var (name, value) in _secrets.ClientVariables)
            _settings[name] = value;
        _settings["ConnectionStrings__admindb"] = await CreateAccountAsync(Data.AdminDatabase, "dashboard");
        _settings["ConnectionStrings__maindb"] = await CreateAccountAsync(Data.MainDatabase, "shop");
        _settings["ConnectionStrings__messaging"] = Data.Broker;
        _settings["Pictures__Folder"] = Directory.CreateDirectory(Pictures).FullName;
        foreach (var project in Projects)
            Start(project, []);
        await Task.WhenAll(Processes.Values.Select(process => process.WaitUntilAliveAsync()));

        await using (var admin = Data.OpenAdmin())
            _client.DefaultRequestHeaders.Authorization = new("Bearer", await admin.AddTokenAsync("products:write"));
        using var created = await _client.PostAsJsonAsync($"{Processes["Admin.Api"].Url}api/v2/products", new { title = "Kettle" });
        var product = await created.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>();
        _product = product.GetProperty("id").GetInt32();
        await ChangePriceAsync();
        await WaitForPriceAsync();
    }

    /// <summary>The process gets another address, so restart only those that no other one calls: Admin.Worker and Main.Api.</summary>
    internal async Task RestartAsync(string project, params (string Name, string? Value)[] changes)
    {
        await Processes[project].DisposeAsync();
        Start(project, changes);
        await Processes[project].WaitUntilAliveAsync();
    }

    internal async Task RunAsync(string project, params string[] arguments)
    {
        await using var command = new ServiceProcess(project, _settings, arguments);
        Assert.True(await command.WaitForExitAsync() == 0, command.Output);
    }

    internal async Task ChangePriceAsync()
    {
        _price++;
        using var changed = await _client.PatchAsJsonAsync(
            $"{Processes["Admin.Api"].Url}api/v2/products/{_product}",
            new { price = $"{_price}7.53" }
        );
        changed.EnsureSuccessStatusCode();
    }

    internal Task WaitForPriceAsync() =>
        Eventually.IsTrueAsync(
            async () =>
                (await Processes["Main.Api"].RequestAsync(HttpMethod.Get, $"/products/{_product}")).Contains(
                    $"{_price}7.53",
                    StringComparison.Ordinal
                ),
            "the shop shows the last price",
            pause: TimeSpan.FromMilliseconds(500)
        );

    internal async Task ExecuteAsync(string statement)
    {
        // A pooled connection could be from before a restart of the server.
        await using var connection = new MySqlConnection($"{Data.MainDatabase};Pooling=false");
        await connection.OpenAsync();
        await using var command = new MySqlCommand(statement, connection);
        await command.ExecuteNonQueryAsync();
    }

    internal async Task<string> ReadHealthAsync(string project)
    {
        try
        {
            using var answer = await _client.GetAsync($"http://127.0.0.1:{Ports[GetHostName(project)]}/health");
            return await answer.Content.ReadAsStringAsync();
        }
        catch (HttpRequestException exception)
        {
            return exception.Message;
        }
    }

    /// <summary>Returns the output since <see cref="SkipLogs"/>.</summary>
    internal string ReadLog(string project) => Processes[project].Output[_logStarts[project]..];

    internal void SkipLogs()
    {
        foreach (var (project, process) in Processes)
            _logStarts[project] = process.Output.Length;
    }

    private static string GetHostName(string project) => project.ToLowerInvariant().Replace('.', '-');

    /// <summary>The processes don't use root, because it can write to a read-only server.</summary>
    private static async Task<string> CreateAccountAsync(string database, string user)
    {
        await new DatabaseAccounts(database).CreateAsync(user, Password);
        return new MySqlConnectionStringBuilder(database) { UserID = user, Password = Password }.ConnectionString;
    }

    private void Start(string project, (string Name, string? Value)[] changes)
    {
        var host = GetHostName(project);
        var settings = new Dictionary<string, string?>(_settings)
        {
            ["Management__Port"] = Ports[host].ToString(CultureInfo.InvariantCulture),
        };
        foreach (var (name, value) in changes)
            settings[name] = value;
        Processes[project] = new ServiceProcess(project, settings);
        _logStarts[project] = 0;
        _settings[$"services__{host}__http__0"] = Processes[project].Url;
    }
}
