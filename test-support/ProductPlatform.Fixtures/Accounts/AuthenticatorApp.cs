using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Security.Cryptography;

namespace ProductPlatform.Fixtures.Accounts;

/// <summary>Computes the codes of RFC 6238 from a key in Base32, as the app on a phone does.</summary>
internal sealed class AuthenticatorApp(string key)
{
    private const string Alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

    private readonly byte[] _key = Decode(key);
    private long _lastStep;

    private static long CurrentStep => DateTimeOffset.UtcNow.ToUnixTimeSeconds() / 30;

    /// <summary>A code that is valid neither now nor in the next minutes.</summary>
    internal string WrongCode =>
        Enumerable
            .Range(0, 20)
            .Select(number => number.ToString("D6", CultureInfo.InvariantCulture))
            .Except(Enumerable.Range(-3, 12).Select(offset => Compute(CurrentStep + offset)))
            .First();

    /// <summary>Returns an unused code. The dashboard allows for clocks that differ, so four are available without a wait.</summary>
    internal string NextCode()
    {
        _lastStep = Math.Max(_lastStep + 1, CurrentStep - 1);
        Assert.True(_lastStep <= CurrentStep + 2, "The test needs too many codes. Use recovery codes.");
        return Compute(_lastStep);
    }

    [SuppressMessage("Security", "CA5350", Justification = "Authenticator apps use HMAC-SHA-1.")]
    private string Compute(long step)
    {
        var counter = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(counter, step);
        var hash = HMACSHA1.HashData(_key, counter);
        var number = BinaryPrimitives.ReadInt32BigEndian(hash.AsSpan(hash[^1] & 0xF)) & int.MaxValue;
        return (number % 1_000_000).ToString("D6", CultureInfo.InvariantCulture);
    }

    private static byte[] Decode(string key) =>
        [
            .. key.Where(letter => letter != ' ')
                .SelectMany(letter => Alphabet.IndexOf(letter, StringComparison.Ordinal).ToString("B5", CultureInfo.InvariantCulture))
                .Chunk(8)
                .Select(bits => Convert.ToByte(new string(bits), 2)),
        ];
}
