using System.Drawing;

namespace ProductPlatform.Catalogue;

/// <summary>Finds readable shades of the shop's accent color. All colors have the form <c>#rrggbb</c>.</summary>
public static class AccentColor
{
    public const string Default = "#0b6e6e";

    /// <summary>The contrast that WCAG 2.2 requires of text at level AA.</summary>
    private const double MinContrast = 4.5;

    private const int Steps = 50;

    // The backgrounds of links in shop.css with the least contrast.
    private const string LightBackground = "#f7f6f3";
    private const string DarkBackground = "#252c35";

    /// <summary>Returns the color, darkened if white text on it would be hard to read.</summary>
    public static string ForButtons(string color) => Adjust(color, "#ffffff", towards: 0);

    public static string ForLightPages(string color) => Adjust(color, LightBackground, towards: 0);

    public static string ForDarkPages(string color) => Adjust(color, DarkBackground, towards: 255);

    private static string Adjust(string color, string background, int towards)
    {
        var start = ColorTranslator.FromHtml(color);
        var other = GetLuminance(ColorTranslator.FromHtml(background));
        var shade = Enumerable
            .Range(0, Steps + 1)
            .Select(step => Color.FromArgb(Mix(start.R, step), Mix(start.G, step), Mix(start.B, step)))
            .First(mixed => GetContrast(GetLuminance(mixed), other) >= MinContrast);
        return $"#{shade.R:x2}{shade.G:x2}{shade.B:x2}";

        int Mix(byte channel, int step) => channel + ((towards - channel) * step / Steps);
    }

    // The formulas are the definitions "contrast ratio" and "relative luminance" of WCAG.
    private static double GetContrast(double one, double other) => (Math.Max(one, other) + 0.05) / (Math.Min(one, other) + 0.05);

    private static double GetLuminance(Color color) =>
        (0.2126 * ToLinear(color.R / 255.0)) + (0.7152 * ToLinear(color.G / 255.0)) + (0.0722 * ToLinear(color.B / 255.0));

    private static double ToLinear(double channel) => channel <= 0.04045 ? channel / 12.92 : Math.Pow((channel + 0.055) / 1.055, 2.4);
}
