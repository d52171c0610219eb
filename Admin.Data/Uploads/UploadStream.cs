namespace Admin.Data.Uploads;

/// <summary>Reads a stored file, with at most 1 MiB of it in memory. It ends early at a part that is missing.</summary>
public sealed class UploadStream : Stream
{
    private const int BytesPerQuery = 16 * UploadPart.MaxBytes;

    private readonly IQueryable<UploadPart> _parts;
    private List<UploadPart> _loaded = [];

    internal UploadStream(IQueryable<UploadPart> parts, int size)
    {
        _parts = parts;
        Length = size;
    }

    /// <summary>The bytes that can still be read. A further read throws an <see cref="InvalidDataException"/>.</summary>
    public long Allowance { get; set; } = long.MaxValue;

    public override bool CanRead => true;
    public override bool CanSeek => true;
    public override bool CanWrite => false;
    public override long Length { get; }

    public override long Position
    {
        get;
        set => field = value >= 0 ? value : throw new IOException("The position is before the start of the file.");
    }

    private UploadPart? Current => _loaded.Find(part => part.Start <= Position && Position < part.Start + part.Content.Length);

    private bool NeedsParts => Position < Length && Current is null;

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override int Read(Span<byte> buffer)
    {
        if (NeedsParts)
            _loaded = [.. GetNextParts()];

        return CopyLoaded(buffer);
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (NeedsParts)
            _loaded = await GetNextParts().ToListAsync(cancellationToken);

        return CopyLoaded(buffer.Span);
    }

    public override long Seek(long offset, SeekOrigin origin) =>
        Position = origin switch
        {
            SeekOrigin.Begin => offset,
            SeekOrigin.Current => Position + offset,
            _ => Length + offset,
        };

    public override void Flush() { }

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    private IQueryable<UploadPart> GetNextParts()
    {
        var start = (int)(Position - Position % UploadPart.MaxBytes);
        var end = start + BytesPerQuery;
        return _parts.Where(part => part.Start >= start && part.Start < end);
    }

    private int CopyLoaded(Span<byte> buffer)
    {
        if (Current is not { } part)
            return 0;

        var rest = part.Content.AsSpan((int)(Position - part.Start));
        var count = Math.Min(rest.Length, buffer.Length);
        Allowance -= count;
        if (Allowance < 0)
            throw new InvalidDataException("The reader has used up its allowance.");

        rest[..count].CopyTo(buffer);
        Position += count;
        return count;
    }
}
