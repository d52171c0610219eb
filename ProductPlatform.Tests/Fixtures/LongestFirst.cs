using ProductPlatform.Tests.Servers;
using Xunit.Abstractions;

[assembly: TestCollectionOrderer(
    "ProductPlatform.Tests.Fixtures." + nameof(ProductPlatform.Tests.Fixtures.LongestFirst),
    "ProductPlatform.Tests"
)]

namespace ProductPlatform.Tests.Fixtures;

/// <summary>Runs the slowest test collections first, so that none of them runs alone at the end.</summary>
public sealed class LongestFirst : ITestCollectionOrderer
{
    private static readonly string[] Long =
    [
        Browser.BrowserTests.Name,
        DashboardTests.Name,
        Browser.AccountTests.Name,
        BreakingTests.Name,
        nameof(Dashboard.Browser.FrameTests),
        nameof(AppHost.RunTests),
        nameof(Backup.BackupFailureTests),
        TlsTests.Name,
        AdminApiTests.Name,
        nameof(Observability.QueryTests),
        nameof(Likes.ReconcileTests),
        nameof(Messaging.InternalAccessTests),
        nameof(Database.MigrationTests),
        nameof(Releases.ReleasedDataTests),
        nameof(Messaging.RelayTests),
        MainApiTests.Name,
        VersionedApiTests.Name,
        nameof(Shop.Browser.StorefrontPageTests),
        nameof(Shop.Browser.StorefrontDetailsTests),
        nameof(Security.KeyRingTests),
        nameof(ServerPairTests),
    ];

    /// <inheritdoc/>
    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        testCollections.OrderBy(collection =>
            Array.FindIndex(Long, name => collection.DisplayName.Contains(name, StringComparison.Ordinal)) is >= 0 and var place
                ? place
                : Long.Length
        );
}
