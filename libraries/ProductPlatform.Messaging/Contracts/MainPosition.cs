namespace ProductPlatform.Messaging.Contracts;

/// <summary>The newest rows of Main's database at some time. If it lacks one of them later, it was restored or has lost transactions.</summary>
/// <param name="Time">In UTC, by Main's clock.</param>
/// <param name="LikeId">The ID of the newest like, or 0.</param>
/// <param name="LikeMessage">The message ID of that like. After a restore, another like can get its ID.</param>
/// <param name="AppliedMessage">The newest ID in the inbox.</param>
public sealed record MainPosition(DateTime Time, long LikeId, Guid? LikeMessage, Guid? AppliedMessage)
{
    /// <summary>Whether the database still had the rows of the position that the request named.</summary>
    public bool FollowsPrevious { get; init; }
}
