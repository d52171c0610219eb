using ProductPlatform.ServiceDefaults.InternalApi;

namespace Admin.Worker.InternalApi;

/// <summary>The address of Main.Worker: the option --main-url or, without it, the address from service discovery.</summary>
internal static class MainAddress
{
    internal static readonly Option<Uri?> Option = new("--main-url")
    {
        Description = "The address of Main.Worker, for example http://localhost:5001. The default comes from service discovery.",
        CustomParser = result =>
        {
            var text = result.Tokens[0].Value;
            if (Uri.TryCreate(text, UriKind.Absolute, out var address) && address.Scheme is "http" or "https")
                return address;

            result.AddError($"'{text}' is not an HTTP or HTTPS address.");
            return null;
        },
    };

    /// <exception cref="InvalidOperationException">The address of Main.Worker is not configured.</exception>
    internal static void AddMainClient(this IHostApplicationBuilder builder, Uri? address)
    {
        if (address is null && !IsDiscoverable(builder))
        {
            throw new InvalidOperationException(
                "The address of Main.Worker is missing. Set it with --main-url, for example --main-url http://localhost:5001."
            );
        }

        // Without a trailing slash, relative URLs would replace the last part of the path.
        var main = new Uri((address?.AbsoluteUri.TrimEnd('/') ?? $"https+http://{MainClient.ServiceName}") + "/");
        builder.Services.AddHttpClient<MainClient>(http => http.BaseAddress = main).WithInternalSecret();
    }

    /// <summary>Lets the worker start without the address. Each request of the client then fails, and names the setting.</summary>
    internal static void AddOptionalMainClient(this IHostApplicationBuilder builder)
    {
        if (IsDiscoverable(builder))
            builder.AddMainClient(address: null);
        else
            builder.Services.AddHttpClient<MainClient>();
    }

    private static bool IsDiscoverable(IHostApplicationBuilder builder) =>
        builder.Configuration.GetSection($"services:{MainClient.ServiceName}").Exists();
}
