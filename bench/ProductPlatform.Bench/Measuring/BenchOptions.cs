namespace ProductPlatform.Bench.Measuring;

/// <summary>The options of a benchmark run.</summary>
/// <param name="Quick">Whether to use small data and short rounds, to test only the harness.</param>
/// <param name="ChosenRound">The duration of a round; null for the default.</param>
/// <param name="ChosenRounds">The number of rounds of the platform, and of the baseline; null for the default.</param>
internal sealed record BenchOptions(bool Quick, TimeSpan? ChosenRound, int? ChosenRounds)
{
    /// <summary>The default number of connections.</summary>
    internal const int Connections = 64;

    /// <summary>Parts of the names of the workloads to run, separated by |; empty for all.</summary>
    public string Only { get; init; } = "";

    /// <summary>Whether workloads without a goal are left out.</summary>
    public bool OnlyGoals { get; init; }

    /// <summary>The commit of a release that is the baseline; null for the usual workloads.</summary>
    public string? Against { get; init; }

    public TimeSpan Round => ChosenRound ?? TimeSpan.FromSeconds(Choose(quick: 1, measurement: 2, goal: Against is null ? 8 : 3));

    public int Rounds => ChosenRounds ?? Choose(quick: 1, measurement: 3, goal: 5);

    /// <summary>The folder with the published services, in the layout of an archive; null for the services that were built with this program.</summary>
    public string? Programs { get; init; }

    /// <summary>Called when a step starts.</summary>
    public Action<string> OnProgress { get; init; } = _ => { };

    /// <summary>The duration of the load before the first round, so that all code is compiled.</summary>
    internal TimeSpan WarmUp => Quick ? TimeSpan.FromSeconds(1) : TimeSpan.FromSeconds(6);

    internal int LargeCatalogue => Quick ? 20_000 : 1_000_000;

    /// <summary>A tenth of <see cref="LargeCatalogue"/>, to measure the growth of latencies.</summary>
    internal int TenthCatalogue => LargeCatalogue / 10;

    /// <summary>The number of users. With so many, a random pair of user and product is rarely a duplicate.</summary>
    internal int Users => Quick ? 20_000 : 200_000;

    /// <summary>The time for which an idle platform is measured.</summary>
    internal TimeSpan Steady => Quick ? TimeSpan.FromSeconds(6) : TimeSpan.FromMinutes(1);

    private bool HasGoal { get; init; }

    /// <summary>Returns options with more and longer rounds, so that their variation rarely includes a goal.</summary>
    internal BenchOptions ForGoals() => this with { HasGoal = true };

    public override string ToString() => FormattableString.Invariant($"{Rounds} × {Round.TotalSeconds:0.#} s");

    private int Choose(int quick, int measurement, int goal)
    {
        if (Quick)
            return quick;

        return HasGoal ? goal : measurement;
    }
}
