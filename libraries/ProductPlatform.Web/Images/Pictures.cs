using System.Buffers.Binary;
using Microsoft.Extensions.FileProviders;
using Microsoft.Net.Http.Headers;
using ProductPlatform.Pictures;

namespace ProductPlatform.Web.Images;

/// <summary>Serves the uploaded pictures and those of the demonstration products under <c>/pictures</c>.</summary>
public static partial class Pictures
{
    public static void UsePictures(this WebApplication app)
    {
        app.Use(ServeUploadedAsync);
        app.UseStaticFiles(
            new StaticFileOptions
            {
                RequestPath = PictureName.Path,
                FileProvider = new PhysicalFileProvider(Path.Combine(AppContext.BaseDirectory, "pictures")),
                OnPrepareResponse = static picture => picture.Context.Response.Headers.CacheControl = "public, max-age=3600",
            }
        );
    }

    private static async Task ServeUploadedAsync(HttpContext context, RequestDelegate next)
    {
        if (
            (HttpMethods.IsGet(context.Request.Method) || HttpMethods.IsHead(context.Request.Method))
            && context.Request.Path.StartsWithSegments(PictureName.Path, out var rest)
            && rest.Value is ['/', .. var file]
            && await TryServeWithFallbackAsync(context, file)
        )
        {
            return;
        }

        await next(context);
    }

    private static async Task<bool> TryServeWithFallbackAsync(HttpContext context, string file)
    {
        if (PictureName.FromPreviewFile(file) is { } previewed)
        {
            // Admin.Api creates missing previews later, so clients must not keep this answer.
            if (!await TryServeAsync(context, file))
            {
                context.Response.Headers.CacheControl = "no-store";
                context.Response.Redirect($"{context.Request.PathBase}{PictureName.Path}/{PictureName.LargeFile(previewed)}");
            }

            return true;
        }

        return PictureName.FromFile(file) is { } name
            && (
                await TryServeAsync(context, file)
                // Not every stored picture has a medium file.
                || (file == PictureName.MediumFile(name) && await TryServeAsync(context, PictureName.LargeFile(name)))
            );
    }

    /// <summary>Returns false if the storage has no such picture.</summary>
    private static async Task<bool> TryServeAsync(HttpContext context, string file)
    {
        var tag = new EntityTagHeaderValue($"\"{file}\"");
        // A picture never changes, so the client's copy is valid also while the storage is unavailable.
        if (context.Request.GetTypedHeaders().IfNoneMatch.Any(known => known.Compare(tag, useStrongComparison: false)))
        {
            SetHeaders(context.Response, tag);
            context.Response.StatusCode = StatusCodes.Status304NotModified;
            return true;
        }

        try
        {
            var storage = context.RequestServices.GetRequiredService<IPictureStorage>();
            await using var picture = await storage.OpenAsync(file, context.RequestAborted);
            if (picture is null)
                return false;
            if (await IsIncompleteAsync(picture, context.RequestAborted))
            {
                // Browsers would keep the damaged file after its repair.
                Log.Incomplete(context.RequestServices.GetRequiredService<ILogger<IPictureStorage>>(), file);
                return false;
            }

            SetHeaders(context.Response, tag);
            await TypedResults
                .Stream(picture, PictureName.GetMediaType(file), entityTag: tag, enableRangeProcessing: true)
                .ExecuteAsync(context);
        }
        catch (PictureStorageException)
        {
            context.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
            context.Response.Headers.RetryAfter = "5";
        }

        return true;
    }

    private static void SetHeaders(HttpResponse response, EntityTagHeaderValue tag)
    {
        response.Headers.CacheControl = "public, max-age=31536000, immutable";
        response.Headers.XContentTypeOptions = "nosniff";
        response.Headers.ETag = tag.ToString();
    }

    /// <summary>A WebP file starts with "RIFF" and the number of bytes after this header.</summary>
    private static async Task<bool> IsIncompleteAsync(Stream picture, CancellationToken cancellationToken)
    {
        var header = new byte[8];
        var read = await picture.ReadAtLeastAsync(header, header.Length, throwOnEndOfStream: false, cancellationToken);
        picture.Position = 0;
        var expected = header.Length + BinaryPrimitives.ReadUInt32LittleEndian(header.AsSpan(4));
        return read == 0 || (header.StartsWith("RIFF"u8) && picture.Length < expected);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The picture {File} is incomplete. Upload it again, or restore it from a backup.")]
        internal static partial void Incomplete(ILogger logger, string file);
    }
}
