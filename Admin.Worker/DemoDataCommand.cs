using Admin.Data.Seeding;

namespace Admin.Worker;

/// <summary>The command <c>demo-data</c> adds or replaces the demonstration data. It runs only in Development.</summary>
internal static class DemoDataCommand
{
    private static readonly Option<bool> Reset = new("--reset") { Description = "Delete all products and their likes first." };

    internal static Command Create() =>
        new Command("demo-data", "Adds missing demonstration users and products. Runs only in Development.")
        {
            Reset,
        }.WithAction<AdminWorker>((builder, _) => builder.AddUsers(), RunAsync);

    private static async Task<int> RunAsync(IServiceProvider services, ParseResult parse, CancellationToken cancellationToken)
    {
        if (!services.GetRequiredService<IHostEnvironment>().IsDevelopment())
        {
            throw new InvalidOperationException(
                "demo-data runs only in Development. On a development machine, set ASPNETCORE_ENVIRONMENT=Development."
            );
        }

        var data = services.GetRequiredService<DemoData>();
        var reset = parse.GetValue(Reset);
        var result = await CommandTrail.RunAsync(
            services,
            reset ? "demo-data --reset" : "demo-data",
            () => reset ? data.ResetAsync(cancellationToken) : data.AddMissingAsync(cancellationToken),
            Describe
        );
        await parse.InvocationConfiguration.Output.WriteLineAsync(
            $"{Describe(result)}. Admin.Api publishes the events and Main.Worker applies them.",
            CancellationToken.None
        );
        return 0;
    }

    private static AuditText Describe(DemoDataResult result) =>
        AuditText.FromList(AuditPhrase.ProductsDeleted.With(result.Deleted), AuditPhrase.SamplesAdded.With(result.Products, result.Users));
}
