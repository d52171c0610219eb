using System.ComponentModel.DataAnnotations;

namespace ProductPlatform.Messaging.Copying;

/// <summary>How a team's service reads the catalogue.</summary>
internal sealed class CatalogueOptions
{
    internal const string SectionName = "Catalogue";

    /// <summary>The address of Admin.Api. Service discovery resolves the default.</summary>
    [Url]
    public string Url { get; set; } = "http://admin-api";

    /// <summary>An API token that may read products. Development needs none.</summary>
    public string? Token { get; set; }

    /// <summary>The shortest pause between two reads of the totals.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1", "01:00:00")]
    public TimeSpan Interval { get; set; } = TimeSpan.FromSeconds(5);
}
