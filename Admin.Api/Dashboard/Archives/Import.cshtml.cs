using Admin.Api.Dashboard.Products.Editing;
using Admin.Application.Archives;
using Admin.Languages;

namespace Admin.Api.Dashboard.Archives;

/// <summary>Imports the ZIP of a shop: it receives the file, unpacks the photos in steps, shows a preview, and saves that.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
[Authorize(Policy = Permissions.AddProducts)]
[Authorize(Policy = Permissions.ChangeProducts)]
[RequestSizeLimit(MaxFormMegabytes * 1024 * 1024)]
internal sealed class ImportModel(ArchiveUploads uploads, ArchiveImports imports) : PageModel
{
    /// <summary>For a browser without JavaScript, which sends the whole file in one request.</summary>
    internal const int MaxFormMegabytes = 100;

    private const int MaxNames = 10;

    internal Guid Upload { get; private set; }

    /// <summary>Not null while further photos wait.</summary>
    internal UnpackedPhotos? Unpacked { get; private set; }

    internal ArchivePlan? Plan { get; private set; }

    internal ArchiveChoices Choices { get; private set; } = null!;

    internal static string Join(IReadOnlyList<string> names) =>
        string.Join(", ", names.Take(MaxNames)) + (names.Count > MaxNames ? ", …" : "");

    public async Task OnGetAsync(Guid? upload, CancellationToken cancellationToken)
    {
        if (upload is not null)
            await PreviewAsync(upload.Value, choices: null, cancellationToken);
    }

    /// <summary>Receives the whole file from a browser without JavaScript.</summary>
    [SafeToRepeat]
    public async Task<IActionResult> OnPostAsync(IFormFile? file, CancellationToken cancellationToken)
    {
        try
        {
            await using var content = file?.OpenReadStream() ?? Stream.Null;
            var upload = await uploads.BeginAsync(this.Actor, content.Length, content, cancellationToken);
            return await OnPostUnpackAsync(upload, done: 0, cancellationToken);
        }
        catch (ArchiveException exception)
        {
            return Refuse(exception);
        }
    }

    /// <summary>Receives a piece of the file from the page's script. The first one has the size of the file instead of an upload.</summary>
    [SafeToRepeat]
    public async Task<JsonResult> OnPostPieceAsync(Guid? upload, long size, int start, IFormFile? file, CancellationToken cancellationToken)
    {
        try
        {
            await using var piece = file?.OpenReadStream() ?? Stream.Null;
            if (upload is null)
                upload = await uploads.BeginAsync(this.Actor, size, piece, cancellationToken);
            else
                await uploads.AppendAsync(this.Actor, upload.Value, start, piece, cancellationToken);

            return new JsonResult(new { upload });
        }
        catch (ArchiveException exception)
        {
            return new JsonResult(new { error = exception.Message });
        }
    }

    [SafeToRepeat]
    public async Task<IActionResult> OnPostUnpackAsync(Guid upload, int done, CancellationToken cancellationToken)
    {
        Upload = upload;
        try
        {
            Unpacked = await uploads.UnpackAsync(this.Actor, upload, done, cancellationToken);
            return Unpacked.Done < Unpacked.Total ? Page() : RedirectToPage(new { upload });
        }
        catch (ArchiveException exception)
        {
            return Refuse(exception);
        }
        catch (PictureException exception)
        {
            // The page offers to repeat the step.
            Unpacked = new UnpackedPhotos(done, Total: 0);
            ModelState.AddModelError("", PictureInput.Describe(exception.Fault));
            return Page();
        }
    }

    public async Task<IActionResult> OnPostConfirmAsync(
        Guid upload,
        string? seen,
        [Bind(Prefix = "")] ArchiveChoices choices,
        CancellationToken cancellationToken
    )
    {
        try
        {
            if (await imports.ImportAsync(this.Actor, upload, seen, choices, cancellationToken) is { } imported)
            {
                TempData.Add(Flash.Done(Describe(imported)));
                return RedirectToPage("/Products/Index");
            }
        }
        catch (ArchiveException exception)
        {
            return Refuse(exception);
        }

        await PreviewAsync(upload, choices, cancellationToken);
        var lacksAnswer = Plan is not null && Plan.GetFingerprint() == seen && Plan.ChangesCurrency(choices) && !choices.AcceptsCurrency;
        ModelState.AddModelError(
            "",
            lacksAnswer
                ? T("Nothing was imported. Confirm that the prices change their currency.")
                : T("Nothing was imported, because the shop has changed since the preview. Check the new preview.")
        );
        return Page();
    }

    private static string Describe(ImportedShop imported)
    {
        var counts = T(
            "The shop was imported. Products: {0}. Text pages: {1}.",
            Numbers.Format(imported.Products),
            Numbers.Format(imported.Pages)
        );
        return imported.HasSettings ? $"{counts} {T("The settings were replaced.")}" : counts;
    }

    private async Task PreviewAsync(Guid upload, ArchiveChoices? choices, CancellationToken cancellationToken)
    {
        try
        {
            Upload = upload;
            Plan = await imports.PlanAsync(this.Actor, upload, cancellationToken);
            Choices = choices ?? Plan.Proposal;
        }
        catch (ArchiveException exception)
        {
            ModelState.AddModelError("file", exception.Message);
        }
    }

    private PageResult Refuse(ArchiveException exception)
    {
        ModelState.AddModelError("file", exception.Message);
        return Page();
    }
}
