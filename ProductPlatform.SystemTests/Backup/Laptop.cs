using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>A data directory with which a user calls <c>./run --production</c>, <c>backup</c> and <c>restore</c>.</summary>
internal sealed class Laptop : IDisposable
{
    private const string Password = "Generated-0001-words";

    private static readonly Dictionary<string, string?> Secrets = new()
    {
        ["Parameters__mysql-password"] = "mysql-of-the-test",
        ["Parameters__messaging-password"] = "broker-of-the-test",
        ["Parameters__admin-password"] = Password,
    };

    private readonly TemporaryData _temporary = new();

    public Uri Admin { get; } = new($"http://localhost:{LoopbackPort.Find()}");

    public Uri Shop { get; } = new($"http://localhost:{LoopbackPort.Find()}");

    /// <summary>The folder in which the user calls the commands.</summary>
    public string Home => _temporary.Folder;

    public string Data => Path.Combine(Home, "data");

    private string[] Settings =>
        ["--production", $"--DataDirectory={Data}", $"--Ports:AdminApi={Admin.Port}", $"--Ports:MainApi={Shop.Port}"];

    public async Task<PlatformProcess> StartAsync(params string[] settings)
    {
        var platform = Start(settings);
        try
        {
            await platform.WaitUntilReadyAsync();
            return platform;
        }
        catch
        {
            await platform.DisposeAsync();
            throw;
        }
    }

    public PlatformProcess Start(params string[] settings) =>
        PlatformProcess.Start(Secrets, [.. Settings, .. settings, $"--Ports:Dashboard={LoopbackPort.Find()}"]);

    public async Task<ShownProduct> AddProductAsync(int likes)
    {
        using var staff = new Visitor(Admin);
        Assert.Equal("/admin", await staff.SignInAsync("admin", Password));
        var product = await ShownProduct.AddAsync(staff, Shop);
        await product.LikeAsync(Shop, likes);
        return product;
    }

    /// <summary>Adds products without photos.</summary>
    public async Task AddProductsAsync(params string[] titles)
    {
        using var staff = new Visitor(Admin);
        Assert.Equal("/admin", await staff.SignInAsync("admin", Password));
        staff.Http.DefaultRequestHeaders.Authorization = new("Bearer", await staff.AddApiTokenAsync());
        using var shopper = new Visitor(Shop);
        foreach (var title in titles)
        {
            using var added = await staff.Http.PostAsJsonAsync("/api/v2/products", new { title });
            added.EnsureSuccessStatusCode();
            await Eventually.GetAsync(
                () => shopper.ReadAsync("/flask/api/products"),
                list => list.Contains(title, StringComparison.Ordinal)
            );
        }
    }

    /// <summary>Runs a command that must succeed, and returns the last line of its output.</summary>
    public async Task<string> RunAsync(params string[] command)
    {
        var result = await TryRunAsync(command);
        Assert.True(result.IsSuccess, result.StandardOutput + result.StandardError);
        Assert.DoesNotContain("Health check", result.StandardOutput, StringComparison.Ordinal);
        return result.StandardOutput.Trim().Split('\n')[^1];
    }

    public async Task<BufferedCommandResult> TryRunAsync(params string[] command)
    {
        var servers = ServerContainers.AreRequested ? "containers" : "native";
        if (!ServerContainers.AreRequested)
            Requires.NativeServers();
        return await Cli.Wrap(PlatformProcess.Command[0])
            .WithArguments([.. PlatformProcess.Command[1..], $"--Servers={servers}", .. Settings, .. command])
            .WithWorkingDirectory(Home)
            .WithEnvironmentVariables(variables => variables.Set(Secrets))
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
    }

    public void Dispose() => _temporary.Dispose();
}
