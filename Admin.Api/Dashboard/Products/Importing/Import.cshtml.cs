using Admin.Api.Dashboard.Products.Revisions;
using Admin.Api.Fields;
using Admin.Api.Importing;
using Admin.Api.Languages;
using Admin.Api.Spreadsheets;
using Admin.Data.Uploads;

namespace Admin.Api.Dashboard.Products.Importing;

/// <summary>Imports products from spreadsheets after a preview. Lines with errors are skipped only if the user chooses so.</summary>
[Authorize(Policy = Permissions.AddProducts)]
[Authorize(Policy = Permissions.ChangeProducts)]
[RequestSizeLimit(MaxFormBytes)]
[RequestFormLimits(ValueLengthLimit = MaxFormBytes)]
internal sealed class ImportModel(StoredUploads uploads, KnownProductsReader catalogue, ProductBatches batches, AuditLog audit) : PageModel
{
    /// <summary>Higher than the limit of a file, so that the page can say that a file is too large.</summary>
    private const int MaxFormBytes = 4 * SheetLimits.MaxFileBytes;

    /// <summary>Editing a longer text in the page would be slow.</summary>
    private const int MaxEditableLength = 500_000;

    private byte[] _content = [];

    [BindProperty(Name = "text")]
    public string? Text { get; set; }

    /// <summary>The ID of the stored upload.</summary>
    [BindProperty(Name = "previewed")]
    public string? Previewed { get; set; }

    [BindProperty(Name = "sheet")]
    public int? Sheet { get; set; }

    [BindProperty(Name = "header")]
    public int? HeaderRow { get; set; }

    [BindProperty(Name = "existing")]
    public ExistingProducts? Existing { get; set; }

    internal Spreadsheet? Source { get; private set; }

    internal ImportPlan? Plan { get; private set; }

    /// <summary>Why the sheet can't be imported.</summary>
    internal string? Refusal { get; private set; }

    /// <summary>The text to correct; null if there is nothing to correct or the text is too long.</summary>
    internal string? EditableText => Plan is { Wrong: 0, NeedsTitles: false } || Text is { Length: > MaxEditableLength } ? null : Text;

    /// <summary>Whether <see cref="Plan"/> contains only the skipped lines, after the import of the others.</summary>
    internal bool IsRest { get; private set; }

    /// <param name="apply">Whether the user has confirmed the preview.</param>
    /// <param name="skip">Whether to skip lines with errors. Otherwise a single error prevents the import.</param>
    public async Task<IActionResult> OnPostAsync(IFormFile? file, bool apply, bool skip, CancellationToken cancellationToken)
    {
        await OpenAsync(file, cancellationToken);
        if (apply)
        {
            await PlanAsync(Previewed is null ? ExistingProducts.UpdateById : ExistingProducts.Update, cancellationToken);
            var canApply = Plan is not null && Plan.Drafts.Any() && (Plan.Wrong == 0 || skip);
            if (canApply && await TryImportAsync(Plan!, cancellationToken) is { } result)
                return Confirm(Plan!, result);
        }

        await PlanAsync(ExistingProducts.Update, cancellationToken);
        return await PreviewAsync(cancellationToken);
    }

    /// <summary>Shows the preview again after the user has changed a choice.</summary>
    public Task<IActionResult> OnPostColumnsAsync(CancellationToken cancellationToken) =>
        OnPostAsync(null, apply: false, skip: false, cancellationToken);

    /// <summary>Shows the skipped lines, to correct them here or to download them.</summary>
    public async Task<IActionResult> OnPostLeftAsync(CancellationToken cancellationToken)
    {
        if (await WriteWrongRowsAsync(cancellationToken) is { } rows)
        {
            Text = Encoding.UTF8.GetString(rows).TrimStart('\uFEFF');
            Plan = WrongRows.Renumber(Plan!, rows);
            IsRest = true;
        }

        return await PreviewAsync(cancellationToken);
    }

    /// <summary>Returns the lines with errors as a file, to correct them in a spreadsheet program.</summary>
    public async Task<IActionResult> OnPostWrongAsync(CancellationToken cancellationToken) =>
        await WriteWrongRowsAsync(cancellationToken) is { } rows
            ? File(rows, "text/csv; charset=utf-8", "products-with-errors.csv")
            : await PreviewAsync(cancellationToken);

    /// <summary>Returns null if a product has just been deleted or a SKU has just been taken. A new preview shows which one.</summary>
    private async Task<ImportResult?> TryImportAsync(ImportPlan plan, CancellationToken cancellationToken)
    {
        try
        {
            return await batches.ImportAsync([.. plan.Drafts], User.Name(), cancellationToken, Record);
        }
        catch (SkuInUseException)
        {
            return null;
        }
    }

    private async Task<byte[]?> WriteWrongRowsAsync(CancellationToken cancellationToken)
    {
        await OpenAsync(Request.Form.Files["file"], cancellationToken);
        await PlanAsync(ExistingProducts.Update, cancellationToken);
        return Plan is { Wrong: > 0 } ? await WrongRows.WriteAsync(Plan, cancellationToken) : null;
    }

    private async Task OpenAsync(IFormFile? file, CancellationToken cancellationToken)
    {
        try
        {
            _content = await ReadAsync(file, cancellationToken);
            Source = Spreadsheet.Open(_content, cancellationToken);
            Response.RegisterForDispose(Source);
            Text = Source is TextFile text && _content.Length <= MaxEditableLength ? text.Text : null;
        }
        catch (SpreadsheetException exception)
        {
            ModelState.AddModelError("file", exception.Message);
        }
    }

    private async Task<byte[]> ReadAsync(IFormFile? file, CancellationToken cancellationToken)
    {
        if (file is { Length: > 0 })
        {
            Previewed = null;
            SheetLimits.CheckFileSize(file.Length);
            var content = new byte[file.Length];
            await using var stream = file.OpenReadStream();
            await stream.ReadExactlyAsync(content, cancellationToken);
            return content;
        }

        if (Previewed is not null)
        {
            var stored = Guid.TryParse(Previewed, out var id)
                ? await uploads.FindAsync(id, User.Name(), cancellationToken)
                : PackedText.Unpack(Previewed);
            return stored ?? throw new SpreadsheetException(T("The preview has expired. Choose the file again."));
        }

        // Browsers send the lines of a text area with CR LF.
        return string.IsNullOrWhiteSpace(Text)
            ? throw new SpreadsheetException(T("Choose a file, or paste its text."))
            : Encoding.UTF8.GetBytes(Text.Replace("\r\n", "\n", StringComparison.Ordinal));
    }

    /// <param name="byDefault">What happens to existing products if the form doesn't say it.</param>
    private async Task PlanAsync(ExistingProducts byDefault, CancellationToken cancellationToken)
    {
        if (Source is null || Refusal is not null || !ModelState.IsValid)
            return;

        try
        {
            Sheet ??= TableLocation.FindSheet(Source.Sheets);
            var table = Plan?.Table ?? ProductTable.Read(Source.Sheets.ElementAtOrDefault(Sheet.Value), HeaderRow, ReadColumns());
            Plan = new ImportPlanner(table, await catalogue.ReadAsync(table, cancellationToken), Existing ?? byDefault).CreatePlan();
        }
        catch (SpreadsheetException exception)
        {
            Refusal = exception.Message;
        }
    }

    /// <summary>Returns the chosen column of each field; null if the form has no choices.</summary>
    private Dictionary<ProductField, int>? ReadColumns()
    {
        Dictionary<ProductField, int> columns = [];
        foreach (var field in ProductField.All)
        {
            if (ushort.TryParse(Request.Form[$"column-{field.Name}"], CultureInfo.InvariantCulture, out var column))
                columns[field] = column;
        }

        return Request.Form.ContainsKey("column-title") ? columns : null;
    }

    /// <summary>Shows the page, and keeps the file if the page offers to continue with it.</summary>
    private async Task<PageResult> PreviewAsync(CancellationToken cancellationToken)
    {
        if (Plan is not null || Source is { Sheets.Count: > 1 })
            Previewed ??= (await uploads.AddAsync(_content, User.Name(), cancellationToken)).ToString();

        return Page();
    }

    private IActionResult Confirm(ImportPlan plan, ImportResult result)
    {
        var text = Describe(result, plan.Wrong + plan.Count(RowOutcome.Skipped));
        // Undoing the import deletes the products that it has added.
        var canUndo = result.Created == 0 || User.Can(Permissions.DeleteProducts);
        TempData.Add(result.Created + result.Updated == 0 ? Flash.Done(text) : UndoChangeModel.CreateFlash(this, text, result.At, canUndo));
        // Send the form to the page with the skipped lines, so that reloading it imports nothing.
        return plan.Wrong > 0
            ? new LocalRedirectResult(Url.Page("/Products/Importing/Import", "Left")!, permanent: false, preserveMethod: true)
            : RedirectToPage("/Products/Index", new { sort = "-updated" });
    }

    private static string Describe(ImportResult result, int skipped)
    {
        string?[] parts =
        [
            result.Created > 0 ? Counted(result.Created, "{0} product added", "{0} products added") : null,
            result.Updated > 0 ? Counted(result.Updated, "{0} changed", "{0} changed") : null,
            result.Unchanged > 0 ? T("{0} unchanged", Numbers.Format(result.Unchanged)) : null,
            skipped > 0 ? Counted(skipped, "{0} row skipped", "{0} rows skipped") : null,
        ];
        return string.Join(", ", parts.OfType<string>()) + ".";
    }

    private void Record(ImportResult result)
    {
        List<AuditText> details = [AuditPhrase.Added.With(result.Created), AuditPhrase.Changed.With(result.Updated)];
        if (Plan!.Wrong > 0)
            details.Add(AuditPhrase.LeftOut.With(Numbers.Format(Plan.Wrong)));
        audit.Add(HttpContext, AuditKind.Imported, AuditPhrase.Products, AuditText.FromList(details), result.At);
    }
}
