using Admin.Api.Dashboard.Settings;
using Microsoft.AspNetCore.Mvc.ViewComponents;

namespace Admin.Api.Dashboard.Shop;

/// <summary>Asks the <see cref="RegionQuestion"/> above each page on which a new shop can get its first price.</summary>
internal sealed class RegionPrompt(AdminDbContext db) : ViewComponent
{
    public async Task<IViewComponentResult> InvokeAsync() =>
        UserClaimsPrincipal.Can(Permissions.ChangeShop)
        && HttpMethods.IsGet(Request.Method)
        && await RegionQuestion.ReadAsync(db, HttpContext) is { IsCurrencyOpen: true } question
            ? Ask(question)
            : Content("");

    /// <summary>The proposal differs from the saved values, so it counts as a change when the owner accepts it.</summary>
    private ViewViewComponentResult Ask(RegionQuestion question)
    {
        FormMerge.Show(ViewData, SavedSettings.List(question.Shop));
        return View("/Dashboard/Shop/_RegionQuestion.cshtml", question.WithProposal(Request));
    }
}
