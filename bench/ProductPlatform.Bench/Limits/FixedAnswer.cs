namespace ProductPlatform.Bench.Limits;

/// <summary>A response of the platform, which the HTTP limit repeats.</summary>
internal sealed record FixedAnswer(Dictionary<string, string> Headers, byte[] Body)
{
    /// <summary>These headers are written by the server.</summary>
    private static readonly string[] ServerHeaders = ["Date", "Content-Length", "Transfer-Encoding", "Connection"];

    internal static async Task<FixedAnswer> ReadAsync(Uri address)
    {
        using var client = new HttpClient();
        using var response = await client.GetAsync(address);
        response.EnsureSuccessStatusCode();
        return new FixedAnswer(
            response
                .Headers.NonValidated.Concat(response.Content.Headers.NonValidated)
                .Where(header => !ServerHeaders.Contains(header.Key, StringComparer.OrdinalIgnoreCase))
                .ToDictionary(header => header.Key, header => header.Value.ToString()),
            await response.Content.ReadAsByteArrayAsync()
        );
    }
}
