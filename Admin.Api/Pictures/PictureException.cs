namespace Admin.Api.Pictures;

/// <summary>Why an uploaded file was not stored as a picture.</summary>
internal enum PictureFault
{
    NotAPicture,
    TooManyBytes,
    TooManyPixels,
    SideTooLong,
    TooManyJpegBytes,
    TooManyJpegPixels,
    LargeProgressiveJpeg,
    Damaged,

    /// <summary>The file uses a feature of its format that the libraries can't read.</summary>
    Unsupported,
    TooSlow,

    /// <summary>Too many pictures are waiting, or the storage is unavailable.</summary>
    Unavailable,
    StorageFull,
}

internal sealed class PictureException(PictureFault fault, Exception? cause = null) : Exception(fault.ToString(), cause)
{
    internal PictureFault Fault => fault;
}
