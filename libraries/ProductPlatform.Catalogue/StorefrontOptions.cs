using System.ComponentModel.DataAnnotations;

namespace ProductPlatform.Catalogue;

/// <summary>Both APIs and Admin.Worker know all keys of this section, because deployments can give them the same settings.</summary>
public sealed class StorefrontOptions
{
    public const string SectionName = "Storefront";

    /// <summary>The public URL of the shop, which Main.Api uses in absolute URLs. Without it, the dashboard has no links to the shop.</summary>
    [Url]
    public string? Address { get; set; }

    /// <summary>The keys with which the servers of other sites manage the likes of their users, separated by commas.</summary>
    public string? ApiKeys { get; set; }

    public string? Find(int id) => Find($"/products/{id}");

    /// <summary>Returns the URL of a path of the shop; null without <see cref="Address"/>.</summary>
    public string? Find(string path) => Address is null ? null : Address.TrimEnd('/') + path;
}
