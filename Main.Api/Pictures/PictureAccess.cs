using System.Net;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Pictures;

namespace Main.Api.Pictures;

/// <summary>
/// Allows the pictures that the shop shows. For the others it asks Admin.Api, because Main can't tell a removed picture from a new one or
/// from that of a hidden product.
/// </summary>
internal sealed class PictureAccess(ShownPictures shown, IPictureStorage storage, IHttpClientFactory clients) : IPictureAccess
{
    internal const string Client = "admin-pictures";

    public async ValueTask<bool?> IsPublicAsync(string name, CancellationToken cancellationToken)
    {
        try
        {
            return await shown.ContainsAsync(name, cancellationToken) ? true : await AskAdminAsync(name, cancellationToken);
        }
        catch (Exception exception)
            when (exception is PictureStorageException or HttpRequestException or OperationCanceledException
                || DatabaseFailure.IsUnavailable(exception)
            )
        {
            return null;
        }
    }

    private async Task<bool?> AskAdminAsync(string name, CancellationToken cancellationToken)
    {
        // Invented names don't reach Admin.
        var file = PictureName.SmallFile(name);
        await using var stored = await storage.OpenAsync(file, cancellationToken);
        if (stored is null)
            return false;

        using var http = clients.CreateClient(Client);
        using var request = new HttpRequestMessage(HttpMethod.Head, $"{PictureName.Path}/{file}");
        using var response = await http.SendAsync(request, cancellationToken);
        return response.StatusCode switch
        {
            HttpStatusCode.OK => true,
            HttpStatusCode.NotFound => false,
            _ => null,
        };
    }
}

internal static class PictureExtensions
{
    /// <summary>Visitors choose how often Admin is asked, so they must not occupy it.</summary>
    private const int MaxConnections = 4;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <param name="findAdmin">Returns the address of Admin.Api.</param>
    internal static void AddPictures(this WebApplicationBuilder builder, Func<IServiceProvider, Uri> findAdmin)
    {
        builder.AddPictureStorage();
        builder.Services.AddSingleton<ShownPictures>();
        builder.Services.AddSingleton<IPictureAccess, PictureAccess>();
        var client = builder
            .Services.AddHttpClient(PictureAccess.Client, (services, http) =>
            {
                http.BaseAddress = findAdmin(services);
                http.Timeout = Timeout;
            })
            .UseSocketsHttpHandler(
                (handler, _) =>
                {
                    handler.UseProxy = false;
                    handler.AllowAutoRedirect = false;
                    handler.MaxConnectionsPerServer = MaxConnections;
                }
            );
#pragma warning disable EXTEXP0001 // This experimental API is the only way to remove the retries that the service defaults add to every client.
        client.RemoveAllResilienceHandlers();
#pragma warning restore EXTEXP0001
    }
}
