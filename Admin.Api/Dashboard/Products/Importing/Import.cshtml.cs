using Admin.Application.Pictures.Downloads;
using Admin.Application.Spreadsheets;
using Admin.Data.Shop;
using Admin.Importing.Columns;
using Admin.Importing.Planning;
using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Importing;

/// <summary>Imports products from spreadsheets. A confirmation saves the plan of its preview, or shows the new plan.</summary>
[Authorize(Policy = Permissions.AddProducts)]
[Authorize(Policy = Permissions.ChangeProducts)]
[RequestSizeLimit(MaxFormBytes)]
[FormTextLimit(SheetLimits.MaxFileBytes + FormText.DefaultMaxBytes)]
[RequestFormLimits(ValueLengthLimit = MaxFormBytes)]
internal sealed class ImportModel(ImportFile file, ImportOperations imports, DownloadOrders copies, ShopStore shop, TimeProvider time)
    : PageModel
{
    /// <summary>Higher than the limit of a file, so that the page can say that a file is too large.</summary>
    private const int MaxFormBytes = 4 * SheetLimits.MaxFileBytes;

    /// <summary>Editing a longer text in the page would be slow.</summary>
    private const int MaxEditableLength = 500_000;

    /// <summary>Whether the request has choices of its own.</summary>
    private bool _hasChoices;

    [BindProperty(Name = "")]
    public ImportForm Form { get; set; } = new();

    internal ImportSource? Source => file.Source;

    internal bool HasEarlierChoices => Source?.HasEarlierChoices == true;

    /// <summary>A wrong encoding can make a file unreadable, so that question also appears without a plan.</summary>
    internal IEnumerable<Question> Questions =>
        IsRest || Source is null ? []
        : Plan is not null ? PreviewQuestions.Select(Plan)
        : new[] { LetterQuestions.AskForEncoding(Source.File) }.OfType<Question>();

    internal Predicate<string> IsElsewhere => copies.IsElsewhere;

    internal ShopIdentity Shop { get; private set; } = ShopIdentity.Default;

    internal ImportPlan? Plan { get; private set; }

    /// <summary>Why the sheet can't be imported, or why a program's import has stopped.</summary>
    internal string? Refusal { get; private set; }

    /// <summary>Whether a confirmation has saved nothing, because <see cref="Plan"/> is no longer what the user saw.</summary>
    internal bool IsOutdated { get; private set; }

    /// <summary>Whether <see cref="Plan"/> contains only the skipped lines, after the import of the others.</summary>
    internal bool IsRest { get; private set; }

    /// <summary>The text to correct; null if there is nothing to correct or the text is too long.</summary>
    internal string? EditableText =>
        Plan is { Wrong: 0, Warned: 0, NeedsTitles: false } || Form.Text is { Length: > MaxEditableLength } ? null : Form.Text;

    /// <summary>The number of pictures that the imported products would link from other sites.</summary>
    internal int CountPicturesElsewhere() => Plan!.Products.Sum(draft => draft.Content.GetPictures().Count(copies.IsElsewhere));

    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        await OpenAsync(cancellationToken);
        var table = await ReadTableAsync(cancellationToken);
        if (Form.Apply && table is not null && await ImportAsync(table, cancellationToken) is { } result)
            return result;

        if (Plan is null)
            await PlanAsync(table, cancellationToken);
        return await PreviewAsync(cancellationToken);
    }

    /// <summary>Shows the preview again after the user has changed a choice.</summary>
    [SafeToRepeat]
    public Task<IActionResult> OnPostColumnsAsync(CancellationToken cancellationToken)
    {
        Form.Apply = false;
        return OnPostAsync(cancellationToken);
    }

    /// <summary>Shows the skipped lines, to correct them here or to download them.</summary>
    [SafeToRepeat]
    public async Task<IActionResult> OnPostLeftAsync(CancellationToken cancellationToken)
    {
        if (await WriteWrongRowsAsync(cancellationToken) is { } rows)
        {
            Form.Text = Encoding.UTF8.GetString(rows).TrimStart('\uFEFF');
            Plan = WrongRows.Renumber(Plan!, rows);
            IsRest = true;
        }

        return await PreviewAsync(cancellationToken);
    }

    /// <summary>Returns the lines with errors as a file, to correct them in a spreadsheet program.</summary>
    [SafeToRepeat]
    public async Task<IActionResult> OnPostWrongAsync(CancellationToken cancellationToken) =>
        await WriteWrongRowsAsync(cancellationToken) is { } rows
            ? File(rows, "text/csv; charset=utf-8", "products-with-errors.csv")
            : await PreviewAsync(cancellationToken);

    /// <summary>Returns null if nothing was saved.</summary>
    private async Task<IActionResult?> ImportAsync(ProductTable table, CancellationToken cancellationToken)
    {
        var request = new ImportRequest(table, PreviewToken.Parse(Form.Previewed)?.Seen)
        {
            AppliesOtherChoices = _hasChoices && !Form.Shown,
            SkipsWrongRows = Form.Skip,
            HeadingsKey = Source!.Key,
            CopiesPictures = Form.Copy,
        };
        var outcome = await imports.ImportAsync(this.Actor, request, cancellationToken);
        Plan = outcome.Plan;
        IsOutdated = outcome.IsOutdated;
        Refusal = Form.Shown ? null : outcome.Obstacle;
        return outcome.Result is { } result ? ShowResult(result, outcome.OrderedPictures) : null;
    }

    private IActionResult ShowResult(ImportResult result, int pictures)
    {
        TempData.Add(ImportReport.CreateFlash(this, Plan!, result));
        if (Plan!.Wrong == 0)
            return pictures > 0 ? RedirectToPage("/Products/Copying/Copies") : RedirectToPage("/Products/Index", new { sort = "-updated" });

        if (pictures > 0)
        {
            TempData.Add(
                Flash.Done(T("The pictures are being copied. See {0}."), T("Copied pictures"), Url.Page("/Products/Copying/Copies"))
            );
        }

        // Send the form to the page with the skipped lines, so that reloading it imports nothing.
        return new LocalRedirectResult(Url.Page("/Products/Importing/Import", "Left")!, permanent: false, preserveMethod: true);
    }

    private async Task<byte[]?> WriteWrongRowsAsync(CancellationToken cancellationToken)
    {
        await OpenAsync(cancellationToken);
        await PlanAsync(await ReadTableAsync(cancellationToken), cancellationToken);
        return Plan is { Wrong: > 0 } ? await WrongRows.WriteAsync(Plan, cancellationToken) : null;
    }

    private async Task OpenAsync(CancellationToken cancellationToken)
    {
        if (Form.File is { Length: > 0 })
            Form.Previewed = null;

        try
        {
            var choices = Form.ReadChoices(Request.Form);
            _hasChoices = !choices.IsEmpty;
            // Without a preview, a match by title can't be reviewed, so the request must enable it.
            if (Form is { Apply: true, Previewed: null } && choices.Existing is null)
                choices = choices.With(ImportChoices.ExistingName, ImportChoices.GetValue(ExistingProducts.UpdateById));

            await file.OpenAsync(Form, choices, this.Actor, cancellationToken);
            // A text with wrong letters would be pasted back as UTF-8, without the question about its encoding.
            Form.Text = Source!.File is TextFile { Decoded.IsReliable: true } text && file.Size <= MaxEditableLength ? text.Text : null;
        }
        catch (SpreadsheetException exception)
        {
            ModelState.AddModelError("file", exception.Message);
        }
    }

    /// <summary>Returns null if the page shows an error instead.</summary>
    private async Task<ProductTable?> ReadTableAsync(CancellationToken cancellationToken)
    {
        if (Source is null || !ModelState.IsValid)
            return null;

        Shop = await shop.ReadAsync(cancellationToken);
        var settings = new ImportSettings(Shop.Currency, ShopCalendar.For(Shop), time.GetUtcNow());
        try
        {
            return ProductTable.Read(Source.File, settings, Source.Choices);
        }
        catch (SpreadsheetException exception)
        {
            Refusal = exception.Message;
            return null;
        }
    }

    private async Task PlanAsync(ProductTable? table, CancellationToken cancellationToken)
    {
        if (table is not null)
            Plan = await imports.PlanAsync(this.Actor, table, cancellationToken);
    }

    /// <summary>Shows the page, and keeps the file if the page offers to continue with it.</summary>
    private async Task<PageResult> PreviewAsync(CancellationToken cancellationToken)
    {
        if (Plan is not null || Source is { File.Sheets.Count: > 1 } || Questions.Any())
        {
            var upload = await file.KeepAsync(this.Actor, cancellationToken);
            Form.Previewed = new PreviewToken(upload, Plan is null ? null : SeenImport.From(Plan)).ToString();
        }

        return Page();
    }
}
