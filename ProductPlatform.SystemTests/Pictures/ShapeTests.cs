using System.Buffers.Binary;
using System.IO.Compression;
using Admin.Application.Pictures;
using NetVips;

namespace ProductPlatform.SystemTests.Pictures;

/// <summary>Tests small files whose shape or parts could take much memory or time.</summary>
public sealed class ShapeTests : IDisposable
{
    private readonly PictureConverter _converter = new();

    public void Dispose() => _converter.Dispose();

    [Theory]
    [InlineData(".png")]
    [InlineData(".jpg")]
    public async Task The_widest_panorama_is_converted(string format)
    {
        using var panorama = Image.Black(65_500, 200);

        Assert.Equal(1600, (await ConvertAsync(panorama.WriteToBuffer(format))).Width);
    }

    [Fact]
    public void The_texts_of_a_PNG_do_not_reach_the_decoder()
    {
        using var packed = new MemoryStream();
        using (var packer = new ZLibStream(packed, CompressionLevel.Fastest, leaveOpen: true))
            packer.Write(Enumerable.Repeat((byte)'a', 1_000_000).ToArray());
        var file = CreatePng(0, [.. "zTXtComment\0\0"u8, .. packed.ToArray()]);
        using var original = Image.NewFromBuffer(file);
        Assert.Contains(original.GetFields(), IsText);

        using var decoded = Image.NewFromBuffer(PngFile.Read(file)!.Bytes);

        Assert.DoesNotContain(decoded.GetFields(), IsText);

        static bool IsText(string field) => field.StartsWith("png-comment", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(12, 13, 0x323CC8, 217, 42, 39)] // Display P3
    [InlineData(9, 16, 0x949494, 224, 224, 224)] // The white of HDR
    [InlineData(1, 13, 0x323CC8, 200, 60, 50)] // sRGB
    public async Task The_color_codes_of_a_PNG_are_applied(byte primaries, byte transfer, int color, int red, int green, int blue)
    {
        var picture = await ConvertAsync(CreatePng(color, [.. "cICP"u8, primaries, transfer, 0, 1]));

        using var large = Image.NewFromBuffer(picture.Large);
        Assert.Equal([red, green, blue], large[9, 9], (double first, double second) => Math.Abs(first - second) <= 6);
    }

    [Theory]
    [InlineData(1000, true)]
    [InlineData(20_000, false)]
    public async Task A_JPEG_has_a_limited_number_of_segments(int count, bool isConverted)
    {
        var photo = TestPictures.TurnedJpeg(40, 20);
        byte[] segment = [0xFF, 0xE2, 0, 3, 0];
        byte[] segments = [.. Enumerable.Repeat(segment, count).SelectMany(bytes => bytes)];

        Assert.Equal(isConverted, await IsConvertedAsync([.. photo[..2], .. segments, .. photo[2..]]));
        Assert.True(await IsConvertedAsync([.. photo, .. segments]));
    }

    [Theory]
    [InlineData(100, true)]
    [InlineData(10_000, false)]
    public async Task A_WebP_animation_has_a_limited_number_of_frames(int count, bool isConverted)
    {
        using var strip = Image.NewFromBuffer(TestPictures.TurnedJpeg(16, 16));
        using var frames = strip.Rot90();
        var animation = frames.WebpsaveBuffer(pageHeight: 8, keep: Enums.ForeignKeep.None);
        var frame = animation[animation.AsSpan().LastIndexOf("ANMF"u8)..];
        byte[] file = [.. animation, .. Enumerable.Repeat(frame, count).SelectMany(bytes => bytes)];
        BinaryPrimitives.WriteInt32LittleEndian(file.AsSpan(4), file.Length - 8);

        Assert.Equal(isConverted, await IsConvertedAsync(file));
    }

    /// <param name="chunk">The type and the data of a chunk that follows the header.</param>
    private static byte[] CreatePng(int color, byte[] chunk)
    {
        const int HeaderEnd = 33;
        var crc = uint.MaxValue;
        foreach (var value in chunk)
            crc = Enumerable.Range(0, 8).Aggregate(crc ^ value, (sum, _) => (sum >> 1) ^ (0xEDB88320 * (sum & 1)));

        var png = TestPictures.Png(20, 20, color);
        return [.. png[..HeaderEnd], .. ToBytes((uint)chunk.Length - 4), .. chunk, .. ToBytes(~crc), .. png[HeaderEnd..]];

        static byte[] ToBytes(uint number) => BitConverter.GetBytes(BinaryPrimitives.ReverseEndianness(number));
    }

    private async Task<bool> IsConvertedAsync(byte[] file)
    {
        var failure = await Record.ExceptionAsync(() => ConvertAsync(file));
        Assert.True(failure is null or PictureException { Fault: PictureFault.Unsupported }, failure?.ToString());
        return failure is null;
    }

    private Task<ConvertedPicture> ConvertAsync(byte[] file) => _converter.ConvertAsync(new MemoryStream(file), CancellationToken.None);
}
