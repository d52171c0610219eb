namespace Admin.Importing.Spreadsheets;

/// <summary>Feeds the XML parser, which keeps a whole tag or comment in memory and has no limit for its size.</summary>
internal sealed class PartStream(EmptyRowFilter source, WorkbookLimits limits) : Stream
{
    private ReadOnlyMemory<byte> _rest;
    private int _nodeBytes;

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    /// <summary>Call it whenever the parser has returned a node or a piece of text.</summary>
    internal void StartNode() => _nodeBytes = 0;

    public override int Read(byte[] buffer, int offset, int count)
    {
        if (_rest.IsEmpty)
            _rest = source.ReadBlock();

        var length = Math.Min(count, _rest.Length);
        _rest.Span[..length].CopyTo(buffer.AsSpan(offset));
        _rest = _rest[length..];
        _nodeBytes += length;
        limits.CountNode(_nodeBytes);
        return length;
    }

    public override void Flush() { }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
            source.Dispose();

        base.Dispose(disposing);
    }
}
