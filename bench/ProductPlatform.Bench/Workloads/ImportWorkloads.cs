using System.Diagnostics;
using System.Net;
using MiniExcelLibs;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Bench.Workloads;

/// <summary>Previews and imports the largest spreadsheet that is allowed, and compares it with a tenth of its rows.</summary>
internal static class ImportWorkloads
{
    private const string Page = "/admin/products/import";
    private const int MaxProducts = 20_000;

    /// <summary>200 MB.</summary>
    private const int MaxAdditionalMiB = 190;

    internal static IEnumerable<Workload> For(BenchOptions options)
    {
        var rows = options.Quick ? MaxProducts / 10 : MaxProducts;
        return new[] { ExcelType.XLSX, ExcelType.CSV }.Select(format => new Workload(
            $"Import of {rows:N0} products, {format}",
            Units.Time,
            "a tenth of the rows, processor time",
            host => RunAsync(host, format, rows)
        ));
    }

    private static async Task<Measurement> RunAsync(PlatformHost host, ExcelType format, int rows)
    {
        // A process that has already grown would hide the memory that the import needs.
        await host.StopAllExceptAsync();
        var platform = await host.UseAsync(ListWorkload.Small);
        await Staff.AddAsync(platform.Scenario, "importer");
        using var visitor = new Visitor(platform.AdminApi.Address);
        await visitor.SignInAsync("importer", TestPassword.Text);

        // The first import compiles the code.
        await ImportAsync(platform, visitor, format, rows / 10);
        var small = await ImportAsync(platform, visitor, format, rows / 10);
        var large = await ImportAsync(platform, visitor, format, rows);
        var tooLarge = await ToFileAsync(Enumerable.Range(0, 2 * MaxProducts).Select(number => new { Title = $"Mug {number}" }), format);
        var refusal = await MeasureAsync(platform, () => PreviewAsync(visitor, tooLarge, "more than 20,000 products"));
        if (large.PeakMiB - small.PeakMiB > MaxAdditionalMiB)
            throw new InvalidOperationException($"The import needs too much memory: {large}; a tenth of the rows: {small}.");

        return new Measurement
        {
            Figure = large.CpuSeconds / small.CpuSeconds,
            Notes = [$"all rows: {large}", $"a tenth: {small}", $"refusing {2 * MaxProducts:N0} rows: {refusal}"],
        };
    }

    internal static async Task<Cost> ImportAsync(Platform platform, Visitor visitor, ExcelType format, int rows) =>
        await ImportAsync(platform, visitor, await CreateFileAsync(format, rows), rows);

    internal static Task<Cost> ImportAsync(Platform platform, Visitor visitor, byte[] file, int rows) => MeasureAsync(platform, async () =>
        {
            var preview = await PreviewAsync(visitor, file, FormattableString.Invariant($">{rows:N0} to add"));
            var upload = preview.Split("name=\"previewed\" value=\"")[1].Split('"')[0];
            using var response = await visitor.PostAsync(Page, ("previewed", upload), ("apply", "true"));
            if (response.StatusCode != HttpStatusCode.Found)
                throw new InvalidOperationException($"The import was answered with {response.StatusCode}.");
        });

    private static async Task<string> PreviewAsync(Visitor visitor, byte[] file, string expected)
    {
        using var form = new MultipartFormDataContent
        {
            { new StringContent(await visitor.TokenAsync()), "__RequestVerificationToken" },
            { new ByteArrayContent(file), "file", "products" },
        };
        using var response = await visitor.Http.PostAsync(Page, form);
        var page = await response.Content.ReadAsStringAsync();
        return page.Contains(expected, StringComparison.Ordinal)
            ? page
            : throw new InvalidOperationException($"The preview doesn't say \"{expected}\".");
    }

    private static async Task<Cost> MeasureAsync(Platform platform, Func<Task> requests)
    {
        await platform.SettleAsync();
        var process = platform.AdminApi.ProcessId;
        ProcessUsage.ResetPeak(process);
        var cpu = ProcessUsage.CpuSeconds(process);
        var watch = Stopwatch.StartNew();
        await requests();
        return new Cost(watch.Elapsed.TotalSeconds, ProcessUsage.CpuSeconds(process) - cpu, ProcessUsage.PeakMiB(process));
    }

    /// <summary>Creates rows of 1.2 KB, so that the most products nearly reach the limit of a file.</summary>
    private static Task<byte[]> CreateFileAsync(ExcelType format, int rows)
    {
        var products = Enumerable
            .Range(0, rows)
            .Select(number => new
            {
                Title = $"Mug {Guid.NewGuid()}",
                Picture = BulkRows.Image,
                Likes = number,
                Status = "active",
                Description = string.Join(' ', Enumerable.Range(0, 116).Select(_ => Guid.NewGuid().ToString("N")[..8])),
                Price = 10 + number % 90,
                SKU = $"M{Guid.NewGuid():N}",
                Category = $"Category {number % 20}",
            });
        return ToFileAsync(products, format);
    }

    internal static async Task<byte[]> ToFileAsync(object products, ExcelType format)
    {
        using var file = new MemoryStream();
        await file.SaveAsAsync(products, excelType: format);
        return file.ToArray();
    }

    internal sealed record Cost(double Seconds, double CpuSeconds, double PeakMiB)
    {
        public override string ToString() => $"{Seconds:0.0} s, Admin.Api {CpuSeconds:0.00} s of processor time and {PeakMiB:0} MiB";
    }
}
