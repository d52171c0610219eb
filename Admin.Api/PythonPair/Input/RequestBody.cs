using System.Buffers;

namespace Admin.Api.PythonPair.Input;

/// <summary>Reads request bodies. The checks have the order of the Python service: size, empty body, media type, syntax.</summary>
internal static class RequestBody
{
    internal const int MaxBytes = 1024 * 1024;

    /// <exception cref="ApiException">The body is too large, or it isn't valid for its media type.</exception>
    internal static async Task<RequestData> ReadAsync(HttpRequest request, CancellationToken cancellationToken)
    {
        if (await ReadBytesAsync(request, cancellationToken) is not { } body)
            throw new ApiException(new ApiError(StatusCodes.Status413PayloadTooLarge, "Request body too large."));
        if (body.Length == 0)
            return RequestData.Empty;

        var type = ContentType.Parse(request.ContentType);
        if (type.Matches("application/json"))
            return JsonBody.Read(ToUtf8(body, type.Encoding));
        if (type.Matches("application/x-www-form-urlencoded"))
            return UrlEncodedBody.Read(body, type.Encoding);
        if (type.Matches("multipart/form-data"))
            return await MultipartBody.ReadAsync(body, type.Boundary, type.Encoding, cancellationToken);

        var sentence = $"Unsupported media type \"{request.ContentType}\" in request.";
        throw new ApiException(new ApiError(StatusCodes.Status415UnsupportedMediaType, sentence));
    }

    /// <summary>Returns all bytes; null if the body is too large, even without a Content-Length header.</summary>
    private static async Task<byte[]?> ReadBytesAsync(HttpRequest request, CancellationToken cancellationToken)
    {
        if (request.ContentLength > MaxBytes)
            return null;

        var read = await request.BodyReader.ReadAtLeastAsync(MaxBytes + 1, cancellationToken);
        var bytes = read.Buffer.Length > MaxBytes ? null : read.Buffer.ToArray();
        request.BodyReader.AdvanceTo(read.Buffer.End);
        return bytes;
    }

    private static byte[] ToUtf8(byte[] body, Encoding encoding)
    {
        var strict = (Encoding)encoding.Clone();
        strict.DecoderFallback = DecoderFallback.ExceptionFallback;
        var marked = ByteOrderMark.Find(body);
        var start = marked?.Preamble.Length ?? 0;
        try
        {
            return Encoding.Convert(marked ?? strict, Encoding.UTF8, body, start, body.Length - start);
        }
        catch (DecoderFallbackException exception)
        {
            var what = $"'{encoding.WebName}' codec can't decode the byte in position {exception.Index}";
            throw new ApiException($"JSON parse error - {what}");
        }
    }
}
