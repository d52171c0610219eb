namespace ProductPlatform.Tests.AppHost;

/// <summary>
/// The tests of the whole application, which starts once for all of them. They run one after another, because some stop a process. The platform
/// is reset before each class.
/// </summary>
[CollectionDefinition(Name)]
public sealed class PlatformTests : ICollectionFixture<PlatformFixture>, IClassFixture<PlatformReset>
{
    public const string Name = "Platform";
}
