using System.Net;
using System.Net.Http.Headers;
using System.Runtime.CompilerServices;
using System.Text.Json;
using ProductPlatform.Messaging.Publishing;

namespace ProductPlatform.Messaging.Copying;

/// <summary>Reads the lists of <c>/api/v2</c>, page by page.</summary>
internal sealed class CatalogueClient(HttpClient http, IOptionsMonitor<CatalogueOptions> options, TimeProvider time)
{
    /// <summary>Returns the event that Admin has last sent for each visible product.</summary>
    internal IAsyncEnumerable<List<OutboxMessage>> ReadProductsAsync(CancellationToken cancellationToken) =>
        ReadAsync<JsonElement>("products?visible=true&limit=200", cancellationToken).Select(page => page.ConvertAll(CreateEvent));

    internal IAsyncEnumerable<List<LikeTotal>> ReadTotalsAsync(CancellationToken cancellationToken) =>
        ReadAsync<LikeTotal>("likes?limit=5000", cancellationToken);

    /// <summary>The optional fields of a product have the same names and forms as the members of <c>details</c>.</summary>
    private OutboxMessage CreateEvent(JsonElement product)
    {
        var (members, values) = DetailsReader.ReadMembers(product);
        var content = values with
        {
            Title = product.GetProperty("title").GetString()!,
            Image = product.GetProperty("image").GetString() ?? "",
        };
        var state = new ProductState(product.GetProperty("id").GetInt32(), content, product.GetProperty("likes").GetUInt64(), members);
        return OutgoingEvents.ProductUpdated(state, product.GetProperty("version").GetInt64(), time.GetUtcNow().UtcDateTime);
    }

    private async IAsyncEnumerable<List<TItem>> ReadAsync<TItem>(string list, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        for (var path = list; path is not null; )
        {
            var page = await GetAsync<TItem>(path, cancellationToken);
            yield return page.Items;
            path = page.Next is null ? null : $"{list}&after={Uri.EscapeDataString(page.Next)}";
        }
    }

    private async Task<Page<TItem>> GetAsync<TItem>(string path, CancellationToken cancellationToken)
    {
        var settings = options.CurrentValue;
        using var request = new HttpRequestMessage(HttpMethod.Get, $"{settings.Url.TrimEnd('/')}/api/v2/{path}");
        if (!string.IsNullOrWhiteSpace(settings.Token))
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", settings.Token.Trim());
        using var response = await http.SendAsync(request, cancellationToken);
        if (response.StatusCode is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden)
            throw new CatalogueRefusedException();

        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<Page<TItem>>(cancellationToken))!;
    }

    private sealed record Page<TItem>(List<TItem> Items, string? Next);
}

internal sealed class CatalogueRefusedException()
    : Exception("Admin.Api refuses the request. Set Catalogue:Token to an API token that may read products.");
