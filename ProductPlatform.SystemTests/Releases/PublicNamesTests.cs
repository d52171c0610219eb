using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Tests that every name in <c>eng/public-names.txt</c> still exists. With <c>ADD_PUBLIC_NAMES=1</c>, it also adds new names.</summary>
public sealed class PublicNamesTests
{
    private const string Heading =
        "# Names that users rely on. Never remove a line. To add new names: ADD_PUBLIC_NAMES=1 ./test --filter PublicNames";

    [Fact]
    public async Task No_public_name_disappears()
    {
        var file = Path.Combine(Repository.Root, "eng", "public-names.txt");
        var released = (await File.ReadAllLinesAsync(file)).Where(line => line is [not '#', ..]).ToList();
        await using var scenario = await Scenario.CreateAsync();
        await using var admin = AdminApp.Start(scenario.AdminDatabase, scenario.Broker);
        await using var main = MainApp.Start(scenario.MainDatabase, scenario.Broker, admin.ClientOptions.BaseAddress);
        string[] current =
        [
            .. await RouteNames.ReadAsync("admin-api", admin),
            .. await RouteNames.ReadAsync("main-api", main),
            .. RouteNames.ReadFilters(),
            .. RouteNames.ReadFields(),
            .. await ProgramNames.ReadCommandsAsync("Admin.Worker"),
            .. await ProgramNames.ReadCommandsAsync("Main.Worker"),
            .. ProgramNames.ReadServerCommands(),
            .. ProgramNames.ReadSettings(),
            .. ProgramNames.ReadMetrics(),
            .. DeploymentNames.Read(),
        ];

        if (Environment.GetEnvironmentVariable("ADD_PUBLIC_NAMES") == "1")
        {
            await File.WriteAllLinesAsync(file, [Heading, .. released.Union(current).Order(StringComparer.Ordinal)]);
        }

        var missing = released.Except(current).ToList();
        Assert.True(
            missing.Count == 0,
            $"These released names are gone. Accept them next to their replacements:\n{string.Join('\n', missing)}"
        );
    }
}
