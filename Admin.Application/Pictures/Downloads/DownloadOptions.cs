using System.ComponentModel.DataAnnotations;
using ProductPlatform.Processes.Outbound;

namespace Admin.Application.Pictures.Downloads;

internal sealed class DownloadOptions : OutboundOptions
{
    internal const string SectionName = "PictureCopies";

    /// <summary>The time for one picture, including its redirects.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "00:01:00")]
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(30);
}
