using Admin.Application.Spreadsheets;
using Admin.Data.Uploads;
using Admin.Importing.Planning;
using Admin.Importing.Spreadsheets;

namespace Admin.Api.Dashboard.Products.Importing;

/// <summary>The file of a request: an upload, a pasted text, or the stored file of a preview.</summary>
internal sealed class ImportFile(StoredUploads uploads, ImportSources sources, ImportOperations imports) : IDisposable
{
    private const int LargeFileBytes = 4 * SheetLimits.Megabyte;

    private byte[] _content = [];

    internal ImportSource? Source { get; private set; }

    /// <summary>The ID of the stored file; null if it isn't stored yet.</summary>
    internal Guid? Upload { get; private set; }

    internal int Size => _content.Length;

    /// <exception cref="SpreadsheetException">There is no file, or it can't be read.</exception>
    internal async Task OpenAsync(ImportForm form, ImportChoices choices, Actor actor, CancellationToken cancellationToken)
    {
        _content = form.File is { Length: > 0 } file
            ? await ReadAsync(file, cancellationToken)
            : await FindAsync(form, actor, cancellationToken);
        Source = await sources.OpenAsync(actor, _content, choices, addsEarlierChoices: !form.Shown, cancellationToken);
    }

    /// <summary>Stores the file for the next request, unless it is stored already.</summary>
    internal async Task<Guid> KeepAsync(Actor actor, CancellationToken cancellationToken) =>
        Upload ??= await imports.KeepFileAsync(actor, _content, cancellationToken);

    public void Dispose() => Source?.File.Dispose();

    /// <summary>The rows of the previous preview have reached the oldest generation. The runtime would rather double the heap than collect them.</summary>
    private static void MakeRoom(long fileBytes)
    {
        if (fileBytes > LargeFileBytes)
            GC.Collect();
    }

    private static async Task<byte[]> ReadAsync(IFormFile file, CancellationToken cancellationToken)
    {
        SheetLimits.CheckFileSize(file.Length);
        MakeRoom(file.Length);
        var content = new byte[file.Length];
        await using var stream = file.OpenReadStream();
        await stream.ReadExactlyAsync(content, cancellationToken);
        return content;
    }

    private async Task<byte[]> FindAsync(ImportForm form, Actor actor, CancellationToken cancellationToken)
    {
        if (form.Previewed is not null)
        {
            Upload = PreviewToken.Parse(form.Previewed)?.Upload;
            var id = Upload ?? Guid.Empty;
            var size = await uploads.FindSizeAsync(id, actor.Name, cancellationToken) ?? 0;
            SheetLimits.CheckFileSize(size);
            MakeRoom(size);
            var stored = await uploads.FindAsync(id, actor.Name, cancellationToken);
            return stored ?? throw new SpreadsheetException(T("The preview has expired. Choose the file again."));
        }

        // Browsers send the lines of a text area with CR LF. The byte order mark says that a pasted text has no doubtful encoding.
        return string.IsNullOrWhiteSpace(form.Text)
            ? throw new SpreadsheetException(T("Choose a file, or paste its text."))
            : Encoding.UTF8.GetBytes('\uFEFF' + form.Text.TrimStart('\uFEFF').Replace("\r\n", "\n", StringComparison.Ordinal));
    }
}
