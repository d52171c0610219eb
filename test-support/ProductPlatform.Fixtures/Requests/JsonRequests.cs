using System.Text.Json.Nodes;

namespace ProductPlatform.Fixtures.Requests;

/// <summary>Sends requests to the versioned APIs.</summary>
internal static class JsonRequests
{
    /// <summary>Asserts the status, and that an error has problem details. Returns the body; an empty object if there is none.</summary>
    internal static async Task<JsonNode> ExpectAsync(
        this HttpClient http,
        int status,
        string method,
        string path,
        string? body = null,
        params (string Name, string Value)[] headers
    )
    {
        var answer = await Answer.GetAsync(http, method, path, body, headers: headers);
        Assert.True(answer.Status == status, $"{method} {path}: {answer}");
        Assert.Equal(status >= 400, answer.ContentType == "application/problem+json");
        return answer.Body.Length == 0 ? new JsonObject() : JsonNode.Parse(answer.Body)!;
    }

    /// <summary>Follows the cursors of a list, whose path must have a query, and returns the titles.</summary>
    internal static async Task<List<string>> ListTitlesAsync(this HttpClient http, string path)
    {
        List<string> titles = [];
        JsonNode? next = null;
        do
        {
            var page = await http.ExpectAsync(200, "GET", next is null ? path : $"{path}&after={next}");
            titles.AddRange(page["items"]!.AsArray().Select(item => $"{item!["title"]}"));
            next = page["next"];
        } while (next is not null);
        return titles;
    }

    /// <summary>Returns the names of the invalid fields, sorted and separated by spaces.</summary>
    internal static string GetInvalidFields(this JsonNode problem) =>
        string.Join(
            ' ',
            problem["errors"]?.AsObject().Select(error => error.Key).Order(StringComparer.Ordinal).ToList() ?? [problem.ToJsonString()]
        );
}
