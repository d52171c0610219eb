using System.Text.RegularExpressions;
using Admin.Languages;

namespace Admin.Api.Dashboard.Products;

/// <summary>Finds the products in a pasted enquiry: the addresses of their pages, and those of shared lists.</summary>
internal static partial class ProductAddresses
{
    /// <summary>Some mail programs put an address into the argument of their own, so the text is decoded first.</summary>
    internal static List<int> Find(string text) =>
        [
            .. Addresses
                .Matches(Uri.UnescapeDataString(text))
                .SelectMany(match => match.Groups["id"].Captures)
                .Select(id => Numbers.ParsePositive(id.Value))
                .OfType<int>()
                .Distinct(),
        ];

    [GeneratedRegex(@"/products/(?<id>[0-9]+)(?![0-9a-z]|-[0-9a-z])|[?&]products=((?<id>[0-9]+)-?)+", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex Addresses { get; }
}
