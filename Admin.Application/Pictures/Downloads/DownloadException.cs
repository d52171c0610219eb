namespace Admin.Application.Pictures.Downloads;

/// <summary>Why a picture was not copied, unless a <see cref="PictureFault"/> says it. The names are stored.</summary>
public enum DownloadFault
{
    NotPublic,
    Unreachable,
    Missing,
    Refused,
    HostFailed,
    BadRedirect,
    TimedOut,

    /// <summary>The product is deleted, or no longer has the picture.</summary>
    Changed,

    /// <summary>The process ended or failed in each attempt.</summary>
    Interrupted,
}

public sealed class DownloadException(DownloadFault fault, Exception? cause = null) : Exception(fault.ToString(), cause)
{
    public DownloadFault Fault => fault;
}
