using System.IO.Compression;
using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Html;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.ResponseCompression;
using Microsoft.Extensions.DependencyInjection;
using MySqlConnector;

namespace ProductPlatform.Bench.Limits;

/// <summary>A product page and a list of the shop, which the page limit repeats.</summary>
/// <param name="Products">The number of products in the database.</param>
internal sealed record PageSamples(string Product, string List, int Products);

/// <summary>Limit L4. A Razor page runs one query by primary key, writes a finished page of the shop, and compresses it as the shop does.</summary>
internal static class PageLimit
{
    /// <param name="samplesFile">The path of <see cref="PageSamples"/> as JSON.</param>
    internal static async Task RunAsync(int port, string samplesFile, string database, CancellationToken cancellationToken)
    {
        var samples = JsonSerializer.Deserialize<PageSamples>(await File.ReadAllBytesAsync(samplesFile, cancellationToken))!;
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, port));
        builder.Services.AddRazorPages(pages => pages.RootDirectory = "/Limits");
        builder.Services.AddResponseCompression();
        builder.Services.Configure<BrotliCompressionProviderOptions>(brotli => brotli.Level = CompressionLevel.Optimal);
        builder.Services.AddSingleton(new BarePages(samples, database));
        var app = builder.Build();
        app.UseResponseCompression();
        app.MapRazorPages();
        await app.StartAsync(cancellationToken);
        await Task.Delay(Timeout.Infinite, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}

/// <summary>What <c>Bare.cshtml</c> shows. It is public because the generated page has a public property of this type.</summary>
public sealed class BarePages
{
    private readonly PageSamples _samples;
    private readonly string _database;

    internal BarePages(PageSamples samples, string database)
    {
        _samples = samples;
        _database = database;
    }

    internal HtmlString Find(HttpRequest request) => new(request.Path == "/" ? _samples.List : _samples.Product);

    internal async Task<string> ReadTitleAsync()
    {
        await using var connection = new MySqlConnection(_database);
        await connection.OpenAsync();
        await using var command = new MySqlCommand("SELECT title FROM product WHERE id = @id", connection);
        command.Parameters.AddWithValue("@id", Random.Shared.Next(_samples.Products) + 1);
        return (string)(await command.ExecuteScalarAsync())!;
    }
}
