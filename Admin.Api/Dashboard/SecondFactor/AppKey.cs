using Microsoft.AspNetCore.Html;

namespace Admin.Api.Dashboard.SecondFactor;

/// <summary>The key for an authenticator app, in the forms in which apps accept it.</summary>
/// <param name="Key">The key in Base32.</param>
/// <param name="Host">The host of the dashboard, by which users tell several shops apart.</param>
internal sealed record AppKey(string Key, string ShopName, string UserName, string Host)
{
    /// <summary>The key in groups of four characters, for typing.</summary>
    internal string Text => string.Join(' ', Key.Chunk(4).Select(group => new string(group)));

    /// <summary>The address in Google Authenticator's Key URI format, where a colon separates the issuer from the account.</summary>
    internal string Address
    {
        get
        {
            var account = Uri.EscapeDataString($"{UserName} ({Host})".Replace(':', '.'));
            var issuer = Uri.EscapeDataString(ShopName.Replace(':', '.'));
            return $"otpauth://totp/{issuer}:{account}?secret={Key}&issuer={issuer}";
        }
    }

    /// <summary>Returns the address as an SVG element, so that the key appears in no URL and in no cache.</summary>
    internal HtmlString DrawQrCode() => new(QrCodes.DrawSvg(Address));
}
