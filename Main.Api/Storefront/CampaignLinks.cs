using Microsoft.AspNetCore.WebUtilities;

namespace Main.Api.Storefront;

internal static class CampaignLinks
{
    /// <summary>Redirects to the new address of a page, and keeps the campaign. A printed QR code outlasts the name of a category.</summary>
    internal static LocalRedirectResult RedirectWithCampaign(this PageModel page, string address) =>
        page.LocalRedirect(
            "~" + QueryHelpers.AddQueryString(address, page.Request.Query.Where(argument => argument.Key is "utm_source" or "ref"))
        );
}
