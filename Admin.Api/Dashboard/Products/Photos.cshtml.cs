using ProductPlatform.Pictures;

namespace Admin.Api.Dashboard.Products;

/// <summary>Adds a product for each photo. Scripts upload the photos one by one; without scripts, the form has all of them.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
[RequestSizeLimit(MaxFormBytes)]
[RequestFormLimits(MultipartBodyLengthLimit = MaxFormBytes)]
internal sealed class PhotosModel(PictureUploads pictures, ProductBatches batches, AuditLog audit) : PageModel
{
    private const long MaxFormBytes = 256 * 1024 * 1024;
    private const int MaxPhotos = 200;

    private bool MayAdd => User.Can(Permissions.AddProducts);

    public IActionResult OnGet() => MayAdd ? Page() : Forbid();

    /// <param name="files">The photos if the browser runs no scripts.</param>
    /// <param name="picture">The names of pictures that are already uploaded.</param>
    /// <param name="title">The names of their files.</param>
    public async Task<IActionResult> OnPostAsync(
        List<IFormFile> files,
        List<string> picture,
        List<string> title,
        CancellationToken cancellationToken
    )
    {
        if (!MayAdd)
            return Forbid();

        var drafts = picture
            .Zip(title)
            .Where(photo => PictureName.FromFile(PictureName.LargeFile(photo.First)) is not null)
            .Select(photo => Draft(photo.First, photo.Second))
            .ToList();
        if (files.Count + drafts.Count > MaxPhotos)
        {
            ModelState.AddModelError("files", T("Add up to {0} photos at a time.", MaxPhotos));
            return Page();
        }

        foreach (var file in files)
        {
            try
            {
                await using var stream = file.OpenReadStream();
                drafts.Add(Draft((await pictures.SaveAsync(stream, file.FileName, User.Name(), cancellationToken)).Name, file.FileName));
            }
            catch (PictureException exception)
            {
                var reason = PictureInput.Describe(exception.Fault);
                ModelState.AddModelError("files", file.FileName + ": " + reason);
            }
        }

        if (drafts.Count == 0)
        {
            if (ModelState.IsValid)
                ModelState.AddModelError("files", T("Choose one or more photos."));
            return Page();
        }

        var result = await batches.ImportAsync(drafts, User.Name(), cancellationToken, Record);
        var text = Counted(drafts.Count, "{0} product was added.", "{0} products were added.");
        // Undoing the import deletes the products.
        var canUndo = User.Can(Permissions.ChangeProducts) && User.Can(Permissions.DeleteProducts);
        TempData.Add(UndoChangeModel.CreateFlash(this, text, result!.At, canUndo));
        // Show the photos that have failed, if any.
        return ModelState.IsValid ? RedirectToPage("/Products/Index") : Page();
    }

    /// <summary>Stores a photo for a script, which shows it or adds a product with it later.</summary>
    public async Task<IActionResult> OnPostUploadAsync(IFormFile? file, CancellationToken cancellationToken)
    {
        if (!MayAdd && !User.Can(Permissions.ChangeProducts))
            return Forbid();
        if (file is null)
            return BadRequest();

        try
        {
            await using var stream = file.OpenReadStream();
            var picture = await pictures.SaveAsync(stream, file.FileName, User.Name(), cancellationToken);
            return new JsonResult(new { name = picture.Name, image = pictures.GetAddress(picture.Name) });
        }
        catch (PictureException exception)
        {
            return new JsonResult(new { error = PictureInput.Describe(exception.Fault) });
        }
    }

    private ProductDraft Draft(string picture, string file) => new(null, PhotoTitle.From(file), pictures.GetAddress(picture), 0);

    private void Record(ImportResult result) =>
        audit.Add(HttpContext, AuditKind.Imported, "products", $"{result.Created} added from photos", result.At);
}
