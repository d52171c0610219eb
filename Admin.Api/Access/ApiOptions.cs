namespace Admin.Api.Access;

internal sealed class ApiOptions
{
    internal const string SectionName = "Api";

    /// <summary>Whether clients without credentials can write. The default is true in Development and false elsewhere.</summary>
    public bool? AnonymousWrites { get; set; }

    /// <summary>The networks from which the routes of the Python service accept writes without credentials, separated by commas.</summary>
    public string? AnonymousWriteNetworks { get; set; }
}
