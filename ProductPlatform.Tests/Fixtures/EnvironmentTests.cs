namespace ProductPlatform.Tests.Fixtures;

/// <summary>Tests that change an environment variable. They run alone, because the child processes of other tests would inherit it.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class EnvironmentTests
{
    public const string Name = "Environment";
}
