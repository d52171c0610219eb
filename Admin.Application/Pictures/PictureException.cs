namespace Admin.Application.Pictures;

/// <summary>Why an uploaded file was not stored as a picture.</summary>
public enum PictureFault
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

public sealed class PictureException(PictureFault fault, Exception? cause = null) : Exception(fault.ToString(), cause)
{
    public PictureFault Fault => fault;
}
