using Admin.Api.Dashboard.Products.Bulk;
using Admin.Api.Dashboard.Products.Editing;
using Admin.Application.Pictures.Downloads;
using Admin.Data.Pictures;

namespace Admin.Api.Dashboard.Products.Copying;

/// <param name="Title">Null if the product is deleted.</param>
internal sealed record FailedDownload(int ProductId, string? Title, string Address, string Failure)
{
    internal string Reason =>
        Enum.TryParse<PictureFault>(Failure, out var fault)
            ? PictureInput.Describe(fault)
            : (Enum.TryParse<DownloadFault>(Failure, out var known) ? known : DownloadFault.Interrupted) switch
            {
                DownloadFault.NotPublic => T(
                    "The address isn’t public. An administrator can allow it with the setting PictureCopies:AllowedHosts."
                ),
                DownloadFault.Unreachable => T("The site can’t be reached, or its certificate isn’t valid."),
                DownloadFault.Missing => T("The site no longer has this picture."),
                DownloadFault.Refused => T("The site refuses the download. Save the picture in your browser, and upload it."),
                DownloadFault.HostFailed => T("The site has answered with an error. Try again later."),
                DownloadFault.BadRedirect => T("The site redirects too often, or to something other than a web address."),
                DownloadFault.TimedOut => T("The download took too long. Try again later."),
                DownloadFault.Changed => T("The product no longer has this picture."),
                _ => T("Copying was interrupted several times. Try again."),
            };
}

/// <summary>Orders copies of the selected products' pictures, and shows the progress and the failures of all copies.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class CopiesModel(AdminDbContext db, PendingDownloads copies, DownloadOrders orders) : PageModel
{
    private const int MaxListed = 500;

    internal DownloadCounts Counts { get; private set; } = null!;

    internal int Finished => Counts.Copied + Counts.Failed;

    internal int Total => Finished + Counts.Waiting;

    internal IReadOnlyList<FailedDownload> Failures { get; private set; } = [];

    private IQueryable<PictureCopy> Failed => db.PictureCopies.Where(copy => copy.Failure != null);

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        Counts = await copies.CountAsync(cancellationToken);
        Failures = await Failed
            .OrderByDescending(copy => copy.Id)
            .Take(MaxListed)
            .Select(copy => new FailedDownload(
                copy.ProductId,
                db.Products.Where(product => product.Id == copy.ProductId).Select(product => product.Title).FirstOrDefault(),
                copy.Address,
                copy.Failure!
            ))
            .ToListAsync(cancellationToken);
    }

    public async Task<IActionResult> OnPostAsync([FromForm] Selection selection, CancellationToken cancellationToken)
    {
        var ids = await selection.FindAsync(db, HttpContext, cancellationToken);
        if (await orders.AddAsync(this.Actor, ids, cancellationToken) > 0)
            return RedirectToPage();

        TempData.Add(
            ids.Count == 0
                ? Flash.Warn(T("No product was selected. Tick the ones to change first."))
                : Flash.Done(T("These products have no pictures on other sites."))
        );
        return LocalRedirect(Url.List("/Products/Index", selection.Filter));
    }

    public async Task<IActionResult> OnPostRetryAsync(CancellationToken cancellationToken)
    {
        var products = await Failed.Select(copy => copy.ProductId).Distinct().ToListAsync(cancellationToken);
        await orders.AddAsync(this.Actor, products, cancellationToken);
        return RedirectToPage();
    }
}
