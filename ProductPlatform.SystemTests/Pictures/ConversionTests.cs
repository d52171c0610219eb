using System.Buffers.Binary;
using Admin.Application.Pictures;
using NetVips;

namespace ProductPlatform.SystemTests.Pictures;

/// <summary>Tests the sizes and color spaces that cameras write.</summary>
public sealed class ConversionTests : IDisposable
{
    private const byte BaselineFrame = 0xC0;
    private const byte ProgressiveFrame = 0xC2;

    private readonly PictureConverter _converter = new();

    public void Dispose() => _converter.Dispose();

    [Theory]
    [InlineData(BaselineFrame, 0x11, 12288, null)]
    [InlineData(BaselineFrame, 0x22, 13000, nameof(PictureFault.TooManyJpegPixels))]
    [InlineData(ProgressiveFrame, 0x22, 12288, null)]
    [InlineData(ProgressiveFrame, 0x21, 12288, nameof(PictureFault.LargeProgressiveJpeg))]
    [InlineData(ProgressiveFrame, 0x11, 12288, nameof(PictureFault.LargeProgressiveJpeg))]
    [InlineData(ProgressiveFrame, 0x11, 6000, null)]
    public void The_limit_of_a_JPEG_depends_on_the_memory_that_it_needs(byte frameType, byte sampling, int height, string? fault)
    {
        var jpeg = CreateJpeg(frameType);
        var frame = FindFrame(jpeg, frameType);
        BinaryPrimitives.WriteUInt16BigEndian(frame[5..], (ushort)height);
        BinaryPrimitives.WriteUInt16BigEndian(frame[7..], 16384);
        frame[11] = sampling;
        using var header = Image.NewFromBuffer(jpeg);

        Assert.Equal(fault, Record.Exception(() => PictureLimits.CheckHeader(header, jpeg))?.Message);
    }

    [Fact]
    public async Task A_lossless_JPEG_is_not_called_damaged()
    {
        var jpeg = CreateJpeg(BaselineFrame);
        FindFrame(jpeg, BaselineFrame)[1] = 0xC7;

        Assert.Equal(PictureFault.Unsupported, (await Assert.ThrowsAsync<PictureException>(() => ConvertAsync(jpeg))).Fault);
    }

    [Fact]
    public async Task A_HEIC_file_can_have_more_than_256_tiles() => AssertColor([170, 100, 70], await ConvertAsync(Read("tiles.heic")));

    [Fact]
    public async Task A_file_that_lacks_its_last_tiles_is_damaged() =>
        Assert.Equal(
            PictureFault.Damaged,
            (await Assert.ThrowsAsync<PictureException>(() => ConvertAsync(Read("tiles.heic")[..^1000]))).Fault
        );

    [Fact]
    public async Task An_animation_becomes_its_first_frame() => AssertColor([170, 100, 70], await ConvertAsync(Read("animated.avif")));

    [Theory]
    [InlineData(9, 13, 201, 88, 62)] // BT.2020
    [InlineData(12, 13, 181, 96, 63)] // Display P3
    [InlineData(1, 16, 242, 66, 33)] // HDR with PQ
    [InlineData(1, 18, 201, 104, 69)] // HDR with HLG
    public async Task A_color_space_without_a_profile_is_converted(byte primaries, byte transfer, int red, int green, int blue)
    {
        var avif = Read("animated.avif");
        var codes = avif.AsSpan().IndexOf("nclx"u8) + 4;
        avif[codes + 1] = primaries;
        avif[codes + 3] = transfer;

        AssertColor([red, green, blue], await ConvertAsync(avif));
    }

    private static byte[] CreateJpeg(byte frameType)
    {
        using var photo = Image.NewFromBuffer(TestPictures.Png(16, 16, 1));
        return photo.JpegsaveBuffer(interlace: frameType == ProgressiveFrame);
    }

    private static Span<byte> FindFrame(Span<byte> jpeg, byte type) => jpeg[jpeg.IndexOf([(byte)0xFF, type])..];

    private static byte[] Read(string file) => File.ReadAllBytes(Path.Combine(AppContext.BaseDirectory, "Pictures", file));

    private static void AssertColor(double[] expected, ConvertedPicture picture)
    {
        using var large = Image.NewFromBuffer(picture.Large);
        Assert.Equal(expected, large[9, 9], (double first, double second) => Math.Abs(first - second) <= 6);
    }

    private Task<ConvertedPicture> ConvertAsync(byte[] file) => _converter.ConvertAsync(new MemoryStream(file), CancellationToken.None);
}
