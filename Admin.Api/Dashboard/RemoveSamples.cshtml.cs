using Admin.Application.Shop;
using Admin.Data.Seeding;

namespace Admin.Api.Dashboard;

/// <summary>Shows the sample data, and removes it after the user has confirmed.</summary>
[Authorize(Policy = Permissions.DeleteProducts)]
[Authorize(Policy = Permissions.DeleteUsers)]
internal sealed class RemoveSamplesModel(SampleRemoval removal, SampleOperations samples) : PageModel
{
    internal UnchangedSamples Samples { get; private set; } = null!;

    internal IReadOnlyList<Product> Changed { get; private set; } = [];

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        Samples = await removal.FindAsync(cancellationToken);
        Changed = await removal.FindChangedAsync(Samples, cancellationToken);
    }

    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        var removed = await samples.RemoveAsync(this.Actor, cancellationToken);
        TempData.Add(removed.IsEmpty ? Flash.Warn(T("There is no sample data to remove.")) : Flash.Done(T("The sample data was removed.")));
        return RedirectToPage("/Index");
    }
}
