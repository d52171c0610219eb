using System.Globalization;
using System.Text;
using System.Text.Json;
using Admin.Worker.Consistency;
using Admin.Worker.InternalApi;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Worker.Reconcile;

/// <summary>
/// The command <c>reconcile</c> compares Admin's like counts with the likes in Main. Exit codes: 0 if all counts are correct or have been
/// corrected, 1 if the comparison failed, 2 if counts differ.
/// </summary>
internal static class ReconcileCommand
{
    private static readonly Option<bool> Repair = new("--repair") { Description = "Corrects wrong counts. The services can stay in use." };
    private static readonly Option<bool> Json = new("--json") { Description = "Prints the result as JSON." };
    private static readonly Option<int> Wait = new("--wait")
    {
        Description = "The maximum time in seconds to wait for likes whose messages have not arrived.",
        DefaultValueFactory = _ => 30,
    };
    private static readonly JsonSerializerOptions JsonOptions = new(JsonSerializerDefaults.Web) { WriteIndented = true };

    internal static Command Create() =>
        new Command("reconcile", "Compares each product's like count in Admin and its total in the shop with the likes in Main.")
        {
            Repair,
            Json,
            Wait,
            MainAddress.Option,
        }.WithAction<AdminWorker>((builder, parse) => builder.AddReconciling(parse.GetValue(MainAddress.Option)), RunAsync);

    internal static void AddReconciling(this IHostApplicationBuilder builder, Uri? mainUrl)
    {
        builder.AddMainClient(mainUrl);
        builder.AddLikeComparison();
        builder.Services.AddScoped<LikeReconciliation>();
    }

    private static async Task<int> RunAsync(IServiceProvider services, ParseResult parse, CancellationToken cancellationToken)
    {
        var repair = parse.GetValue(Repair);
        var timeout = TimeSpan.FromSeconds(Math.Max(0, parse.GetValue(Wait)));
        Task<LikeReport> CompareAsync() => services.GetRequiredService<LikeReconciliation>().RunAsync(repair, timeout, cancellationToken);

        // A comparison without repair changes no data, so it is not recorded.
        var report = repair
            ? await CommandTrail.RunAsync(services, "reconcile --repair", CompareAsync, report =>
                AuditPhrase.CountsCorrected.With(report.WrongProducts, report.Products)
            )
            : await CompareAsync();
        await parse.InvocationConfiguration.Output.WriteLineAsync(
            parse.GetValue(Json) ? JsonSerializer.Serialize(report, JsonOptions) : Format(report),
            CancellationToken.None
        );
        return report.WrongProducts == 0 || report.Repaired ? 0 : 2;
    }

    private static string Format(LikeReport report)
    {
        var text = new StringBuilder();
        if (report.Differences.Count > 0)
            text.AppendLine("   PRODUCT        MAIN       ADMIN  ON THE WAY  DIFFERENCE  TITLE");

        foreach (var row in report.Differences)
        {
            text.AppendLine(
                CultureInfo.InvariantCulture,
                $"{row.ProductId, 10}  {row.Main, 10}  {row.Admin, 10}  {row.Pending, 10}  {row.Difference, 10}  {UntrustedText.Printable(row.Title)}"
            );
        }

        foreach (var row in report.ShopTotals)
        {
            text.AppendLine(
                CultureInfo.InvariantCulture,
                $"Product {row.ProductId} has {row.Likes} likes, but its total in the shop is {row.Total}."
            );
        }

        var verdict = (report.WrongProducts, report.Repaired) switch
        {
            (0, _) => "no differences",
            (var count, true) => $"{count} repaired",
            (var count, false) => $"{count} with differences; correct them with --repair",
        };
        return text.Append(
                CultureInfo.InvariantCulture,
                $"{report.Products} products, {report.Likes} likes, {report.Pending} on the way: {verdict}."
            )
            .ToString();
    }
}
