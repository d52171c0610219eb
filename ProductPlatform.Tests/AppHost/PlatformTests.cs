namespace ProductPlatform.Tests.AppHost;

/// <summary>
/// The tests of the whole application, which starts once for all of them. They run one after another, because some stop a process. Each test
/// creates the products that it checks.
/// </summary>
[CollectionDefinition(Name)]
public sealed class PlatformTests : ICollectionFixture<PlatformFixture>
{
    public const string Name = "Platform";
}
