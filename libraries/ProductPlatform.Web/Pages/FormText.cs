using System.Buffers;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Net.Http.Headers;

namespace ProductPlatform.Web.Pages;

/// <summary>Gives a page another limit than <see cref="FormText.DefaultMaxBytes"/>.</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class FormTextLimitAttribute(int maxBytes) : Attribute
{
    public int MaxBytes => maxBytes;
}

/// <summary>
/// Limits the text in all fields of a form together. The framework writes files to the disk, but loads the other fields into memory, and
/// doesn't limit their length in a multipart form.
/// </summary>
public static class FormText
{
    public const int DefaultMaxBytes = 4 * 1024 * 1024;

    private const int BlockBytes = 64 * 1024;

    /// <summary>Measures a form that can be too long while it buffers the body on the disk. Call it before the form is read.</summary>
    /// <exception cref="BadHttpRequestException">The form has more text, or its body can't be received.</exception>
    /// <exception cref="IOException">The body is incomplete, or can't be buffered.</exception>
    /// <exception cref="InvalidDataException">The body isn't a form.</exception>
    public static async Task CheckAsync(HttpRequest request, int maxBytes, CancellationToken cancellationToken)
    {
        if (
            request.ContentLength <= maxBytes
            || request.HttpContext.Features.Get<IFormFeature>()?.Form is not null
            || !request.HasFormContentType
        )
        {
            return;
        }

        request.EnableBuffering();
        var type = request.GetTypedHeaders().ContentType!;
        if (!type.MediaType.Equals("multipart/form-data", StringComparison.OrdinalIgnoreCase))
        {
            await SubtractAsync(request.Body, maxBytes, isEscaped: true, cancellationToken);
        }
        else if (
            HeaderUtilities.RemoveQuotes(type.Boundary) is { Length: > 0 and <= FormOptions.DefaultMultipartBoundaryLengthLimit } boundary
        )
        {
            var reader = new MultipartReader(boundary.Value!, request.Body);
            for (var left = maxBytes; await reader.ReadNextSectionAsync(cancellationToken) is { } section; )
            {
                if (section.GetContentDispositionHeader()?.IsFileDisposition() != true)
                    left = await SubtractAsync(section.Body, left, isEscaped: false, cancellationToken);
            }
        }

        request.Body.Position = 0;
    }

    /// <param name="isEscaped">Whether three characters such as <c>%20</c> stand for one byte.</param>
    private static async Task<int> SubtractAsync(Stream text, int left, bool isEscaped, CancellationToken cancellationToken)
    {
        using var block = MemoryPool<byte>.Shared.Rent(BlockBytes);
        while (await text.ReadAsync(block.Memory, cancellationToken) is > 0 and var read)
        {
            // Percent signs that escape nothing must count too.
            var escapes = isEscaped ? Math.Min(block.Memory.Span[..read].Count((byte)'%'), read / 3) : 0;
            left -= read - 2 * escapes;
            if (left < 0)
                throw new BadHttpRequestException("The form has too much text.", StatusCodes.Status413PayloadTooLarge);
        }

        return left;
    }
}
