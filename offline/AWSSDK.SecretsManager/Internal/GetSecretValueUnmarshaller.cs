using System.Net;
using System.Text.Json;
using Amazon.Runtime;
using Amazon.Runtime.Internal;
using Amazon.Runtime.Internal.Transform;
using Amazon.Runtime.Internal.Util;
using Amazon.SecretsManager.Model;

namespace Amazon.SecretsManager.Internal;

/// <summary>Reads the response of GetSecretValue, and creates exceptions for error responses.</summary>
internal sealed class GetSecretValueUnmarshaller : JsonResponseUnmarshaller
{
    public static readonly GetSecretValueUnmarshaller Instance = new();

    public override AmazonWebServiceResponse Unmarshall(JsonUnmarshallerContext input)
    {
        var response = JsonSerializer.Deserialize<Response>(input.Stream)
            ?? throw new AmazonUnmarshallingException(
                input.ResponseData?.GetHeaderValue("x-amzn-RequestId"),
                "the body",
                new JsonException("The response is null.")
            );

        return new GetSecretValueResponse
        {
            ARN = response.ARN,
            CreatedDate = response.CreatedDate is { } seconds ? DateTime.UnixEpoch.AddSeconds(seconds) : null,
            Name = response.Name,
            SecretBinary = response.SecretBinary is { } bytes ? new MemoryStream(bytes) : null,
            SecretString = response.SecretString,
            VersionId = response.VersionId,
            VersionStages = response.VersionStages,
        };
    }

    public override AmazonServiceException UnmarshallException(
        JsonUnmarshallerContext input,
        Exception innerException,
        HttpStatusCode statusCode
    )
    {
        var reader = new StreamingUtf8JsonReader(input.Stream);
        var error = JsonErrorResponseUnmarshaller.GetInstance().Unmarshall(input, ref reader);
        error.InnerException = innerException;
        error.StatusCode = statusCode;
        return CreateException(error);
    }

    private static AmazonSecretsManagerException CreateException(ErrorResponse e) =>
        e.Code switch
        {
            "DecryptionFailure" => new DecryptionFailureException(e.Message, e.InnerException, e.Type, e.Code, e.RequestId, e.StatusCode),
            "InternalServiceError" => new InternalServiceErrorException(
                e.Message,
                e.InnerException,
                e.Type,
                e.Code,
                e.RequestId,
                e.StatusCode
            ),
            "InvalidParameterException" => new InvalidParameterException(
                e.Message,
                e.InnerException,
                e.Type,
                e.Code,
                e.RequestId,
                e.StatusCode
            ),
            "InvalidRequestException" => new InvalidRequestException(
                e.Message,
                e.InnerException,
                e.Type,
                e.Code,
                e.RequestId,
                e.StatusCode
            ),
            "ResourceNotFoundException" => new ResourceNotFoundException(
                e.Message,
                e.InnerException,
                e.Type,
                e.Code,
                e.RequestId,
                e.StatusCode
            ),
            _ => new AmazonSecretsManagerException(e.Message, e.InnerException, e.Type, e.Code, e.RequestId, e.StatusCode),
        };

    // Times are numbers of seconds since 1970, and binary values are base64.
    private sealed record Response(
        string? ARN,
        double? CreatedDate,
        string? Name,
        byte[]? SecretBinary,
        string? SecretString,
        string? VersionId,
        List<string>? VersionStages
    );
}
