using QRCoder;

namespace Admin.Api.Dashboard.Graphics;

internal static class QrCodes
{
    /// <summary>Enough for a poster.</summary>
    private const int PixelsPerModule = 40;

    internal static string DrawSvg(string text)
    {
        using var data = QRCodeGenerator.GenerateQrCode(text, QRCodeGenerator.ECCLevel.M);
        using var picture = new SvgQRCode(data);
        return picture.GetGraphic();
    }

    internal static byte[] DrawPng(string text) => PngByteQRCodeHelper.GetQRCode(text, QRCodeGenerator.ECCLevel.M, PixelsPerModule);
}
