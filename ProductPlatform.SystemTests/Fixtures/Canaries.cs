using System.Buffers;
using System.Security.Cryptography;
using System.Text;

namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>Creates unique secrets and finds them in text.</summary>
internal sealed class Canaries
{
    private readonly List<string> _secrets = [SecretsServer.SecretKey];

    /// <summary>Returns a new secret.</summary>
    internal string New()
    {
        var secret = $"canary{RandomNumberGenerator.GetHexString(16, lowercase: true)}";
        _secrets.Add(secret);
        return secret;
    }

    /// <summary>Returns a new secret with characters that must be encoded in a URL.</summary>
    internal string NewWithSpecialCharacters()
    {
        var secret = $"{New()}@:/#";
        _secrets.Add(secret);
        return secret;
    }

    /// <summary>Returns the lines of <paramref name="text"/> that contain a secret, plain or encoded.</summary>
    internal IReadOnlyList<string> Find(string text)
    {
        var forms = _secrets.SelectMany(secret =>
            new[]
            {
                secret,
                Uri.EscapeDataString(secret),
                Convert.ToBase64String(Encoding.UTF8.GetBytes(secret)).TrimEnd('='),
                Convert.ToHexStringLower(Encoding.UTF8.GetBytes(secret)),
            }
        );
        var nose = SearchValues.Create([.. forms], StringComparison.OrdinalIgnoreCase);
        return [.. text.Split('\n').Where(line => line.AsSpan().ContainsAny(nose)).Take(20)];
    }
}
