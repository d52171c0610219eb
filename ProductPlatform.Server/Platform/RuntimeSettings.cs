namespace ProductPlatform.Server.Platform;

/// <summary>The variables with which the units reduce the memory of .NET. The benchmarks use this file too.</summary>
internal static class RuntimeSettings
{
    public const string Heap = "DOTNET_GCgen0size=0x400000 DOTNET_GCConserveMemory=5 MALLOC_ARENA_MAX=2";

    /// <summary>
    /// A threshold of 1,024 calls saves the memory for optimizing startup code, and the views of the warm-up exceed it. Profiling is off,
    /// because it slows down the first minute of a load, and a small shop rarely has a longer one.
    /// </summary>
    public const string Compiler =
        "DOTNET_JitHostMaxSlabCache=0 DOTNET_TC_CallCountThreshold=0x400 DOTNET_TieredPGO=0 Catalogue__WarmUpViews=1100";
}
