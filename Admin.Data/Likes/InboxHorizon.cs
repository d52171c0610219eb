using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Data.Likes;

/// <summary>Tells from the ID of a message whether its row in the inbox may have expired.</summary>
internal sealed class InboxHorizon(MessagingOptions options, TimeProvider time)
{
    /// <summary>The clocks of Main and Admin may differ. Admin's clock decides when inbox rows are deleted.</summary>
    private static readonly TimeSpan ClockMargin = TimeSpan.FromMinutes(30);

    /// <summary>Whether the message may have been applied although it isn't in the inbox.</summary>
    internal bool IsOld(Guid? messageId) =>
        MessageIds.GetTime(messageId) is not { } created || created < time.GetUtcNow().UtcDateTime - options.InboxRetention + ClockMargin;
}
