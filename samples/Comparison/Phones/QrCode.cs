using QRCoder;

namespace Comparison.Phones;

/// <summary>Renders the URL for phones, including the join code, as a QR code.</summary>
internal static class QrCode
{
    public static string Draw(string address, string code)
    {
        using var generator = new QRCodeGenerator();
        using var data = generator.CreateQrCode($"{address}/#{code}", QRCodeGenerator.ECCLevel.M);
        using var picture = new SvgQRCode(data);
        return picture.GetGraphic(pixelsPerModule: 8);
    }
}
