using System.Buffers.Text;
using System.Security.Cryptography;
using Admin.Application.SignIn;
using Microsoft.AspNetCore.DataProtection;

namespace Admin.Api.Access;

/// <summary>
/// Identifies a browser in which an account has signed in before. The cookie grants no access. It only gives the browser a separate limit for
/// failed attempts (OWASP, "Slow Down Online Guessing Attacks with Device Cookies").
/// </summary>
internal sealed class DeviceCookie(IDataProtectionProvider protection)
{
    internal const string Name = "device";

    private const int MaxUsers = 5;
    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(180);

    private readonly ITimeLimitedDataProtector _protector = protection.CreateProtector(nameof(DeviceCookie)).ToTimeLimitedDataProtector();

    /// <summary>Describes the client of a request, with the users who have signed in with its browser.</summary>
    internal SignInClient Describe(HttpContext context) =>
        new(ClientAddress.From(context), context.Request.Headers.UserAgent.ToString(), Read(context));

    internal int? LastUser(HttpContext context) => Read(context)?.Users[^1];

    internal void Add(HttpContext context, int userId)
    {
        var known = Read(context);
        var id = known?.Id ?? Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(16));
        int[] users = [.. (known?.Users ?? []).Where(user => user != userId).TakeLast(MaxUsers - 1), userId];
        var text = $"{id}.{string.Join('.', users)}";
        context.Response.Cookies.Append(
            Name,
            _protector.Protect(text, Lifetime),
            new CookieOptions
            {
                HttpOnly = true,
                SameSite = SameSiteMode.Strict,
                MaxAge = Lifetime,
            }
        );
    }

    private KnownDevice? Read(HttpContext context)
    {
        if (context.Request.Cookies[Name] is not { Length: > 0 } cookie)
            return null;

        try
        {
            var parts = _protector.Unprotect(cookie).Split('.');
            return new KnownDevice(parts[0], [.. parts.Skip(1).Select(user => int.Parse(user, CultureInfo.InvariantCulture))]);
        }
        catch (CryptographicException)
        {
            // The cookie is invalid or has expired, or its key no longer exists.
            return null;
        }
    }
}
