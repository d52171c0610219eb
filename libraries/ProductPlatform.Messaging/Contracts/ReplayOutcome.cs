namespace ProductPlatform.Messaging.Contracts;

/// <summary>Admin's database stores these numbers in the report of a replay.</summary>
public enum ReplayOutcome
{
    /// <summary>The message was applied.</summary>
    Succeeded = 0,

    /// <summary>The message was already applied earlier, so it was skipped.</summary>
    Duplicate = 1,

    /// <summary>The message failed and is in the dead-letter queue again.</summary>
    Failed = 2,

    /// <summary>The message was sent to its queue, and no consumer has reported an outcome yet.</summary>
    Pending = 3,
}

/// <summary>The message that a consumer sends as JSON to report the outcome of one replayed message.</summary>
internal sealed record ReplayOutcomeMessage(string Id, ReplayOutcome Result, string? Reason);
