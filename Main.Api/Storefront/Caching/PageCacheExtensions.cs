using System.ComponentModel.DataAnnotations;
using System.IO.Compression;
using Microsoft.AspNetCore.OutputCaching;
using Microsoft.AspNetCore.ResponseCompression;

namespace Main.Api.Storefront.Caching;

internal sealed class PageCacheOptions
{
    internal const string SectionName = "PageCache";

    /// <summary>The size of all cached responses of a process; 0 turns the cache off.</summary>
    [Range(0, 10_000)]
    public int Megabytes { get; set; } = 16;
}

/// <summary>Compresses the responses of endpoints with <see cref="SharedResponseAttribute"/>, and keeps them for a second.</summary>
internal static class PageCacheExtensions
{
    internal static void AddPageCache(this WebApplicationBuilder builder)
    {
        builder.AddSettings<PageCacheOptions>(PageCacheOptions.SectionName);
        builder.Services.AddSingleton<RecentPages>();
        builder.Services.AddOutputCache(cache => cache.DefaultExpirationTimeSpan = TimeSpan.FromSeconds(1));
        builder
            .Services.AddOptions<OutputCacheOptions>()
            .Configure<IOptions<PageCacheOptions>>((cache, settings) => cache.SizeLimit = settings.Value.Megabytes * 1024L * 1024);

        // These responses contain no token that their compressed size could reveal (BREACH).
        builder.Services.AddResponseCompression(compression => compression.EnableForHttps = true);

        // A lower level is faster, but the size matters more on a phone.
        builder.Services.Configure<BrotliCompressionProviderOptions>(brotli => brotli.Level = CompressionLevel.Optimal);
        builder.Services.Configure<GzipCompressionProviderOptions>(gzip => gzip.Level = CompressionLevel.Optimal);
    }

    /// <summary>Call it after routing and before other middleware, which a cached response then doesn't need.</summary>
    internal static void UsePageCache(this WebApplication app) =>
        app.UseWhen(
            context => context.GetEndpoint()?.Metadata.GetMetadata<SharedResponseAttribute>() is not null,
            shared =>
            {
                // The cache doesn't store the headers of CORS, which depend on the origin.
                shared.UseWhen(context => context.Request.Headers.Origin.Count > 0, crossOrigin => crossOrigin.UseCors());
                shared.Use(CacheHeaders.DeliverAsync);
                if (app.Services.GetRequiredService<IOptions<PageCacheOptions>>().Value.Megabytes > 0)
                    shared.UseOutputCache();
                shared.UseResponseCompression();
                shared.Use(CacheHeaders.AddAsync);
            }
        );
}
