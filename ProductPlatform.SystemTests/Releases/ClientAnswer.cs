using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>The parts of a response on which a program can depend.</summary>
/// <param name="Headers">The names of the headers that programs read.</param>
internal sealed record ClientAnswer(HttpStatusCode Status, string? MediaType, string[] Headers, JsonNode? Body)
{
    private static readonly string[] ReadHeaders = ["ETag", "Location", "WWW-Authenticate"];

    internal static async Task<ClientAnswer> ReadAsync(HttpResponseMessage response)
    {
        var mediaType = response.Content.Headers.ContentType?.MediaType;
        var isJson = mediaType?.EndsWith("json", StringComparison.Ordinal) == true;
        return new ClientAnswer(
            response.StatusCode,
            mediaType,
            [.. ReadHeaders.Where(response.Headers.Contains)],
            isJson ? await response.Content.ReadFromJsonAsync<JsonNode>() : null
        );
    }

    /// <summary>A later answer may have more headers and members, and other values of the same types.</summary>
    internal IEnumerable<string> FindMissingIn(ClientAnswer later) =>
        (Status, MediaType) == (later.Status, later.MediaType)
            ? Headers.Except(later.Headers).Select(name => $"no header {name}").Concat(FindMissing(Body, later.Body, "$"))
            : [$"{(int)later.Status} {later.MediaType} instead of {(int)Status} {MediaType}"];

    private static IEnumerable<string> FindMissing(JsonNode? recorded, JsonNode? later, string path) =>
        (recorded, later) switch
        {
            (null, _) => [],
            (JsonObject members, JsonObject laterMembers) => members.SelectMany(member =>
                laterMembers.TryGetPropertyValue(member.Key, out var value)
                    ? FindMissing(member.Value, value, $"{path}.{member.Key}")
                    : [$"no {path}.{member.Key}"]
            ),
            (JsonArray { Count: 0 }, JsonArray) => [],
            (JsonArray, JsonArray { Count: 0 }) => [$"{path} is empty"],
            // The list can have more items and another order, so the most similar item counts.
            (JsonArray items, JsonArray laterItems) => laterItems
                .Select(item => FindMissing(items[0], item, $"{path}[0]").ToArray())
                .MinBy(missing => missing.Length)!,
            _ when GetKind(recorded) == GetKind(later) => [],
            _ => [$"{path} is {GetKind(later)} instead of {GetKind(recorded)}"],
        };

    private static string GetKind(JsonNode? node) =>
        (node?.GetValueKind() ?? JsonValueKind.Null) switch
        {
            JsonValueKind.True or JsonValueKind.False => "Boolean",
            var kind => kind.ToString(),
        };
}
