using Admin.Importing.Fields;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.AspNetCore.WebUtilities;
using ProductPlatform.Catalogue;
using ProductPlatform.Web.Visits;

namespace Admin.Api.Dashboard.Sharing;

/// <summary>What the pages that make a link have in common: its campaign, and the download of its QR code.</summary>
internal abstract class LinkPage : PageModel
{
    /// <summary>A QR code has room for 2,331 bytes.</summary>
    private const int MaxLinkLength = 2000;

    [FromQuery]
    public string? Campaign { get; set; }

    internal ShopIdentity Shop { get; private protected set; } = null!;
    internal string? Link { get; private protected set; }

    /// <summary>Returns null, and reports the reason at the field, if the shop wouldn't count the campaign.</summary>
    protected string? AddCampaign(string address)
    {
        var typed = ModelState.CheckText("campaign", T("Name of the campaign"), Campaign, SearchedText.MaxLength);
        if (ModelState.GetFieldValidationState("campaign") == ModelValidationState.Invalid)
            return null;

        if (SearchedText.Normalize(typed!) is not { } name)
            return Refuse(T("The shop counts no name that looks like a phone number or an email address."));
        if (SiteTags.FindHost(name) is { } host)
            return Refuse(T("{0} adds this name to links by itself. Choose another one.", host));
        return CheckLength(QueryHelpers.AddQueryString(address, "utm_source", name));
    }

    /// <summary>Returns null, and reports the reason, if the link doesn't fit into a QR code.</summary>
    protected string? CheckLength(string link) =>
        link.Length <= MaxLinkLength ? link : Refuse(FieldErrors.TooLong(T("Link"), link.Length, MaxLinkLength));

    /// <param name="format"><c>png</c> or <c>svg</c> to download the QR code.</param>
    protected IActionResult PageOrCode(string? format) =>
        (Link, format) switch
        {
            ({ } link, "png") => File(QrCodes.DrawPng(link), "image/png", "qr-code.png"),
            ({ } link, "svg") => File(Encoding.UTF8.GetBytes(QrCodes.DrawSvg(link)), "image/svg+xml", "qr-code.svg"),
            _ => Page(),
        };

    private string? Refuse(string reason)
    {
        ModelState.AddModelError("campaign", reason);
        return null;
    }
}
