using System.Buffers.Binary;
using Microsoft.Extensions.FileProviders;
using Microsoft.Net.Http.Headers;
using ProductPlatform.Catalogue;
using ProductPlatform.Pictures;

namespace ProductPlatform.Web.Images;

/// <summary>Decides which uploaded pictures a service gives to anybody.</summary>
public interface IPictureAccess
{
    /// <summary>Returns null if that can't be found out now.</summary>
    ValueTask<bool?> IsPublicAsync(string name, CancellationToken cancellationToken);
}

/// <summary>Serves the public uploaded pictures and those of the demonstration products under <c>/pictures</c>.</summary>
public static partial class Pictures
{
    /// <summary>A file never changes, but shared caches must learn that it was removed.</summary>
    private const string PublicCaching = "public, max-age=31536000, s-maxage=86400, immutable";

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

    /// <summary>Returns the file of an uploaded picture that a request reads; null for other requests.</summary>
    public static string? FindFile(HttpRequest request) =>
        (HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method))
        && request.Path.StartsWithSegments(PictureName.Path, out var rest)
        && rest.Value is ['/', .. var file]
        && FindName(file) is not null
            ? file
            : null;

    /// <summary>Serves any stored picture to a client that the caller has authorized. Returns false if there is no such file.</summary>
    public static async Task<bool> TryServePrivateAsync(HttpContext context, string file) =>
        FindName(file) is { } name && await TryServeWithFallbackAsync(context, name, file, CacheRules.PrivateRevalidated);

    private static string? FindName(string file) => PictureName.FromFile(file) ?? PictureName.FromPreviewFile(file);

    private static async Task ServeUploadedAsync(HttpContext context, RequestDelegate next)
    {
        if (FindFile(context.Request) is not { } file || !await TryServePublicAsync(context, FindName(file)!, file))
            await next(context);
    }

    private static async Task<bool> TryServePublicAsync(HttpContext context, string name, string file)
    {
        if (await context.RequestServices.GetRequiredService<IPictureAccess>().IsPublicAsync(name, context.RequestAborted) is { } isPublic)
            return isPublic && await TryServeWithFallbackAsync(context, name, file, PublicCaching);

        SetUnavailable(context.Response);
        return true;
    }

    private static async Task<bool> TryServeWithFallbackAsync(HttpContext context, string name, string file, string caching)
    {
        if (await TryServeAsync(context, file, caching))
            return true;

        if (file == PictureName.PreviewFile(name))
        {
            // Admin.Api creates missing previews later, so clients must not keep this answer.
            context.Response.Headers.CacheControl = "no-store";
            context.Response.Redirect($"{context.Request.PathBase}{PictureName.Path}/{PictureName.LargeFile(name)}");
            return true;
        }

        // Not every stored picture has a medium file.
        return file == PictureName.MediumFile(name) && await TryServeAsync(context, PictureName.LargeFile(name), caching);
    }

    /// <summary>Returns false if the storage has no such picture.</summary>
    private static async Task<bool> TryServeAsync(HttpContext context, string file, string caching)
    {
        var tag = new EntityTagHeaderValue($"\"{file}\"");
        // A picture never changes, so the client's cache is valid also while the storage is unavailable.
        if (context.Request.GetTypedHeaders().IfNoneMatch.Any(known => known.Compare(tag, useStrongComparison: false)))
        {
            SetHeaders(context.Response, tag, caching);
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

            SetHeaders(context.Response, tag, caching);
            await TypedResults
                .Stream(picture, PictureName.GetMediaType(file), entityTag: tag, enableRangeProcessing: true)
                .ExecuteAsync(context);
        }
        catch (PictureStorageException)
        {
            SetUnavailable(context.Response);
        }

        return true;
    }

    private static void SetUnavailable(HttpResponse response)
    {
        response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        response.Headers.RetryAfter = "5";
    }

    private static void SetHeaders(HttpResponse response, EntityTagHeaderValue tag, string caching)
    {
        response.Headers.CacheControl = caching;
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
