using System.Buffers.Binary;

namespace ProductPlatform.Messaging.Contracts;

public static class MessageIds
{
    private static readonly long LastTime = DateTimeOffset.MaxValue.ToUnixTimeMilliseconds();

    /// <summary>Returns the UTC time of an event by its producer's clock, which is in the first 48 bits of a UUID of version 7.</summary>
    public static DateTime? GetTime(Guid? messageId)
    {
        if (messageId is not { Version: 7 } id)
            return null;

        var milliseconds = (long)(BinaryPrimitives.ReadUInt64BigEndian(id.ToByteArray(bigEndian: true)) >> 16);
        return milliseconds <= LastTime ? DateTimeOffset.FromUnixTimeMilliseconds(milliseconds).UtcDateTime : null;
    }
}
