namespace Admin.Application.Pictures.Copying;

/// <summary>Why a picture was not copied, unless a <see cref="PictureFault"/> says it. The names are stored.</summary>
public enum CopyFault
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

public sealed class CopyException(CopyFault fault, Exception? cause = null) : Exception(fault.ToString(), cause)
{
    public CopyFault Fault => fault;
}
