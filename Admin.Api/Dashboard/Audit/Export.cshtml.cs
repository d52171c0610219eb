using System.Runtime.CompilerServices;
using Admin.Application.Lists;

namespace Admin.Api.Dashboard.Audit;

/// <summary>Exports all pages of the list as CSV. No database connection stays open while the client reads.</summary>
[Authorize(Policy = Permissions.ViewChanges)]
internal sealed class ExportModel(AdminDbContext db, ExportOperations exports) : PageModel
{
    private const int PageSize = 500;

    public async Task<EmptyResult> OnGetAsync(CancellationToken cancellationToken)
    {
        var filter = new ChangeFilter(HttpContext, Request.Query, ChangeKind.For(User));
        // Programs read the file, so it's always in English.
        CultureInfo.CurrentUICulture = Language.English.Culture;
        await exports.BeginChangesAsync(this.Actor, $"csv{Request.QueryString}");
        Response.StartDownload("changes", "csv");
        await Response.SendCsvAsync(["time", "who", "what", "subject", "details", "address"], ReadAsync(filter, cancellationToken));
        return new EmptyResult();
    }

    private async IAsyncEnumerable<string[]> ReadAsync(ChangeFilter filter, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var seesAddresses = User.Can(Permissions.ViewAudit);
        var reader = new ChangeReader(db);
        DateTime? before = null;
        do
        {
            var page = await reader.ReadAsync(filter, before, PageSize, cancellationToken);
            foreach (var change in page.Changes)
            {
                yield return
                [
                    change.At.ToString("yyyy-MM-dd'T'HH:mm:ss.ffffff'Z'", CultureInfo.InvariantCulture),
                    change.Actor,
                    change.Products.Count == 0 ? ChangeKind.From(change.Entry!.Kind).Name : change.Action,
                    change.Product is { Revision.ProductId: var id } ? $"#{id} {change.Subject}" : change.Subject,
                    // A program reads the file, so the stored text must not change.
                    change.Products.Count == 0
                        ? change.Entry!.Details
                        : change.Details,
                    seesAddresses ? change.Entry?.Address ?? "" : "",
                ];
            }

            before = page.Before;
        } while (before is not null);
    }
}
