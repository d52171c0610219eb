using System.ComponentModel.DataAnnotations;

namespace Main.Api.Visits;

internal sealed class VisitOptions
{
    internal const string SectionName = "Visits";

    /// <summary>The time between two events of a process. A killed process loses the visits since its last one.</summary>
    [Range(typeof(TimeSpan), "00:00:00.1", "00:10:00")]
    public TimeSpan Interval { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>How many views of a product, clicks on it, searches and arrivals count from one address; 0 means no limit.</summary>
    [Range(0, 60_000)]
    public int SamePerHour { get; set; } = 60;

    /// <summary>All reports that count from one client address; 0 means no limit.</summary>
    [Range(0, 60_000)]
    public int AllPerHour { get; set; } = 1000;
}
