using System.Security.Claims;

namespace Admin.Application.SignIn;

/// <summary>A person whom the OpenID Connect provider has identified.</summary>
/// <param name="Subject">The ID of the person, unique for the issuer.</param>
/// <param name="Roles">The names of the groups to which the person belongs according to the provider.</param>
public sealed record ProviderIdentity(
    string Issuer,
    string Subject,
    string? Name,
    string? Email,
    bool IsEmailVerified,
    IReadOnlyList<string> Roles
)
{
    public const string IssuerClaim = "iss";
    public const string SubjectClaim = "sub";

    /// <summary>Whether the provider has left out the role claim because of its size. The person may have other roles then.</summary>
    public bool AreRolesOmitted { get; init; }

    public string Label => Email ?? Name ?? Subject;

    public static ProviderIdentity From(ClaimsPrincipal person, ProviderOptions options)
    {
        var claims = new ProviderClaims(person);
        var email = person.FindFirstValue("email");
        // Microsoft Entra ID sends no address for accounts without a mailbox, but their user names have the same form.
        var address = new[] { email, person.FindFirstValue("preferred_username") }.FirstOrDefault(text =>
            text is { Length: <= User.NameLength } && text.Contains('@', StringComparison.Ordinal)
        );
        return new ProviderIdentity(
            person.FindFirstValue(IssuerClaim)!,
            person.FindFirstValue(SubjectClaim)!,
            person.FindFirstValue("name"),
            address,
            // The provider verifies only the email address, not the user name.
            address == email
                && claims.IsEmailVerified,
            options.FindRoles(claims)
        )
        {
            AreRolesOmitted = options.Roles.Count > 0 && claims.IsOmitted(options.RoleClaim),
        };
    }
}
