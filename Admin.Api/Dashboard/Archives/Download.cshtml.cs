using Admin.Application.Archives;
using Admin.Importing.Spreadsheets;

namespace Admin.Api.Dashboard.Archives;

/// <summary>Says what the ZIP of the shop has, and streams it.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class DownloadModel(ArchiveDownloads downloads) : PageModel
{
    internal DownloadSummary Summary { get; private set; } = null!;

    internal long Megabytes => Summary.PhotoBytes / SheetLimits.Megabyte + 1;

    public async Task OnGetAsync(CancellationToken cancellationToken) =>
        Summary = await downloads.DescribeAsync(this.Actor, cancellationToken);

    public async Task<EmptyResult> OnGetZipAsync(CancellationToken cancellationToken)
    {
        Response.StartDownload("shop", "zip");
        Response.ContentType = "application/zip";
        await downloads.WriteAsync(this.Actor, Response.Body, cancellationToken);
        return new EmptyResult();
    }
}
