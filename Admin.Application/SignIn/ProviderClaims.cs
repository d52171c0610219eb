using System.Security.Claims;
using System.Text.Json;

namespace Admin.Application.SignIn;

/// <summary>Reads the claims whose form differs between providers.</summary>
public sealed class ProviderClaims(ClaimsPrincipal person)
{
    /// <summary>The tenant of all personal Microsoft accounts.</summary>
    private const string ConsumerTenant = "9188040d-6c67-4c5b-b112-36a304b66dad";

    /// <summary>Microsoft Entra ID sends <c>xms_edov</c> instead of the standard claim.</summary>
    public bool IsEmailVerified => IsTrue("email_verified") || IsTrue("xms_edov");

    /// <summary>Whether anybody can register such an account, also with the address of a company.</summary>
    public bool IsPersonalAccount =>
        (IsGoogle(person.FindFirstValue("iss")) && HostedDomain is null) || person.HasClaim(NamesMicrosoftConsumers);

    /// <summary>The domain of the person's organization or verified address; null if the provider confirms neither.</summary>
    public string? VerifiedDomain =>
        HostedDomain ?? (IsEmailVerified && person.FindFirstValue("email")?.Split('@') is [_, var domain] ? domain : null);

    /// <summary>The domain of a Google Workspace organization.</summary>
    private string? HostedDomain => person.FindFirstValue("hd") is { Length: > 0 } domain ? domain : null;

    public static bool IsGoogle(string? issuer) => issuer?.TrimEnd('/') is "https://accounts.google.com" or "accounts.google.com";

    /// <summary>Whether the provider has left out a claim that is too long, as Microsoft Entra ID does above 200 groups.</summary>
    public bool IsOmitted(string name) =>
        !FindValues(name).Any() && (FindValues($"_claim_names.{name}").Any() || (name == "groups" && IsTrue("hasgroups")));

    /// <summary>Returns the values of a claim, or those at a path in a JSON claim. Names can contain dots themselves.</summary>
    public IEnumerable<string> FindValues(string path) => person.Claims.SelectMany(claim => FindValues(claim.Type, claim.Value, path));

    /// <summary>Returns the items of an array, or the single value, as text.</summary>
    public static IEnumerable<string> ToValues(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.Array => json.EnumerateArray().SelectMany(ToValues),
            JsonValueKind.Null => [],
            _ => [json.ToString()],
        };

    private static IEnumerable<string> FindValues(string name, string value, string path)
    {
        if (name.Equals(path, StringComparison.OrdinalIgnoreCase))
            return [value];
        if (!path.StartsWith(name + ".", StringComparison.OrdinalIgnoreCase))
            return [];

        return from member in ReadMembers(value)
            from item in ToValues(member.Value)
            from found in FindValues(member.Key, item, path[(name.Length + 1)..])
            select found;
    }

    private static Dictionary<string, JsonElement> ReadMembers(string value)
    {
        try
        {
            return JsonSerializer.Deserialize<Dictionary<string, JsonElement>>(value) ?? [];
        }
        catch (JsonException)
        {
            // The value isn't an object.
            return [];
        }
    }

    private static bool NamesMicrosoftConsumers(Claim claim) =>
        claim.Type is "iss" or "tid" or "idp"
        && (claim.Value == "live.com" || claim.Value.Contains(ConsumerTenant, StringComparison.OrdinalIgnoreCase));

    private bool IsTrue(string name) => person.FindFirstValue(name)?.ToUpperInvariant() is "TRUE" or "1";
}
