using System.ComponentModel.DataAnnotations;

namespace Admin.Application.SignIn;

/// <summary>The OpenID Connect provider with which staff can sign in. Without <see cref="Authority"/> there is none.</summary>
public sealed class ProviderOptions : IValidatableObject
{
    public const string SectionName = "OpenIdConnect";

    private const string AnyDomain = "*";

    /// <summary>The URL of the provider, where <c>/.well-known/openid-configuration</c> exists.</summary>
    public string? Authority { get; set; }
    public string? ClientId { get; set; }
    public string? ClientSecret { get; set; }

    /// <summary>The name on the sign-in button. The default is the host of the provider.</summary>
    public string? Name { get; set; }

    /// <summary>Scopes in addition to <c>openid profile email</c>, separated by spaces.</summary>
    public string? Scope { get; set; }

    /// <summary>The claim whose values <see cref="Roles"/> contains, or a path such as <c>realm_access.roles</c>.</summary>
    public string RoleClaim { get; set; } = "roles";

    /// <summary>
    /// The values of the claim for each role, separated by commas. If it is empty, the dashboard manages the roles. The role is the key,
    /// because a group such as <c>/shop/editors</c> isn't a valid name of a variable.
    /// </summary>
    public Dictionary<string, string> Roles { get; set; } = [];

    /// <summary>The role of users for whom <see cref="Roles"/> has none. Without it, they can't sign in.</summary>
    public string? DefaultRole { get; set; }

    /// <summary>The domains whose people get <see cref="DefaultRole"/>, separated by commas, or <c>*</c> for all.</summary>
    public string? AllowedDomains { get; set; }

    public bool HasDefaultRoleWithoutDomains() => IsConfigured() && !string.IsNullOrWhiteSpace(DefaultRole) && Domains.Length == 0;

    private string[] Domains => (AllowedDomains ?? "").Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    public bool IsConfigured() => !string.IsNullOrWhiteSpace(Authority);

    public string GetDisplayName() => string.IsNullOrWhiteSpace(Name) ? new Uri(Authority!).Host : Name;

    /// <summary>Returns the roles of a person.</summary>
    internal IReadOnlyList<string> FindRoles(ProviderClaims person)
    {
        var found = person.FindValues(RoleClaim).ToHashSet(StringComparer.Ordinal);
        var roles = Roles
            .Where(role =>
                role.Value.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries).Any(found.Contains)
            )
            .Select(role => role.Key);
        return roles.ToList() is { Count: > 0 } mapped ? mapped
            : string.IsNullOrWhiteSpace(DefaultRole) || !GetsDefaultRole(person) ? []
            : [DefaultRole];
    }

    private bool GetsDefaultRole(ProviderClaims person) =>
        !person.IsPersonalAccount
        && (Domains.Contains(AnyDomain) || Domains.Contains(person.VerifiedDomain, StringComparer.OrdinalIgnoreCase));

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        foreach (var wrong in Domains.Where(domain => domain != AnyDomain && Uri.CheckHostName(domain) != UriHostNameType.Dns))
            yield return new ValidationResult($"{SectionName}:{nameof(AllowedDomains)}: '{wrong}' is not a domain such as example.com.");
        if (IsConfigured() && !Uri.TryCreate(Authority, UriKind.Absolute, out _))
            yield return new ValidationResult($"{SectionName}:{nameof(Authority)} must be a URL such as https://login.example.com.");
        if (IsConfigured() && string.IsNullOrWhiteSpace(ClientId))
            yield return new ValidationResult($"{SectionName}:{nameof(ClientId)} is missing. The provider shows it after a registration.");
    }
}
