using System.Text.RegularExpressions;
using Admin.Importing.Columns;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Formats;

/// <summary>The columns of a Shopify file that can be attributes: the vendor, the tags, the metafields and the options of variants.</summary>
internal static partial class ShopifyAttributes
{
    /// <summary>The namespace of the metafields of Shopify's categories. Their values are lists.</summary>
    private const string StandardNamespace = "shopify";

    /// <summary>The value of the option in a product without variants.</summary>
    private const string NoOption = "Default Title";

    private static readonly Vocabulary Vendor = new("vendor");
    private static readonly Vocabulary Tags = new("tags");

    /// <summary>The namespaces in which Shopify's own apps keep their data.</summary>
    private static readonly string[] AppNamespaces = ["shopify--", "mm-google-shopping", "mc-facebook", "reviews"];

    /// <param name="plain">The column as that of any other table.</param>
    internal static AttributeColumn Describe(TableLocation table, AttributeColumn plain)
    {
        var heading = plain.Field.Attribute;
        if (Vendor.Contains(heading) || Tags.Contains(heading))
            return plain with { IsOffered = true, Separator = Tags.Contains(heading) ? ',' : null };

        if (
            Option.Match(heading) is { Success: true } option
            && table.FindColumn(new Vocabulary($"{option.Groups["option"]} name")) is { } names
        )
        {
            return plain with { NameColumn = names, EmptyText = NoOption, Separator = null };
        }

        return Metafield.Match(heading) is { Success: true } metafield ? DescribeMetafield(table, plain.Index, metafield) : plain;
    }

    /// <summary>A metafield can also be a long text or a reference. Such a column isn't offered.</summary>
    private static AttributeColumn DescribeMetafield(TableLocation table, int column, Match heading)
    {
        var (name, space) = (heading.Groups["name"].Value.Trim(), heading.Groups["namespace"].Value);
        char? separator = space == StandardNamespace ? ';' : null;
        var values = table.GetSamples(column).SelectMany(text => text.Split('\r', '\n', separator ?? '\n'));
        return new AttributeColumn(column, new AttributeField(name))
        {
            Separator = separator,
            IsOffered =
                AttributeRules.CheckName(name) is null
                && !Array.Exists(AppNamespaces, app => space.StartsWith(app, StringComparison.Ordinal))
                && values.All(value => AttributeRules.CheckValue(value) is null && !IsData(value)),
        };
    }

    private static bool IsData(string value) => value.StartsWith('{') || value.StartsWith("gid://", StringComparison.Ordinal);

    [GeneratedRegex(@"^(?<name>.*)\(product\.metafields\.(?<namespace>[^.()]+)\.[^()]+\)\z", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex Metafield { get; }

    [GeneratedRegex(@"^(?<option>Option ?[0-9]) [Vv]alue\z", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex Option { get; }
}
