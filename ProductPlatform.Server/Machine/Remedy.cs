namespace ProductPlatform.Server.Machine;

/// <summary>The command that ends a warning. If only the owner can remove the cause, it has her step, and the command verifies that.</summary>
internal sealed record Remedy(string Command)
{
    public static readonly Remedy Backup = new("sudo productplatform backup");
    public static readonly Remedy Repair = new("sudo productplatform repair");
    public static readonly Remedy Restart = new("sudo productplatform restart");
    public static readonly Remedy Status = new("sudo productplatform status");

    /// <summary>The words before "run"; null if the command needs no explanation.</summary>
    public string? Preface { get; init; }

    /// <param name="step">What the owner must do first, such as "Correct the file".</param>
    public Remedy After(string step) => this with { Preface = $"{step}, and" };

    /// <param name="purpose">A purpose or a condition, such as "To apply it".</param>
    public Remedy For(string purpose) => this with { Preface = $"{purpose}," };

    /// <summary>The command is last, so that no punctuation is copied with it.</summary>
    public override string ToString() => Preface is null ? $"Run: {Command}" : $"{Preface} run: {Command}";
}

/// <summary>A failure that a mere repetition of the command wouldn't end.</summary>
/// <param name="message">The whole text for the console, with the remedy.</param>
/// <param name="problem">One line without the remedy, for <c>status</c>.</param>
internal sealed class RemedyException(string message, string problem, Remedy remedy, Exception? cause = null)
    : OperationException(message, cause)
{
    public string Problem => problem;

    public Remedy Remedy => remedy;
}
