namespace ProductPlatform.Server.Platform;

/// <summary>The variables that the units set for .NET (docs/contribute/decisions.md#settings-save-the-idle-memory). The benchmarks use this file too.</summary>
internal static class RuntimeSettings
{
    public const string Heap = "DOTNET_GCgen0size=0x400000 DOTNET_GCConserveMemory=5 MALLOC_ARENA_MAX=2";

    /// <summary>The views of the warm-up exceed the threshold of 1,024 calls.</summary>
    public const string Compiler =
        "DOTNET_JitHostMaxSlabCache=0 DOTNET_TC_CallCountThreshold=0x400 DOTNET_TieredPGO=0 Catalogue__WarmUpViews=1100";
}
