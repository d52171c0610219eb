using Xunit.Abstractions;

namespace ProductPlatform.Fixtures.Framework;

/// <summary>
/// Starts with the collections that have servers of their own. Their classes run one after another, so they would run alone at the end. The
/// order of the other classes is random, which reveals a class that depends on another one.
/// </summary>
internal sealed class CollectionsFirst : ITestCollectionOrderer
{
    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        testCollections.Shuffle().OrderBy(collection => collection.CollectionDefinition is null);
}
