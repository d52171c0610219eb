using Main.Data.Browsing;
using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Searching;

namespace Main.Api.Catalogue;

/// <summary>The search of the shop's pages, which adds descriptions to the search in titles, SKUs and categories.</summary>
internal sealed class ShopSearch(ProductTitles titles, VersionReader<MainDbContext> versions, TimeProvider time)
{
    private readonly VersionedCopy<DescriptionList> _descriptions = new(
        versions.ReadAsync,
        () => versions.ReadWithVersionAsync(ProductDescriptions.ReadAsync),
        time
    );

    internal void Prepare() => titles.Prepare();

    internal Task<TitleSearch> StartAsync(TitleQuery query, CancellationToken cancellationToken) =>
        titles.StartSearchAsync(query, cancellationToken);

    internal async ValueTask<IEnumerable<int>> FindInDescriptionsAsync(TitleQuery query) => (await GetDescriptionsAsync()).Find(query);

    /// <summary>A large catalogue can change all the time, so its searches don't wait for the descriptions.</summary>
    private async ValueTask<DescriptionList> GetDescriptionsAsync()
    {
        if (_descriptions.Last is not { IsFull: true } full)
            return await _descriptions.GetAsync();

        _descriptions.RenewInBackground();
        return full;
    }
}
