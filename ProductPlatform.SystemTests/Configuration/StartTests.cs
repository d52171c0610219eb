using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Configuration;

/// <summary>Tests that a process with an invalid configuration exits with one clear line.</summary>
public sealed class StartTests
{
    // A process starts without a connection to a server.
    private const string Database = "Server=127.0.0.1;Port=9;User ID=u;Password=p;Database=d";

    [Theory]
    [InlineData("Admin.Api", "Cors__Origins", "shop.example", "Cors:Origins: 'shop.example' is not an origin")]
    [InlineData("Admin.Api", "Cors__Origins__0", "https://shop.example/path", "Cors:Origins: 'https://shop.example/path' is not an origin")]
    [InlineData("Admin.Api", "Proxy__KnownNetworks", "10.0.0.0/33", "Proxy:KnownNetworks: '10.0.0.0/33' is neither")]
    [InlineData("Admin.Api", "Proxy__KnownProxies", "proxy", "Proxy:KnownProxies")]
    [InlineData("Admin.Api", "Proxy__PublicAddress", "admin.example", "Proxy:PublicAddress = 'admin.example' is not an address")]
    [InlineData("Admin.Api", "Proxy__Trusted", "127.0.0.1", "Proxy:Trusted does not exist")]
    [InlineData("Admin.Api", "Storefront__Address", "shop", "Storefront: ")]
    [InlineData("Admin.Api", "Api__AnonymousWriteNetworks", "office", "Api:AnonymousWriteNetworks: 'office'")]
    [InlineData("Admin.Worker", "Storefront__Address", "shop.example.com", "Storefront: ")]
    [InlineData("Admin.Api", "Api__AnonymousWrites", "perhaps", "'perhaps' at 'Api:AnonymousWrites'")]
    [InlineData("Admin.Api", "ConnectionStrings__messaging", "", "No broker is configured. Set ConnectionStrings__messaging")]
    [InlineData(
        "Main.Worker",
        "ConnectionStrings__messaging",
        "localhost:5672",
        "The broker's address is not valid. Set ConnectionStrings__messaging"
    )]
    [InlineData("Admin.Api", "Smtp__TlsMode", "ssl", "Write one of Auto, StartTls, Implicit.")]
    [InlineData("Main.Worker", "Logging__LogLevel__Default", "Verbose", "Write one of Trace, Debug, ")]
    [InlineData("Main.Api", "Proxy__Hops", "0", "Proxy:Hops = '0' is not a number from 1")]
    [InlineData("Main.Api", "LikeLimits__PagePerMinute", "0", "LikeLimits: The field PagePerMinute must be between 1 and")]
    [InlineData("Main.Api", "AdminUsers__MaxWaiting", "many", "'many' at 'AdminUsers:MaxWaiting'")]
    [InlineData("Main.Api", "AdminUsers__Resilience__Retry__MaxRetryAttempts", "0", "AdminUsers-standard: ")]
    [InlineData("Main.Worker", "DatabaseSecret__Timeout", "never", "'never' at 'DatabaseSecret:Timeout'")]
    [InlineData("Admin.Worker", "DatabaseSecret__Timeout", "01:00:00", "DatabaseSecret: ")]
    [InlineData("Main.Worker", "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT", "true", "Configuration error: ProductPlatform needs ICU.")]
    [InlineData("Admin.Api", "DOTNET_SYSTEM_GLOBALIZATION_INVARIANT", "true", "Configuration error: ProductPlatform needs ICU.")]
    public async Task An_invalid_setting_is_reported_in_one_line(string project, string key, string value, string expected)
    {
        var directory = Path.GetDirectoryName(Repository.Program(project))!;
        var ended = await Cli.Wrap("dotnet")
            .WithArguments(Path.Combine(directory, $"{project}.dll"))
            .WithWorkingDirectory(directory)
            .WithEnvironmentVariables(set =>
                set.Set("ASPNETCORE_URLS", "http://127.0.0.1:0")
                    .Set("ASPNETCORE_ENVIRONMENT", "Development")
                    .Set("ConnectionStrings__messaging", "amqp://127.0.0.1:9")
                    .Set(key, value)
            )
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();

        Assert.Equal(1, ended.ExitCode);
        Assert.Contains(
            expected,
            Assert.Single((ended.StandardOutput + ended.StandardError).Split('\n', StringSplitOptions.RemoveEmptyEntries)),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData(
        "Admin.Api",
        "RateLimits:SignInPerMinute is ignored: RateLimits has SignInsPerMinute, WritesPerMinute.",
        "Storefront:Url is ignored: Storefront has Address, ApiKeys.",
        "DatabaseSecret:Name is ignored: DatabaseSecret has "
    )]
    [InlineData(
        "Main.Api",
        "LikeLimits:PerMinute is ignored: LikeLimits has PagePerMinute, NewVisitorsPerHour, ApiPerSecond.",
        "AdminUsers:Url is ignored: AdminUsers has Address, Resilience, ",
        "AdminUsers:Resilience:Retry:Attempts is ignored: AdminUsers:Resilience:Retry has ShouldRetryAfterHeader, "
    )]
    public async Task An_unknown_key_causes_a_warning_with_the_valid_keys(string project, params string[] warnings)
    {
        await using var process = new ServiceProcess(
            project,
            [
                new("ASPNETCORE_ENVIRONMENT", "Development"),
                new("ConnectionStrings__messaging", "amqp://127.0.0.1:9"),
                new("ConnectionStrings__admindb", Database),
                new("ConnectionStrings__maindb", Database),
                .. warnings.Select(warning => KeyValuePair.Create(warning.Split(' ')[0].Replace(":", "__"), (string?)"1")),
            ]
        );

        await process.WaitUntilAliveAsync();

        foreach (var warning in warnings)
            await process.WaitForOutputAsync(warning);
        Assert.False(process.HasExited);
    }

    [Theory]
    [InlineData("Admin.Api")]
    [InlineData("Admin.Worker")]
    [InlineData("Main.Api")]
    [InlineData("Main.Worker")]
    public async Task A_process_without_a_database_keeps_running_and_is_unhealthy(string project)
    {
        await using var process = new ServiceProcess(
            project,
            [new("ConnectionStrings__messaging", "amqp://127.0.0.1:9"), new("SECRET_NAME", "")]
        );

        await process.WaitUntilAliveAsync();

        Assert.Contains("503", await process.RequestAsync(HttpMethod.Get, "/health"), StringComparison.Ordinal);
        await process.WaitForOutputAsync("No database is configured. Set ConnectionStrings__");
        Assert.DoesNotContain("BackgroundService failed", process.Output, StringComparison.Ordinal);
    }
}
