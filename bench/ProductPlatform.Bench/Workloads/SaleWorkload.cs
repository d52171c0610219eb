using MiniExcelLibs;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;
using ProductPlatform.Fixtures.Requests;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Bench.Workloads;

/// <summary>Starts a sale of all products in the dashboard, ends it, and undoes that. Each step lasts until the shop has the prices.</summary>
internal static class SaleWorkload
{
    private const string List = "/admin/products";
    private const string Preview = ":has([name=seen])";

    internal static Workload For(BenchOptions options)
    {
        var products = options.Quick ? 1_000 : 30_000;
        return new(
            FormattableString.Invariant($"A sale of {products:N0} products, its end and Undo"),
            Units.Time,
            "a tenth of the products, processor time",
            host => RunAsync(host, products)
        );
    }

    private static async Task<Measurement> RunAsync(PlatformHost host, int products)
    {
        var kind = new PlatformKind(Products: 1);
        var small = await MeasureStepsAsync(host, kind, products / 10);
        var large = await MeasureStepsAsync(host, kind, products);
        return new Measurement
        {
            Figure = large.Sum(step => step.CpuSeconds) / small.Sum(step => step.CpuSeconds),
            Notes = [$"all products: {string.Join(", ", large)}", $"a tenth: {string.Join(", ", small)}"],
        };
    }

    /// <summary>Starts a new platform, and adds the products to it.</summary>
    internal static async Task<List<Step>> MeasureStepsAsync(PlatformHost host, PlatformKind kind, int products)
    {
        await host.StopAllExceptAsync();
        var platform = await host.UseAsync(kind);
        var warmUp = QuietShopWorkloads.WaitForWarmUpAsync(host);
        await Staff.AddAsync(platform.Scenario, "owner");
        using var owner = new Visitor(platform.AdminApi.Address);
        await owner.SignInAsync("owner", TestPassword.Text);

        // One file can't have all products.
        for (var half = 0; half < 2; half++)
            await ImportWorkloads.ImportAsync(platform, owner, ExcelType.CSV, products / 2);
        await Task.WhenAll(platform.SettleAsync(), warmUp);

        var page = "";
        return
        [
            await MeasureAsync("sale", products, () => ChangeAllAsync(owner, "change", ("priceBy", "-20%"), ("sale", "true"))),
            await MeasureAsync("end", 0, async () => page = await ChangeAllAsync(owner, "end-sale")),
            await MeasureAsync("Undo", products, () => PageForm.FindUndo(page).FollowAsync(owner)),
        ];

        async Task<Step> MeasureAsync(string name, int reduced, Func<Task> requests)
        {
            var meter = platform.NewMeter();
            var sample = await meter.MeasureAsync(() => TimeAsync(requests), platform.SettleAsync);
            await using var main = await Platform.OpenAsync(platform.Scenario.MainDatabase);
            var found = await Platform.ReadAsync(main, "SELECT COUNT(*) FROM product WHERE former_price > price");
            return found == reduced
                ? new Step(name, sample.Seconds, meter.CpuPerThousand.Values.Sum() / 1000)
                : throw new InvalidOperationException(
                    $"After the step '{name}', the shop has {found} reduced products instead of {reduced}."
                );
        }
    }

    private static async Task<Sample> TimeAsync(Func<Task> requests)
    {
        var started = TimeProvider.System.GetTimestamp();
        await requests();
        return new Sample(Operations: 1, TimeProvider.System.GetElapsedTime(started).TotalSeconds);
    }

    /// <summary>Selects all products, confirms the preview of an action, and returns the next page.</summary>
    private static async Task<string> ChangeAllAsync(Visitor owner, string action, params (string Name, string Value)[] fields)
    {
        var selection = await PageForm.OpenAsync(owner, List, "#bulk") with { Action = $"{List}/{action}" };
        var preview = await selection.With([("everything", "true"), ("step", "preview"), .. fields]).SendAsync(owner);
        var confirmation = PageForm.Find(preview.Page, selection.Action, Preview)
            ?? throw new InvalidOperationException($"{action} has no preview.");
        return await confirmation.With(("step", "apply")).FollowAsync(owner);
    }

    /// <param name="Seconds">How long the owner waits.</param>
    /// <param name="CpuSeconds">The processor time of the services and servers.</param>
    internal sealed record Step(string Name, double Seconds, double CpuSeconds)
    {
        public override string ToString() => FormattableString.Invariant($"{Name} {Seconds:0.0} s ({CpuSeconds:0.0} s of processor time)");
    }
}
