using System.ComponentModel.DataAnnotations;
using System.Net;

namespace Admin.Api.Pictures.Copying;

internal sealed class CopyOptions : IValidatableObject
{
    internal const string SectionName = "PictureCopies";

    /// <summary>Host names, addresses and networks that aren't public, but from which pictures may be copied. Commas separate them.</summary>
    public string AllowedHosts { get; set; } = "";

    /// <summary>The time for one picture, including its redirects.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "00:01:00")]
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(30);

    private string[] Entries => AllowedHosts.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext) =>
        Entries
            .Where(entry => Uri.CheckHostName(entry) == UriHostNameType.Unknown && !IPNetwork.TryParse(entry, out _))
            .Select(entry => new ValidationResult(
                $"'{entry}' is no host name, address or network. Write it without a scheme and a port.",
                [nameof(AllowedHosts)]
            ));

    /// <summary>Whether a download may connect to an address that the name of a host has resolved to.</summary>
    internal bool Allows(string host, IPAddress address) =>
        PublicAddresses.IsPublic(address)
        || Array.Exists(
            Entries,
            entry =>
                entry.Equals(host, StringComparison.OrdinalIgnoreCase)
                || (IPAddress.TryParse(entry, out var allowed) && allowed.Equals(address))
                || (IPNetwork.TryParse(entry, out var network) && network.Contains(address))
        );
}
