using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Mvc.Razor;

namespace Main.Api.Storefront;

internal static class Assets
{
    /// <summary>Returns the URL of a file in <c>wwwroot</c>, with the fingerprint that lets browsers keep it.</summary>
    internal static string Asset(this RazorPageBase page, string path) =>
        "/" + page.ViewContext.HttpContext.GetEndpoint()!.Metadata.GetRequiredMetadata<ResourceAssetCollection>()[path];
}
