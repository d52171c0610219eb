using System.Net;
using Amazon;
using Amazon.Runtime;
using Amazon.S3;
using Amazon.S3.Model;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Pictures;

/// <summary>Stores pictures in an S3 bucket or in a bucket of a compatible service.</summary>
internal sealed class BucketStorage(PictureOptions options) : IPictureStorage, IDisposable
{
    /// <summary>The status 404 alone can also mean that the bucket or the endpoint is wrong.</summary>
    private const string MissingFile = "NoSuchKey";

    // Creating the client fails while the SDK finds no region or credentials. This mode doesn't keep the exception.
    private readonly Lazy<AmazonS3Client> _client = new(() => CreateClient(options), LazyThreadSafetyMode.PublicationOnly);

    internal static bool IsFull(Exception exception) =>
        exception
            is AmazonServiceException { StatusCode: HttpStatusCode.InsufficientStorage }
                or AmazonServiceException { ErrorCode: "QuotaExceeded" or "XMinioAdminBucketQuotaExceeded" };

    private static AmazonS3Client CreateClient(PictureOptions options)
    {
        var config = new AmazonS3Config
        {
            // Many compatible services don't support the checksums that the SDK adds by default.
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,
            MaxErrorRetry = 2,
        };
        if (options.Endpoint is { } endpoint)
        {
            config.ServiceURL = endpoint;
            config.AuthenticationRegion = options.Region ?? "us-east-1";
            // The host names of most compatible services don't contain the bucket.
            config.ForcePathStyle = true;
        }
        else if (options.Region is { } region)
        {
            config.RegionEndpoint = RegionEndpoint.GetBySystemName(region);
        }

        return options.AccessKey is { } key
            ? new AmazonS3Client(new BasicAWSCredentials(key, options.SecretKey), config)
            : new AmazonS3Client(config);
    }

    public async Task<Stream?> OpenAsync(string file, CancellationToken cancellationToken)
    {
        try
        {
            using var response = await _client.Value.GetObjectAsync(options.Bucket, file, cancellationToken);
            var content = new MemoryStream();
            await response.ResponseStream.CopyToAsync(content, cancellationToken);
            content.Position = 0;
            return content;
        }
        catch (AmazonS3Exception exception) when (exception.ErrorCode == MissingFile)
        {
            return null;
        }
    }

    public async Task SaveAsync(string file, byte[] content, CancellationToken cancellationToken)
    {
        using var stream = new MemoryStream(content, writable: false);
        await _client.Value.PutObjectAsync(
            new PutObjectRequest
            {
                BucketName = options.Bucket,
                Key = file,
                InputStream = stream,
                ContentType = PictureName.GetMediaType(file),
                UseChunkEncoding = false,
            },
            cancellationToken
        );
    }

    public async Task DeleteAsync(string file, CancellationToken cancellationToken)
    {
        try
        {
            await _client.Value.DeleteObjectAsync(options.Bucket, file, cancellationToken);
        }
        catch (AmazonS3Exception exception) when (exception.ErrorCode == MissingFile)
        {
            // Unlike S3, Google Cloud Storage reports the deletion of a missing file as an error.
        }
    }

    public void Dispose()
    {
        if (_client.IsValueCreated)
            _client.Value.Dispose();
    }
}
