using System.ComponentModel.DataAnnotations.Schema;

namespace Admin.Data.Consistency;

/// <summary>The only row of its table: which replica compares Admin and Main, how far it has come, and what it has found.</summary>
[Table("consistency")]
public sealed class ConsistencyState
{
    /// <summary>The key of the state in the data of its health check.</summary>
    public const string HealthKey = "state";

    /// <summary>A restart of Main.Worker makes fewer rounds fail.</summary>
    private const int MaxFailures = 3;

    private static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(3);

    [DatabaseGenerated(DatabaseGeneratedOption.None)]
    public int Id { get; init; }

    /// <summary>The ID of the round that was claimed last. Only this round can save its result.</summary>
    public Guid? Round { get; init; }

    /// <summary>When the next round may start, in UTC. A running round keeps moving it.</summary>
    public DateTime DueAt { get; init; }

    /// <summary>The end of the last round that succeeded, in UTC.</summary>
    public DateTime? ComparedAt { get; init; }

    /// <summary>Where the next round continues, as JSON. With null, it compares everything.</summary>
    [Column(TypeName = "text")]
    public string? Progress { get; init; }

    /// <summary>The number of differences that two rounds in a row have found.</summary>
    public int Differences { get; init; }

    /// <summary>Describes these differences, with the commands that remove them.</summary>
    [Column(TypeName = "text")]
    public string? Report { get; init; }

    /// <summary>The number of rounds that have failed since the last success.</summary>
    public int Failures { get; init; }

    /// <summary>Why the last of them has failed.</summary>
    [Column(TypeName = "text")]
    public string? Failure { get; init; }

    /// <summary>Returns why the comparison doesn't run; null if it does.</summary>
    /// <param name="started">When this process started. The whole platform can have been off before.</param>
    public string? FindStall(DateTime now, DateTime started)
    {
        if (now - DueAt > MaxDelay && now - started > MaxDelay)
            return "Admin and Main aren't compared. Check that Admin.Worker runs and can write to its database.";

        return Failures >= MaxFailures ? $"Admin and Main can't be compared. {Failure}" : null;
    }
}
