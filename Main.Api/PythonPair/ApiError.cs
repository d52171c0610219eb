namespace Main.Api.PythonPair;

// This type only describes the errors in the OpenAPI document. ApiErrors creates them.

/// <summary>An RFC 9457 problem details response. It repeats the detail in <c>message</c>, which older clients read.</summary>
internal sealed record ApiError(
    string Type,
    string Title,
    int Status,
    string Detail,
    string Message,
    IDictionary<string, string[]>? Errors = null
);
