using Microsoft.AspNetCore.Html;
using Microsoft.AspNetCore.Mvc.Rendering;

namespace Admin.Api.Dashboard.Layout;

/// <summary>Icons from <c>icons.svg</c>. They have text beside them, so screen readers ignore them.</summary>
internal static class Icons
{
    internal static IHtmlContent Icon(this IHtmlHelper html, string name) =>
        new HtmlString(
            $"<svg class=\"icon\" aria-hidden=\"true\"><use href=\"{html.ViewContext.HttpContext.Request.PathBase}/admin/icons.svg#{name}\" /></svg>"
        );
}
