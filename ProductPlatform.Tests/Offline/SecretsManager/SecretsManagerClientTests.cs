using System.Net;
using Amazon.SecretsManager;
using Amazon.SecretsManager.Model;

namespace ProductPlatform.Tests.Offline.SecretsManager;

public sealed class SecretsManagerClientTests : IAsyncLifetime
{
    private const string Secret = """{"username":"app"}""";
    private SecretsServer _server = null!;

    public async Task InitializeAsync()
    {
        _server = await SecretsServer.StartAsync();
        _server.Put("db", Secret);
    }

    public async Task DisposeAsync() => await _server.DisposeAsync();

    [Fact]
    public async Task A_secret_is_read_with_a_valid_signature()
    {
        using var client = _server.Client();

        var secret = await client.GetSecretValueAsync(new GetSecretValueRequest { SecretId = "db" });

        Assert.Equal(Secret, secret.SecretString);
    }

    [Fact]
    public async Task The_response_contains_the_name_version_and_time_of_a_secret()
    {
        using var client = _server.Client();

        var secret = await client.GetSecretValueAsync(new GetSecretValueRequest { SecretId = "db" });

        Assert.Equal(("db", "v", "AWSCURRENT"), (secret.Name, secret.VersionId, secret.VersionStages!.Single()));
        Assert.Equal(new DateTime(2023, 11, 14, 22, 13, 20, 500, DateTimeKind.Utc), secret.CreatedDate);
    }

    [Fact]
    public async Task The_requested_version_is_sent()
    {
        _server.Put("db", "previous", "AWSPREVIOUS");
        using var client = _server.Client();

        var secret = await client.GetSecretValueAsync(new GetSecretValueRequest { SecretId = "db", VersionStage = "AWSPREVIOUS" });

        Assert.Equal("previous", secret.SecretString);
    }

    [Fact]
    public async Task A_wrong_key_is_rejected()
    {
        using var client = _server.Client(secretKey: "not the key");

        var refusal = await Assert.ThrowsAsync<AmazonSecretsManagerException>(() => Read(client, "db"));

        Assert.Equal(("InvalidSignatureException", HttpStatusCode.Forbidden), (refusal.ErrorCode, refusal.StatusCode));
    }

    [Fact]
    public async Task A_missing_secret_causes_a_ResourceNotFoundException()
    {
        using var client = _server.Client();

        var error = await Assert.ThrowsAsync<ResourceNotFoundException>(() => Read(client, "missing"));

        Assert.Equal("Secrets Manager can't find the specified secret value.", error.Message);
    }

    [Fact]
    public async Task A_secret_that_cannot_be_decrypted_causes_a_DecryptionFailureException()
    {
        _server.Fail("locked", 400, "DecryptionFailure");
        using var client = _server.Client();

        await Assert.ThrowsAsync<DecryptionFailureException>(() => Read(client, "locked"));
    }

    [Fact]
    public async Task The_exception_for_a_denied_request_has_the_error_code_of_the_service()
    {
        _server.Fail("forbidden", 400, "AccessDeniedException");
        using var client = _server.Client();

        var error = await Assert.ThrowsAsync<AmazonSecretsManagerException>(() => Read(client, "forbidden"));

        Assert.Equal("AccessDeniedException", error.ErrorCode);
    }

    [Fact]
    public async Task Errors_of_the_service_are_retried()
    {
        _server.FailOnce("db", 500, "InternalServiceError");
        using var client = _server.Client();

        var secret = await Read(client, "db");

        Assert.Equal(Secret, secret.SecretString);
        Assert.Equal(2, _server.Reads);
    }

    [Theory]
    [InlineData("us-east-2", false, "https://secretsmanager.us-east-2.amazonaws.com/")]
    [InlineData("cn-north-1", false, "https://secretsmanager.cn-north-1.amazonaws.com.cn/")]
    [InlineData("us-east-1", true, "https://secretsmanager-fips.us-east-1.amazonaws.com/")]
    public void The_region_determines_the_endpoint(string region, bool fips, string url)
    {
        var config = new AmazonSecretsManagerConfig
        {
            RegionEndpoint = Amazon.RegionEndpoint.GetBySystemName(region),
            UseFIPSEndpoint = fips,
        };

        var resolved = config.DetermineServiceOperationEndpoint(new(new GetSecretValueRequest()));

        Assert.Equal(url, resolved.URL.TrimEnd('/') + "/");
    }

    private static Task<GetSecretValueResponse> Read(AmazonSecretsManagerClient client, string name) =>
        client.GetSecretValueAsync(new GetSecretValueRequest { SecretId = name });
}
