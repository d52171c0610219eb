using System.Buffers;
using System.Net.Mime;
using System.Text.Unicode;
using Admin.Application.DeadLetters;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.DeadLetters;

namespace Admin.Api.Dashboard.DeadLetters;

[Authorize(Policy = Permissions.ViewDeadLetters)]
internal sealed class LetterModel(AdminDbContext db, DeadLetterStore box) : PageModel
{
    private const int MaxShownBytes = 64 * 1024;
    private static readonly JsonSerializerOptions Indented = new()
    {
        WriteIndented = true,
        Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    internal string Queue { get; private set; } = "";
    internal DeadLetterContent Whole { get; private set; } = null!;
    internal NamedProduct? Product { get; private set; }

    internal bool IsCut => Whole.Body.Length > MaxShownBytes;

    public async Task<IActionResult> OnGetAsync(string queue, string id, CancellationToken cancellationToken)
    {
        if (!DeadLetterSelection.Queues.Contains(queue) || string.IsNullOrEmpty(id))
            return NotFound();

        try
        {
            if (await box.FindAsync(queue, id, cancellationToken) is not { } content)
                return NotFound();

            (Queue, Whole) = (queue, content);
            Product = (await NamedProduct.FindAsync(db, Url, [content.DeadLetter.ProductId])).Values.SingleOrDefault();
            return Page();
        }
        catch (BrokerUnavailableException)
        {
            // The list shows the problem.
            return RedirectToPage("/DeadLetters/Index", new { queue });
        }
    }

    public async Task<IActionResult> OnGetBodyAsync(string queue, string id, CancellationToken cancellationToken)
    {
        var result = await OnGetAsync(queue, id, cancellationToken);
        return result is PageResult ? File(Whole.Body.ToArray(), MediaTypeNames.Application.Octet, "dead-letter.bin") : result;
    }

    /// <summary>Formats the body, or its beginning: indented JSON, plain text or bytes.</summary>
    internal string FormatBody()
    {
        var body = Whole.Body.Span;
        if (IsCut)
        {
            body = body[..MaxShownBytes];
            // Leave out a character that is split.
            if (Rune.DecodeLastFromUtf8(body, out _, out var length) == OperationStatus.NeedMoreData)
                body = body[..^length];
        }

        if (Utf8.IsValid(body))
            return Indent(Encoding.UTF8.GetString(body));

        return string.Join(
            '\n',
            Convert.ToHexStringLower(body).Chunk(32).Select(line => string.Join(' ', line.Chunk(2).Select(pair => new string(pair))))
        );
    }

    private static string Indent(string text)
    {
        try
        {
            using var json = JsonDocument.Parse(text);
            return JsonSerializer.Serialize(json.RootElement, Indented);
        }
        catch (JsonException)
        {
            return text;
        }
    }
}
