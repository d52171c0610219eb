using Admin.Api.OpenApi;
using Microsoft.AspNetCore.Http.Features;

namespace Admin.Api.Pictures;

/// <param name="Image">The URL of the picture, for the image of a product.</param>
/// <param name="Small">The URL of the small picture, at most 400 pixels wide and high.</param>
/// <param name="Width">The width of the picture in pixels.</param>
internal sealed record PictureBody(string Image, string Small, int Width, int Height);

internal static class PictureEndpoints
{
    private const string Formats = "Send a JPEG, HEIC, PNG, WebP, GIF or AVIF file";
    private const string FileField = "file";

    internal static void AddPictures(this WebApplicationBuilder builder)
    {
        builder.AddPictureUploads();
        builder.Services.AddScoped<IPictureAccess, PictureAccess>();
    }

    internal static void MapPictures(this IEndpointRouteBuilder app) =>
        app.MapPost("/api/pictures", CreateAsync)
            .WithTags("Pictures")
            .RequireWriteAccess()
            .WithMetadata(new RequestSizeLimitAttribute(PictureLimits.MaxRequestBytes))
            .WithName("createPicture")
            .WithSummary("Upload a picture")
            .WithDescription(
                "Use the returned image for products. Pictures that no product uses are deleted after some time. "
                    + "A JPEG file has at most 64 MB and 200 megapixels, another file 25 MB and 50 megapixels."
            )
            .Produces<PictureBody>(201)
            .DescribePicture()
            .DescribeResponseHeader("Location", "The picture's path.", "/pictures/0123456789abcdef0123456789abcdef.webp", 201);

    private static async Task<IResult> CreateAsync(HttpContext context, PictureUploads uploads, CancellationToken cancellationToken)
    {
        try
        {
            var file = await BufferAsync(context.Request, cancellationToken);
            var fileName = context.Request.HasFormContentType ? context.Request.Form.Files[FileField]?.FileName : null;
            var picture = await uploads.SaveAsync(TokenPolicy.GetActor(context), file, fileName, cancellationToken);
            context.Response.Headers.Location = $"{context.Request.PathBase}/pictures/{picture.Name}.webp";
            return new CompactJsonResult<PictureBody>(
                new PictureBody(uploads.GetAddress(picture.Name), uploads.GetSmallAddress(picture.Name), picture.Width, picture.Height),
                StatusCodes.Status201Created
            );
        }
        catch (PictureException exception)
        {
            if (exception.Fault == PictureFault.Unavailable)
                context.Response.Headers.RetryAfter = "5";
            return ToError(exception.Fault);
        }
    }

    private static async Task<Stream> BufferAsync(HttpRequest request, CancellationToken cancellationToken)
    {
        try
        {
            return await ReadAsync(request, cancellationToken);
        }
        catch (Exception exception) when (RequestBuffers.IsFailure(exception))
        {
            RequestBuffers.ReportFailure(request.HttpContext, exception);
            throw new PictureException(PictureFault.Unavailable, exception);
        }
    }

    /// <summary>Returns the file of a multipart form or the whole body. Large files are buffered on the disk.</summary>
    /// <exception cref="ApiException">The request has no file, or another media type.</exception>
    private static async Task<Stream> ReadAsync(HttpRequest request, CancellationToken cancellationToken)
    {
        if (request.ContentLength > PictureLimits.MaxRequestBytes)
            throw new PictureException(PictureFault.TooManyBytes);

        var type = ContentType.Parse(request.ContentType);
        if (request.HasFormContentType && type.Matches("multipart/form-data"))
        {
            try
            {
                await FormText.CheckAsync(request, FormText.DefaultMaxBytes, cancellationToken);
                var form = await request.ReadFormAsync(
                    new FormOptions { MultipartBodyLengthLimit = PictureLimits.MaxRequestBytes },
                    cancellationToken
                );
                return form.Files[FileField] switch
                {
                    null => throw Invalid("No file was submitted."),
                    { Length: 0 } => throw Invalid("The submitted file is empty."),
                    var file => file.OpenReadStream(),
                };
            }
            catch (IOException exception) when (exception is not BadHttpRequestException && !RequestBuffers.IsFailure(exception))
            {
                throw new ApiException("Multipart form parse error - The body ends before its closing boundary.");
            }
            catch (InvalidDataException exception)
            {
                throw new ApiException($"Multipart form parse error - {exception.Message}");
            }
        }

        if (
            type.MediaType is not ("" or "application/octet-stream")
            && !type.MediaType.StartsWith("image/", StringComparison.OrdinalIgnoreCase)
        )
        {
            throw new ApiException(
                new ApiError(
                    StatusCodes.Status415UnsupportedMediaType,
                    $"Unsupported media type \"{request.ContentType}\" in request. {Formats} as the body, or as the field \"{FileField}\" of a "
                        + "multipart/form-data request."
                )
            );
        }

        request.EnableBuffering();
        await request.Body.CopyToAsync(Stream.Null, cancellationToken);
        return request.Body.Length == 0 ? throw Invalid("No file was submitted.") : request.Body;
    }

    private static ApiException Invalid(string message) => new(ApiError.FromField(FileField, message));

    private static ApiError ToError(PictureFault fault) =>
        fault switch
        {
            PictureFault.NotAPicture => new(StatusCodes.Status415UnsupportedMediaType, $"This file is not a picture. {Formats}."),
            PictureFault.TooManyBytes => new(StatusCodes.Status413PayloadTooLarge, "The picture is larger than 25 MB. Send a smaller one."),
            PictureFault.TooManyPixels => new(
                StatusCodes.Status413PayloadTooLarge,
                "The picture has more than 50 megapixels. Send a smaller one."
            ),
            PictureFault.SideTooLong => new(
                StatusCodes.Status413PayloadTooLarge,
                "The picture is too wide or too tall. Send a smaller one."
            ),
            PictureFault.TooManyJpegBytes => new(
                StatusCodes.Status413PayloadTooLarge,
                "The picture is larger than 64 MB. Send a smaller one."
            ),
            PictureFault.TooManyJpegPixels => new(
                StatusCodes.Status413PayloadTooLarge,
                "The picture has more than 200 megapixels. Send a smaller one."
            ),
            PictureFault.LargeProgressiveJpeg => new(
                StatusCodes.Status413PayloadTooLarge,
                "The picture is too large for a progressive JPEG. Send a baseline JPEG or a smaller one."
            ),
            PictureFault.Unsupported => new(
                StatusCodes.Status422UnprocessableEntity,
                "This variant of the format is not supported. Send an ordinary JPEG."
            ),
            PictureFault.TooSlow => new(StatusCodes.Status422UnprocessableEntity, "Reading the picture took too long. Send a smaller one."),
            PictureFault.Damaged => new(StatusCodes.Status422UnprocessableEntity, "The picture is damaged. Send another copy of it."),
            PictureFault.StorageFull => new(
                StatusCodes.Status503ServiceUnavailable,
                "There is no room for pictures. Tell your administrator."
            ),
            _ => new(StatusCodes.Status503ServiceUnavailable, "The picture can't be stored at the moment. Try again in a few seconds."),
        };
}
