using Admin.Importing.Columns;

namespace Admin.Importing.Formats;

/// <summary>The values of the argument <c>format</c>.</summary>
public enum FormatKind
{
    Export,
    Shopify,
    WooCommerce,
    Plain,
}

public static class FormatKinds
{
    /// <summary>Decides the format by several headings, and by the first values if the headings leave a doubt.</summary>
    public static FormatKind Detect(TableLocation table)
    {
        if (ExportFormat.Recognizes(table))
            return FormatKind.Export;
        if (ShopifyFormat.Recognizes(table))
            return FormatKind.Shopify;

        return WooCommerceFormat.Recognizes(table) ? FormatKind.WooCommerce : FormatKind.Plain;
    }

    public static ImportFormat Create(this FormatKind kind, TableLocation table, ImportSettings settings) =>
        kind switch
        {
            FormatKind.Export => new ExportFormat(table, settings),
            FormatKind.Shopify => new ShopifyFormat(table, settings),
            FormatKind.WooCommerce => new WooCommerceFormat(table, settings),
            _ => new PlainFormat(table, settings),
        };

    public static string GetLabel(this FormatKind kind) =>
        kind switch
        {
            FormatKind.Export => T("Export of this dashboard"),
            FormatKind.Plain => T("Plain table"),
            _ => kind.ToString(),
        };
}
