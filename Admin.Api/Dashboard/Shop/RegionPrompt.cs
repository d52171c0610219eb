namespace Admin.Api.Dashboard.Shop;

/// <summary>Asks the <see cref="RegionQuestion"/> above each page on which a new shop can get its first price.</summary>
internal sealed class RegionPrompt(AdminDbContext db) : ViewComponent
{
    public async Task<IViewComponentResult> InvokeAsync() =>
        UserClaimsPrincipal.Can(Permissions.ChangeShop)
        && HttpMethods.IsGet(Request.Method)
        && await RegionQuestion.ReadAsync(db, HttpContext) is { IsCurrencyOpen: true } question
            ? View("/Dashboard/Shop/_RegionQuestion.cshtml", question.WithProposal(Request))
            : Content("");
}
