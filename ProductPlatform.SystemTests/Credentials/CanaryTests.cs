using MySqlConnector;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Credentials;

/// <summary>
/// Runs all services with unique secrets and the most detailed logging while errors occur. No output may contain a secret: console,
/// responses, pages, health, metrics or exported telemetry.
/// </summary>
[Collection(TlsTests.Name)]
public sealed class CanaryTests(TlsServers tls) : IAsyncLifetime
{
    private CanaryPlatform _platform = null!;

    public async Task InitializeAsync() => _platform = await CanaryPlatform.CreateAsync(tls);

    public async Task DisposeAsync() => await _platform.DisposeAsync();

    [Fact]
    public async Task No_secret_leaks_with_valid_or_invalid_credentials()
    {
        var user = DatabaseAccounts.NewName();
        await _platform.MigrateAsync();
        await _platform.StartAsync(await _platform.BrokerAsync(user, _platform.Canaries.NewWithSpecialCharacters()));
        await _platform.WaitForHealthAsync("\"database\":{\"status\":\"healthy\"");
        await _platform.SendAllRequestsAsync();

        await tls.Servers.RabbitMqCtlAsync("change_password", user, _platform.Canaries.New());
        await tls.Servers.RabbitMqCtlAsync("close_all_user_connections", user, "changed");
        foreach (var (name, (accounts, account)) in _platform.Databases)
        {
            _platform.PutSecret(name, _platform.Canaries.New());
            await accounts.EndSessionsAsync(account);
        }

        await _platform.WaitForHealthAsync("\"database\":{\"status\":\"unhealthy\"");
        await _platform.WaitForOutputAsync("The broker rejected the user or password");
        await _platform.SendAllRequestsAsync();

        foreach (var name in _platform.Databases.Keys)
        {
            _platform.Secrets.Put(
                name,
                new
                {
                    username = "app",
                    password = _platform.Canaries.New(),
                    host = "nowhere.invalid",
                    dbname = "shop",
                }
            );
        }

        await _platform.SendAllRequestsAsync();

        foreach (var name in _platform.Databases.Keys)
            _platform.Secrets.Put(name, $"{{\"password\": {_platform.Canaries.New()}, ");
        await _platform.WaitForOutputAsync("it must be a JSON object");
        await _platform.SendAllRequestsAsync();

        await AssertNoSecretAsync();
    }

    [Fact]
    public async Task No_secret_leaks_without_access_to_the_secret_and_with_untrusted_servers()
    {
        foreach (var name in _platform.Databases.Keys)
            _platform.Secrets.Fail(name, 400, "AccessDeniedException");
        var broker = new UriBuilder(await _platform.BrokerAsync(DatabaseAccounts.NewName(), _platform.Canaries.NewWithSpecialCharacters()))
        {
            Scheme = "amqps",
            Port = tls.AmqpsPort,
        };
        var database = new MySqlConnectionStringBuilder(tls.Servers.MySqlConnectionString);
        await _platform.StartAsync(
            broker.Uri.AbsoluteUri,
            ("SQL_HOST", database.Server),
            ("SQL_PORT", $"{database.Port}"),
            ("SQL_USER", "nobody"),
            ("SQL_DATABASE", "shop"),
            ("SQL_SSL_MODE", "VerifyFull")
        );
        await _platform.WaitForHealthAsync("\"database\":{\"status\":\"unhealthy\"");
        await _platform.WaitForOutputAsync("access is denied");
        await _platform.WaitForOutputAsync("set Messaging__CaFile");
        await _platform.WaitForOutputAsync("set SQL_SSL_CA");
        await _platform.SendAllRequestsAsync();

        await AssertNoSecretAsync();
    }

    [Theory]
    [InlineData("RABBIT_MQ_URL", "amqp://app:12/{0}@127.0.0.1/vhost")]
    [InlineData("RABBIT_MQ_URL", "http://app:{0}@127.0.0.1")]
    [InlineData("RABBIT_MQ_URL", "{0}")]
    [InlineData("ConnectionStrings__admindb", "Server=127.0.0.1;User ID=app;Password=half;{0}=x")]
    [InlineData("ConnectionStrings__admindb", "Server=127.0.0.1;User ID=app;Password='{0}")]
    public async Task No_secret_leaks_from_an_invalid_setting(string setting, string value)
    {
        var text = value.Replace("{0}", _platform.Canaries.New(), StringComparison.Ordinal);
        _platform.Start(
            "Admin.Worker",
            $"amqp://app:{_platform.Canaries.New()}@127.0.0.1:1",
            [("SECRET_NAME", ""), ("SQL_PASSWORD", ""), (setting, text)]
        );
        await _platform.RequestAsync("/health", "/metrics");

        var output = await _platform.StopAsync();

        Assert.Contains("not ", output, StringComparison.Ordinal);
        Assert.Empty(_platform.Canaries.Find(output));
        Assert.Empty(_platform.Canaries.Find(_platform.Answers));
        Assert.Empty(_platform.Canaries.Find(_platform.Telemetry.All));
    }

    [Theory]
    [InlineData("{0}")]
    [InlineData("password='{0}'; more")]
    public void A_secret_is_found_as_plain_text_escaped_and_in_base64(string text)
    {
        var secret = _platform.Canaries.NewWithSpecialCharacters();
        string[] forms = [secret, Uri.EscapeDataString(secret), Convert.ToBase64String(System.Text.Encoding.UTF8.GetBytes(secret))];

        Assert.All(forms, form => Assert.Single(_platform.Canaries.Find(text.Replace("{0}", form, StringComparison.Ordinal))));
    }

    private async Task AssertNoSecretAsync()
    {
        await _platform.WaitForTelemetryAsync();

        var output = await _platform.StopAsync();

        // These messages prove that the log is detailed enough to contain passwords.
        Assert.Contains("Opening connection to database", output, StringComparison.Ordinal);
        Assert.Contains("Opening connection to database", _platform.Telemetry.All, StringComparison.Ordinal);
        Assert.Empty(_platform.Canaries.Find(output));
        Assert.Empty(_platform.Canaries.Find(_platform.Answers));
        Assert.Empty(_platform.Canaries.Find(_platform.Telemetry.All));
    }
}
