using Main.Data.Browsing;

namespace Main.Api.Catalogue;

/// <summary>The sorted IDs of a list, or of one group of a search's results.</summary>
internal abstract class ListPart
{
    internal abstract ValueTask<int> CountAsync(CancellationToken cancellationToken);

    internal abstract ValueTask<IEnumerable<int>> ListAsync(int skip, int take, CancellationToken cancellationToken);
}

/// <summary>Lets the database read the IDs up to the end of the page.</summary>
/// <param name="knownTotal">Null if the IDs must be counted.</param>
internal sealed class DatabasePart(ProductSelection selection, int? knownTotal) : ListPart
{
    internal override async ValueTask<int> CountAsync(CancellationToken cancellationToken) =>
        knownTotal ?? await selection.CountAsync(cancellationToken);

    internal override async ValueTask<IEnumerable<int>> ListAsync(int skip, int take, CancellationToken cancellationToken) =>
        await selection.ListAsync(skip, take, cancellationToken);
}

/// <summary>Counts and skips in the IDs of a whole list, which requests share.</summary>
/// <param name="knownTotal">Null if the IDs must be counted.</param>
internal sealed class MemoryPart(IEnumerable<int> ids, int? knownTotal) : ListPart
{
    internal override ValueTask<int> CountAsync(CancellationToken cancellationToken) => new(knownTotal ?? ids.Count());

    internal override ValueTask<IEnumerable<int>> ListAsync(int skip, int take, CancellationToken cancellationToken) =>
        new(ids.Skip(skip).Take(take));
}
