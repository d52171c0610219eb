using System.Buffers.Binary;
using ProductPlatform.Messaging.Connection;

namespace Admin.Data.Likes;

/// <summary>Tells from the ID of a message whether its row in the inbox may have expired.</summary>
internal sealed class InboxHorizon(MessagingOptions options, TimeProvider time)
{
    /// <summary>The clocks of Main and Admin may differ. Admin's clock decides when inbox rows are deleted.</summary>
    private static readonly TimeSpan ClockMargin = TimeSpan.FromMinutes(30);

    private static readonly long LastTime = DateTimeOffset.MaxValue.ToUnixTimeMilliseconds();

    /// <summary>Whether the message may have been applied although it isn't in the inbox.</summary>
    internal bool IsOld(Guid? messageId) =>
        GetTime(messageId) is not { } created || created < time.GetUtcNow().UtcDateTime - options.InboxRetention + ClockMargin;

    /// <summary>Returns the UTC time of an event by Main's clock, which is in the first 48 bits of a UUID of version 7.</summary>
    internal static DateTime? GetTime(Guid? messageId)
    {
        if (messageId is not { Version: 7 } id)
            return null;

        var milliseconds = (long)(BinaryPrimitives.ReadUInt64BigEndian(id.ToByteArray(bigEndian: true)) >> 16);
        return milliseconds <= LastTime ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds).UtcDateTime : null;
    }
}
