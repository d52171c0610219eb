using System.Text.Json;

namespace ProductPlatform.Server.Servers;

/// <summary>Reads Caddy's log, in which each entry is a line of JSON.</summary>
internal static class CaddyLog
{
    public static List<Entry> ReadErrors(string log) =>
        [
            .. log.Split('\n')
                .Where(line => line.StartsWith("{\"level\":\"error\"", StringComparison.Ordinal) && line.EndsWith('}'))
                .Select(line => JsonSerializer.Deserialize<Entry>(line, JsonSerializerOptions.Web)!),
        ];

    /// <param name="Ts">The Unix time in seconds. The owner can choose a format with text instead.</param>
    internal sealed record Entry(JsonElement Ts, string? Msg, string? Identifier, string? Issuer, string? Error, int Attempt)
    {
        /// <summary>Null if the log has another format for times.</summary>
        public DateTime? Time =>
            Ts.ValueKind == JsonValueKind.Number && Ts.GetDouble() is < uint.MaxValue and var seconds
                ? DateTime.UnixEpoch.AddSeconds(seconds)
                : null;
    }
}
