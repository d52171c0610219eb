using System.ComponentModel.DataAnnotations;
using System.Net.Sockets;
using System.Text.Json;
using Amazon;
using Amazon.Runtime;
using Amazon.SecretsManager;
using Amazon.SecretsManager.Model;

namespace ProductPlatform.Database.Credentials;

/// <summary>Options for reading the secret with the database credentials; configuration section <c>DatabaseSecret</c>.</summary>
public sealed class DatabaseSecretOptions
{
    public const string SectionName = "DatabaseSecret";

    /// <summary>The timeout for reading the secret, including retries and the start of the AWS SDK, which takes seconds on half a core. After
    /// it, the process continues without the secret.</summary>
    [Range(typeof(TimeSpan), "00:00:00.100", "00:01:00")]
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(15);

    /// <summary>How often the secret is read again. It is also read when the server rejects the password.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00")]
    public TimeSpan RefreshInterval { get; set; } = TimeSpan.FromMinutes(5);

    /// <summary>The delay before the next attempt after the secret could not be read.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00")]
    public TimeSpan RetryInterval { get; set; } = TimeSpan.FromSeconds(30);
}

/// <summary>Reads the address of the database from AWS Secrets Manager. In Production, the secret has a default name.</summary>
internal sealed class DatabaseSecret(
    string productionName,
    IConfiguration configuration,
    IHostEnvironment environment,
    IServiceProvider services,
    IOptions<DatabaseSecretOptions> options,
    TimeProvider time
)
{
    internal const string Current = "AWSCURRENT";

    /// <summary>Other staging labels whose credentials the server may accept during a rotation, the most likely first.</summary>
    internal static readonly string[] Alternatives = ["AWSPENDING", "AWSPREVIOUS"];

    /// <summary>The name of the secret; null when none is used. An empty <c>SECRET_NAME</c> disables it, also in Production.</summary>
    internal string? Name =>
        configuration["SECRET_NAME"] is { } name ? (string.IsNullOrWhiteSpace(name) ? null : name.Trim())
        : environment.IsProduction() ? productionName
        : null;

    internal string Region => GetRegion(configuration);

    /// <summary>Creates the AWS client. The SDK reads the credentials and <c>AWS_ENDPOINT_URL</c> itself.</summary>
    internal static AmazonSecretsManagerClient CreateClient(IServiceProvider services)
    {
        var region = GetRegion(services.GetRequiredService<IConfiguration>());
        return new AmazonSecretsManagerClient(
            new AmazonSecretsManagerConfig
            {
                RegionEndpoint = RegionEndpoint.GetBySystemName(region),
                // Requests are signed for a region. A custom endpoint doesn't define one.
                AuthenticationRegion = region,
                Timeout = services.GetRequiredService<IOptions<DatabaseSecretOptions>>().Value.Timeout,
            }
        );
    }

    /// <returns>The address, or a description of why the secret can't be used. Both are null when no secret is used.</returns>
    internal async Task<(DatabaseAddress? Address, string? Problem)> ReadAsync(string stage, CancellationToken cancellationToken)
    {
        if (Name is not { } name)
            return (null, null);

        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(options.Value.Timeout);
        try
        {
            var request = new GetSecretValueRequest { SecretId = name, VersionStage = stage };

            // The SDK looks for credentials synchronously and ignores the cancellation token.
            var secret = await Task.Run(
                    () => services.GetRequiredService<IAmazonSecretsManager>().GetSecretValueAsync(request, limit.Token),
                    limit.Token
                )
                .WaitAsync(options.Value.Timeout, time, cancellationToken);
            var values = new DatabaseValues(
                configuration,
                JsonSerializer.Deserialize<Dictionary<string, JsonElement>>(secret.SecretString ?? "")
            );
            if (values.Missing is { Count: > 0 } missing)
            {
                return (
                    null,
                    $"it lacks {string.Join(", ", missing.Select(value => value.InSecret))}. "
                        + $"Add the missing values, or set {string.Join(", ", missing.Select(value => value.Setting))}"
                );
            }

            var part = values.IsSecretIncomplete ? " with missing values from SQL_*" : "";
            return (new DatabaseAddress(values.ToConnection(), $"the secret '{name}' ({Region}, {stage}){part}", configuration), null);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            // Catch everything: the process continues with the last address or the settings.
            return (null, Explain(exception));
        }
    }

    /// <summary>Describes the problem without the exception's message, in which the remote service could send anything.</summary>
    private string Explain(Exception exception) =>
        exception switch
        {
            JsonException => "it must be a JSON object with username, password, host, port and dbname",
            ConfigurationException invalid => invalid.Message.TrimEnd('.'),
            ResourceNotFoundException => "it doesn't exist. Create it, or correct SECRET_NAME and AWS_REGION",
            AmazonSecretsManagerException { ErrorCode: "AccessDeniedException" } =>
                "access is denied. Allow secretsmanager:GetSecretValue for the role of this process, "
                    + "and kms:Decrypt if the secret has its own key",
            DecryptionFailureException => "it can't be decrypted. Check its KMS key",
            InvalidRequestException => "it is scheduled for deletion. Restore it, or set SECRET_NAME to another secret",
            TimeoutException or OperationCanceledException => $"the request timed out after {options.Value.Timeout.TotalSeconds:0.#} s. "
                + "Check the AWS credentials and the network connection to Secrets Manager",
            AmazonServiceException { ErrorCode: "ThrottlingException" } => "AWS refuses requests because there are too many",
            AmazonServiceException { ErrorCode: { Length: > 0 } code } =>
                $"AWS returned the error {code}. Check the AWS credentials and AWS_REGION",
            AmazonServiceException or HttpRequestException or SocketException or IOException =>
                "Secrets Manager can't be reached. Check the network connection and AWS_ENDPOINT_URL",
            AmazonClientException => "the AWS credentials or the address of Secrets Manager are missing. "
                + "Assign a role to the process, or set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
            _ => $"reading it failed with {exception.GetType().Name}",
        };

    private static string GetRegion(IConfiguration configuration) =>
        configuration["AWS_REGION"] is { Length: > 0 } region ? region : "us-east-2";
}
