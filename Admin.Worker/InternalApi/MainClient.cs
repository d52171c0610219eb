using System.Globalization;
using System.Net;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Admin.Data.Products;
using Polly;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Worker.InternalApi;

/// <summary>The total that the shop shows for a product, and the number of its likes.</summary>
internal sealed record MainTotal(int ProductId, int Total, int Likes);

/// <param name="reason">For health checks. Unlike the message, it has no address and no text of another exception.</param>
internal sealed class MainUnavailableException(string message, string reason, Exception? cause = null)
    : InvalidOperationException(message, cause)
{
    internal string Reason => reason;
}

/// <summary>Uses Main's data through the internal API of Main.Worker. Admin never accesses Main's database.</summary>
internal sealed class MainClient(HttpClient http)
{
    internal const string ServiceName = "main-worker";

    private const int PageSize = 10_000;

    /// <summary>Returns the likes of a product, including removed ones, in the order of their IDs.</summary>
    internal IAsyncEnumerable<MainLike> GetLikesAsync(int productId, CancellationToken cancellationToken) =>
        GetPagesAsync($"internal/likes?removed=true&limit={PageSize}&product={productId}", (MainLike like) => like.Id, cancellationToken);

    /// <summary>Returns the likes of a range of products, ends included.</summary>
    internal IAsyncEnumerable<MainLike> GetLikesAsync(int firstProduct, int lastProduct, CancellationToken cancellationToken) =>
        GetPagesAsync(
            $"internal/likes?removed=true&limit={PageSize}&firstProduct={firstProduct}&lastProduct={lastProduct}",
            (MainLike like) => like.Id,
            cancellationToken
        );

    /// <summary>Returns a page of likes with IDs from <paramref name="first"/>.</summary>
    internal Task<List<MainLike>> GetLikesFromAsync(long first, CancellationToken cancellationToken) =>
        GetAsync<MainLike>($"internal/likes?removed=true&limit={PageSize}&after={first - 1}", cancellationToken);

    /// <summary>Returns the likes that were added or removed after a position. A like can appear twice.</summary>
    internal IAsyncEnumerable<MainLike> GetLikesAfterAsync(MainPosition position, CancellationToken cancellationToken)
    {
        var since = position.Time.ToString("s", CultureInfo.InvariantCulture);
        return GetPagesAsync($"internal/likes?limit={PageSize}", (MainLike like) => like.Id, cancellationToken, position.LikeId)
            .Concat(
                GetPagesAsync($"internal/likes/removed?since={since}Z&limit={PageSize}", (MainLike like) => like.Id, cancellationToken)
            );
    }

    internal IAsyncEnumerable<MainTotal> GetTotalsAsync(CancellationToken cancellationToken) =>
        GetPagesAsync($"internal/likes/totals?limit={PageSize}", (MainTotal total) => total.ProductId, cancellationToken);

    /// <summary>Makes Main set the total of a product to the number of its likes.</summary>
    internal Task RecountAsync(int productId, CancellationToken cancellationToken) =>
        ExplainFailureAsync(async () =>
        {
            using var response = await http.PostAsync($"internal/likes/totals/{productId}/recount", content: null, cancellationToken);
            return response.EnsureSuccessStatusCode().StatusCode;
        });

    /// <summary>Returns all products, including deleted ones, in the order of their IDs.</summary>
    internal IAsyncEnumerable<MainProduct> GetProductsAsync(CancellationToken cancellationToken) =>
        GetPagesAsync($"internal/products?limit={PageSize}", (MainProduct product) => product.Id, cancellationToken);

    /// <summary>Returns a page of the same products.</summary>
    internal Task<List<MainProduct>> GetProductsAfterAsync(int id, int limit, CancellationToken cancellationToken) =>
        GetAsync<MainProduct>($"internal/products?limit={limit}&after={id}", cancellationToken);

    /// <summary>Returns the version of the shop's identity; 0 if Main has none, or if Main.Worker is too old to know it.</summary>
    internal Task<long> GetShopVersionAsync(CancellationToken cancellationToken) =>
        ExplainFailureAsync(async () =>
        {
            using var response = await http.GetAsync("internal/shop/version", cancellationToken);
            return response.StatusCode == HttpStatusCode.NotFound
                ? 0
                : await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<long>(cancellationToken);
        });

    internal async Task<ShopVersions> GetShopVersionsAsync(CancellationToken cancellationToken) =>
        (await ExplainFailureAsync(() => http.GetFromJsonAsync<ShopVersions>("internal/shop/versions", cancellationToken)))!;

    /// <summary>Returns those of the products that Main knows, including deleted ones.</summary>
    internal Task<List<MainProduct>> FindProductsAsync(int[] ids, CancellationToken cancellationToken) =>
        PostAsync<List<MainProduct>>("internal/products/find", ids, cancellationToken);

    /// <summary>Returns the IDs of the products that Main has changed since a UTC time by its clock.</summary>
    internal Task<List<int>> GetChangedProductsAsync(DateTime since, CancellationToken cancellationToken) =>
        GetAsync<int>($"internal/products/changed?since={since.ToString("s", CultureInfo.InvariantCulture)}Z", cancellationToken);

    internal Task<MainPosition> GetPositionAsync(MainPosition? previous, CancellationToken cancellationToken) =>
        PostAsync<MainPosition>("internal/position", previous, cancellationToken);

    /// <summary>Makes Main apply all of the events, or none.</summary>
    /// <returns>Null, or the reason why Main has refused them.</returns>
    internal Task<RepairRefusal?> TryApplyAsync(List<RepeatedEvent> events, CancellationToken cancellationToken) =>
        ExplainFailureAsync(async () =>
        {
            using var response = await http.PostAsJsonAsync("internal/events", events, cancellationToken);
            if (response.StatusCode == HttpStatusCode.Conflict)
                return await response.Content.ReadFromJsonAsync<RepairRefusal>(cancellationToken);

            response.EnsureSuccessStatusCode();
            return null;
        });

    private Task<T> PostAsync<T>(string path, object? body, CancellationToken cancellationToken) =>
        ExplainFailureAsync(async () =>
        {
            using var response = await http.PostAsJsonAsync(path, body, cancellationToken);
            return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<T>(cancellationToken))!;
        });

    private async IAsyncEnumerable<T> GetPagesAsync<T>(
        string path,
        Func<T, long> id,
        [EnumeratorCancellation] CancellationToken cancellationToken,
        long start = 0
    )
    {
        List<T> page;
        for (var after = start; ; after = id(page[^1]))
        {
            page = await GetAsync<T>($"{path}&after={after}", cancellationToken);
            foreach (var row in page)
                yield return row;

            if (page.Count < PageSize)
                yield break;
        }
    }

    private async Task<List<T>> GetAsync<T>(string path, CancellationToken cancellationToken) =>
        await ExplainFailureAsync(() => http.GetFromJsonAsync<List<T>>(path, cancellationToken)) ?? [];

    private async Task<T> ExplainFailureAsync<T>(Func<Task<T>> request)
    {
        if (http.BaseAddress is null)
        {
            const string reason = "Admin.Worker lacks the address of Main.Worker. Set services__main_worker__http__0.";
            throw new MainUnavailableException(reason, reason);
        }

        try
        {
            return await request();
        }
        catch (HttpRequestException exception) when (exception.StatusCode == HttpStatusCode.NotFound)
        {
            throw new MainUnavailableException(
                $"The program at {http.BaseAddress} is not Main.Worker of this version. Finish the upgrade, or set the address with --main-url.",
                "Main.Worker has another version, or its address is wrong. Finish the upgrade, or correct services__main_worker__http__0.",
                exception
            );
        }
        catch (HttpRequestException exception) when (exception.StatusCode == HttpStatusCode.Unauthorized)
        {
            throw new MainUnavailableException(
                $"Main.Worker at {http.BaseAddress} rejected the secret. Set Internal__Secret to the same value as in Main.Worker.",
                "Main.Worker rejects the secret. Set Internal__Secret to the same value in both workers.",
                exception
            );
        }
        catch (HttpRequestException exception) when (exception.StatusCode >= HttpStatusCode.InternalServerError)
        {
            const string reason = "Main.Worker answers with an error. Its log has the cause.";
            throw new MainUnavailableException(reason, reason, exception);
        }
        catch (Exception exception) when (exception is HttpRequestException or ExecutionRejectedException or JsonException)
        {
            throw new MainUnavailableException(
                $"Main.Worker did not respond at {http.BaseAddress} ({exception.Message}). Start it, or set its address with --main-url.",
                "Main.Worker doesn't answer. Check its health, and that Admin.Worker can reach it.",
                exception
            );
        }
    }
}
