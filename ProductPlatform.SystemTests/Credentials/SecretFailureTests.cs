using Microsoft.Extensions.Logging;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Credentials;

/// <summary>Tests errors when reading the secret. The process must continue and log instructions once.</summary>
public sealed class SecretFailureTests : IAsyncLifetime
{
    private const string Canary = "canary-5f2a";

    private static readonly (string Key, string Value)[] Settings =
    [
        ("SECRET_NAME", "shop"),
        ("SQL_USER", "set-user"),
        ("SQL_PASSWORD", "set-pass"),
        ("SQL_HOST", "set-host"),
        ("SQL_DATABASE", "set-db"),
        ("DatabaseSecret:Timeout", "00:01:00"),
    ];

    private SecretsServer _secrets = null!;

    public async Task InitializeAsync() => _secrets = await SecretsServer.StartAsync();

    public async Task DisposeAsync() => await _secrets.DisposeAsync();

    [Theory]
    [InlineData("missing", "it doesn't exist")]
    [InlineData("denied", "Allow secretsmanager:GetSecretValue")]
    [InlineData("undecipherable", "Check its KMS key")]
    [InlineData("deleted", "it is scheduled for deletion")]
    [InlineData("slow", "the request timed out after 3 s")]
    [InlineData("failing", "AWS returned the error InternalServiceError")]
    [InlineData("not JSON", "it must be a JSON object")]
    [InlineData("a list", "it must be a JSON object")]
    [InlineData("binary", "it must be a JSON object")]
    [InlineData("empty", "it must be a JSON object")]
    [InlineData("half filled", "it lacks dbname")]
    public async Task The_settings_are_used_instead_and_one_warning_has_instructions(string fault, string advice)
    {
        Break(fault);
        var settings = fault switch
        {
            "half filled" => Settings
                .Where(setting => setting.Key != "SQL_DATABASE")
                .Append(("ConnectionStrings:shopdb", "Server=set-host")),
            "slow" => Settings.Append(("DatabaseSecret:Timeout", "00:00:03")),
            _ => Settings,
        };

        await using var host = await ShopHost.StartAsync(_secrets.Client(), [.. settings]);

        Assert.Equal("set-host", host.Address.Server);
        Assert.Contains(
            advice,
            Assert.Single(host.Log.PlatformMessages(LogLevel.Warning), warning => warning.Contains("'shop'", StringComparison.Ordinal)),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(Canary, host.Log.All(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Rejected_AWS_credentials_are_reported()
    {
        await using var host = await ShopHost.StartAsync(_secrets.Client(secretKey: "not the key"), Settings);

        Assert.Equal("set-host", host.Address.Server);
        Assert.Contains(
            "AWS returned the error InvalidSignatureException",
            Assert.Single(host.Log.PlatformMessages(LogLevel.Warning)),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_process_starts_although_the_secrets_service_is_unavailable()
    {
        var client = _secrets.Client();
        await _secrets.DisposeAsync();

        await using var host = await ShopHost.StartAsync(client, [.. Settings, ("DatabaseSecret:Timeout", "00:00:02")]);

        Assert.Equal("set-host", host.Address.Server);
        // The SDK repeats a refused connection, so the timeout can come first.
        Assert.Matches("can't be reached|timed out after 2 s", Assert.Single(host.Log.PlatformMessages(LogLevel.Warning)));
    }

    [Fact]
    public async Task Not_every_context_reads_the_secret_again_after_an_error()
    {
        _secrets.Fail("shop", 400, "AccessDeniedException");
        await using var host = await ShopHost.StartAsync(_secrets.Client(), [.. Settings, ("DatabaseSecret:RetryInterval", "01:00:00")]);

        for (var i = 0; i < 20; i++)
            Assert.Equal("set-host", host.Address.Server);

        Assert.Equal(1, _secrets.Reads);
    }

    [Fact]
    public async Task A_secret_that_becomes_available_is_used_without_a_restart()
    {
        _secrets.Fail("shop", 400, "AccessDeniedException");
        await using var host = await ShopHost.StartAsync(_secrets.Client(), [.. Settings, ("DatabaseSecret:RetryInterval", "00:00:01")]);

        _secrets.Put("shop", Secret("sec-pass"));

        await Eventually.IsTrueAsync(() => Task.FromResult(host.Address.Password == "sec-pass"), "the secret's password is used");
    }

    [Fact]
    public async Task A_changed_secret_is_used_after_the_refresh_interval()
    {
        _secrets.Put("shop", Secret("first"));
        await using var host = await ShopHost.StartAsync(_secrets.Client(), [.. Settings, ("DatabaseSecret:RefreshInterval", "00:00:01")]);

        _secrets.Put("shop", Secret("second"));

        await Eventually.IsTrueAsync(() => Task.FromResult(host.Address.Password == "second"), "the new password is used");
    }

    [Fact]
    public async Task The_last_secret_stays_in_use_if_it_cannot_be_read_again()
    {
        _secrets.Put("shop", Secret("last-good"));
        await using var host = await ShopHost.StartAsync(
            _secrets.Client(),
            [.. Settings, ("DatabaseSecret:RefreshInterval", "00:00:01"), ("DatabaseSecret:RetryInterval", "00:00:01")]
        );

        _secrets.Fail("shop", 400, "AccessDeniedException");
        var reads = _secrets.Reads;
        await Eventually.IsTrueAsync(() => Task.FromResult(_secrets.Reads >= reads + 3), "the secret is read again");

        Assert.Equal("last-good", host.Address.Password);
        Assert.Single(host.Log.PlatformMessages(LogLevel.Warning));
    }

    private void Break(string fault)
    {
        switch (fault)
        {
            case "missing":
                break;
            case "denied":
                _secrets.Fail("shop", 400, "AccessDeniedException");
                break;
            case "undecipherable":
                _secrets.Fail("shop", 400, "DecryptionFailure");
                break;
            case "deleted":
                _secrets.Fail("shop", 400, "InvalidRequestException");
                break;
            case "slow":
                _secrets.Hang("shop");
                break;
            case "failing":
                _secrets.Fail("shop", 400, "InternalServiceError");
                break;
            case "not JSON":
                _secrets.Put("shop", $"{{\"password\": {Canary}");
                break;
            case "a list":
                _secrets.Put("shop", $"[\"{Canary}\"]");
                break;
            case "binary":
                _secrets.PutBinary("shop");
                break;
            case "empty":
                _secrets.Put("shop", "");
                break;
            case "half filled":
                _secrets.Put(
                    "shop",
                    new
                    {
                        username = "u",
                        password = Canary,
                        host = "h",
                    }
                );
                break;
            default:
                throw new ArgumentOutOfRangeException(nameof(fault), fault, null);
        }
    }

    private static object Secret(string password) =>
        new
        {
            username = "sec-user",
            password,
            host = "sec-host",
            port = 3300,
            dbname = "sec-db",
        };
}
