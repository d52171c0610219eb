using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Microsoft.AspNetCore.DataProtection;

namespace Main.Api.Likes;

/// <summary>A browser that has liked a product.</summary>
/// <param name="token">The value of its cookie.</param>
internal sealed class ShopVisitor(string token)
{
    internal string Token { get; } = token;

    /// <summary>A hash of the cookie, so that a copy of the database doesn't allow acting as the visitor.</summary>
    internal Guid Id { get; } = new(SHA256.HashData(Encoding.UTF8.GetBytes(token)).AsSpan(..16));
}

/// <summary>Issues and recognizes the signed random cookie that identifies a visitor.</summary>
internal sealed class VisitorCookie(IDataProtectionProvider protection, MainDbContext db)
{
    internal const string Name = "visitor";

    /// <summary>Limits the work for a request with many cookies.</summary>
    private const int MaxCandidates = 20;

    /// <summary>The longest lifetime that browsers accept. Each like renews it.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(400);

    private readonly IDataProtector _protector = protection.CreateProtector("Storefront.Visitor");

    /// <summary>With SameSite=Strict, a visitor who follows a link from another site would see no hearts.</summary>
    internal static CookieOptions CreateOptions() =>
        new()
        {
            HttpOnly = true,
            SameSite = SameSiteMode.Lax,
            MaxAge = MaxAge,
        };

    /// <summary>Sets the cookie, also on an error response, for which the framework clears the headers.</summary>
    internal static void Send(ShopVisitor visitor, HttpResponse response) =>
        response.OnStarting(() =>
        {
            response.Cookies.Append(Name, visitor.Token, CreateOptions());
            return Task.CompletedTask;
        });

    internal ShopVisitor Create() => new(Base64Url.EncodeToString(_protector.Protect(RandomNumberGenerator.GetBytes(16))));

    /// <summary>
    /// Returns the visitor of a request, or null. A cookie is valid if its signature is, or if it has likes: only a valid cookie can have
    /// stored them. Visitors therefore keep their likes when keys are replaced, revoked or deleted.
    /// </summary>
    internal async Task<ShopVisitor?> FindAsync(HttpContext context)
    {
        if (context.Request.Cookies[Name] is { } token && IsSigned(token))
            return new ShopVisitor(token);

        var candidates = context
            .CookieNames()!
            .ReadOfAnyPlatform(Name)
            .Take(MaxCandidates)
            .Select(value => new ShopVisitor(value))
            .ToList();
        if (candidates.Count == 0)
            return null;

        var known = await db.FindVisitorsWithLikesAsync(candidates.Select(visitor => visitor.Id));
        return candidates.Find(visitor => known.Contains(visitor.Id));
    }

    private bool IsSigned(string token)
    {
        try
        {
            // Base64 has several spellings of the same bytes. Each would have another hash, and so be another visitor.
            var bytes = Base64Url.DecodeFromChars(token);
            return Base64Url.EncodeToString(bytes) == token && _protector.Unprotect(bytes).Length > 0;
        }
        catch (Exception exception) when (exception is CryptographicException or FormatException)
        {
            return false;
        }
    }
}
