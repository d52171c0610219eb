using ProductPlatform.Database.Changes;

namespace Main.Api.Catalogue;

/// <summary>Reads the version of the products once for a request, however many caches the request uses.</summary>
internal sealed class RequestVersion(VersionReader<MainDbContext> versions)
{
    private Task<long>? _version;

    internal Task<long> ReadAsync() => _version ??= versions.ReadAsync();

    /// <summary>Keeps a version that the request has read together with data.</summary>
    internal void Set(long version) => _version = Task.FromResult(version);
}
