namespace Admin.Api.Access;

internal sealed class ApiOptions
{
    internal const string SectionName = "Api";

    /// <summary>Whether clients without credentials can write. The default is true in Development and false elsewhere.</summary>
    public bool? AnonymousWrites { get; set; }

    /// <summary>Whether only clients with a token get hidden products. The default is false.</summary>
    public bool? HiddenProductsNeedToken { get; set; }

    internal static ApiOptions From(IServiceProvider services) => services.GetRequiredService<IOptions<ApiOptions>>().Value;
}
