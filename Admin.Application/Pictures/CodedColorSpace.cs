using NetVips;

namespace Admin.Application.Pictures;

/// <summary>A color space that a file names by the codes of ITU-T H.273 instead of an ICC profile, as HDR photos do.</summary>
internal sealed record CodedColorSpace(int Primaries, int Transfer)
{
    private const int Bt2020 = 9;
    private const int CinemaP3 = 11;
    private const int DisplayP3 = 12;

    private const int Gamma22 = 4;
    private const int Gamma28 = 5;
    private const int Linear = 8;
    private const int PerceptualQuantizer = 16;
    private const int HybridLogGamma = 18;

    /// <summary>The brightness of white paper in an HDR picture, in cd/m² (ITU-R BT.2408).</summary>
    private const double ReferenceWhite = 203;

    /// <summary>The share of the reference white up to which the light of an HDR picture is unchanged.</summary>
    private const double Knee = 0.5;

    private bool IsHdr => Transfer is PerceptualQuantizer or HybridLogGamma;

    /// <summary>Converts linear light to the primaries of sRGB; null if they are the same or close.</summary>
    private double[,]? Matrix =>
        Primaries switch
        {
            Bt2020 => new[,]
            {
                { 1.6605, -0.5876, -0.0728 },
                { -0.1246, 1.1329, -0.0083 },
                { -0.0182, -0.1006, 1.1187 },
            },
            CinemaP3 or DisplayP3 => new[,]
            {
                { 1.2249, -0.2249, 0 },
                { -0.0421, 1.0421, 0 },
                { -0.0196, -0.0786, 1.0983 },
            },
            _ => null,
        };

    /// <summary>Reads codes such as "9/16/9/1". Returns null if the colors can be shown as sRGB.</summary>
    internal static CodedColorSpace? Parse(string? codes) =>
        codes?.Split('/') is [var primaries, var transfer, ..]
            ? From(int.Parse(primaries, CultureInfo.InvariantCulture), int.Parse(transfer, CultureInfo.InvariantCulture))
            : null;

    /// <summary>Returns null if the colors can be shown as sRGB.</summary>
    internal static CodedColorSpace? From(int primaries, int transfer)
    {
        var space = new CodedColorSpace(primaries, transfer);
        return space.Matrix is not null || space.IsHdr || space.Transfer is Gamma22 or Gamma28 or Linear ? space : null;
    }

    internal Image ToSrgb(Image picture)
    {
        // This only gives the picture three color bands of 8 bits.
        using var coded = picture.Colourspace(Enums.Interpretation.Srgb);
        using var colors = coded.ExtractBand(0, n: 3);
        using var curve = Image.NewFromArray(Enumerable.Range(0, 256).Select(code => ToLight(code / 255.0)).ToArray());
        using var light = colors.Maplut(curve);
        using var matrix = Matrix is null ? null : Image.NewFromArray(Matrix);
        using var mixed = matrix is null ? light.Copy() : light.Recomb(matrix);
        using var limited = IsHdr ? CompressHighlights(mixed) : mixed.Copy();
        using var srgb = limited.ScRGB2sRGB();
        using var alpha = coded.HasAlpha() ? coded[3] : null;
        return alpha is null ? srgb.Copy() : srgb.Bandjoin(alpha);
    }

    /// <summary>Fits the light above the knee below white. All bands get the same factor, which keeps the hue.</summary>
    private static Image CompressHighlights(Image light)
    {
        using var red = light[0];
        using var green = light[1];
        using var blue = light[2];
        using var brightest = red.Bandrank([green, blue], index: 2);
        using var peak = brightest.Clamp(min: Knee, max: 1000);
        // The curve 1 - Knee² / peak continues the unchanged part with the same slope.
        using var inverse = peak.Pow(-1);
        using var compressed = inverse.Linear([-Knee * Knee], [1]);
        using var factor = compressed / peak;
        return light * factor;
    }

    /// <summary>Returns linear light, where 1 is white. The HDR curves are from ITU-R BT.2100.</summary>
    private double ToLight(double signal) =>
        Transfer switch
        {
            Gamma22 => Math.Pow(signal, 2.2),
            Gamma28 => Math.Pow(signal, 2.8),
            Linear => signal,
            PerceptualQuantizer => FromPerceptualQuantizer(signal) / ReferenceWhite,
            HybridLogGamma => FromHybridLogGamma(signal) / ReferenceWhite,
            _ => signal <= 0.04045 ? signal / 12.92 : Math.Pow((signal + 0.055) / 1.055, 2.4),
        };

    private static double FromPerceptualQuantizer(double signal)
    {
        var root = Math.Pow(signal, 1 / 78.84375);
        return 10_000 * Math.Pow(Math.Max(root - 0.8359375, 0) / (18.8515625 - 18.6875 * root), 1 / 0.1593017578125);
    }

    private static double FromHybridLogGamma(double signal)
    {
        var scene = signal <= 0.5 ? signal * signal / 3 : (Math.Exp((signal - 0.55991073) / 0.17883277) + 0.28466892) / 12;
        return 1000 * Math.Pow(scene, 1.2);
    }
}
