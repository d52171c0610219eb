using System.Text.Json.Nodes;
using ProductPlatform.ReleaseCapture;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Today's APIs with the data of a release.</summary>
internal sealed class RunningShop : IAsyncDisposable
{
    private readonly AdminApp _admin;
    private readonly MainApp _main;

    /// <param name="pictures">The folder with the photos, which is only read. A release without uploads has none.</param>
    internal RunningShop(Scenario scenario, string pictures)
    {
        foreach (var file in Directory.Exists(pictures) ? Directory.GetFiles(pictures) : [])
            File.Copy(file, Path.Combine(PictureFolder.For(scenario.Broker), Path.GetFileName(file)));
        // In Development, the API would accept requests without the token.
        _admin = AdminApp.Start(scenario.AdminDatabase, scenario.Broker, ("Api:AnonymousWrites", "false"));
        _main = MainApp.Start(scenario.MainDatabase, scenario.Broker, _admin.ClientOptions.BaseAddress);
    }

    public async ValueTask DisposeAsync()
    {
        await _main.DisposeAsync();
        await _admin.DisposeAsync();
    }

    /// <summary>Waits until the selected questions get the release's answers.</summary>
    internal async Task AssertAnswersAsync(ReleaseFolder folder, Func<string, bool> isSelected)
    {
        var expected = folder.Read<Expected>(ReleaseFolder.ExpectedFile);
        using var admin = await SignInAsync(expected);
        await AssertAnswersAsync(folder, admin, expected.Answers.Where(answer => isSelected(answer.Key)).ToDictionary());
    }

    /// <summary>Undoes the changes that the release has undone, if any, and waits for the answers that it gave then.</summary>
    internal async Task AssertUndoAsync(ReleaseFolder folder)
    {
        if (folder.Read<Expected>(ReleaseFolder.ExpectedFile) is not { AfterUndo: { } afterUndo } expected)
            return;

        using var admin = await SignInAsync(expected);
        foreach (var change in afterUndo.Changes)
            await admin.UndoAsync(change);
        await AssertAnswersAsync(folder, admin, afterUndo.Answers);
    }

    /// <summary>Signs in with the release's password and token.</summary>
    private async Task<ShopClient> SignInAsync(Expected expected)
    {
        var admin = new ShopClient(_admin.ClientOptions.BaseAddress);
        await admin.SignInAsync(expected.User, expected.Password);
        admin.UseToken(expected.Token);
        return admin;
    }

    private async Task AssertAnswersAsync(ReleaseFolder folder, ShopClient admin, Dictionary<string, JsonNode> answers)
    {
        var changes = Path.Combine(folder.Path, "changed-answers.txt");
        var intended = File.Exists(changes) ? await File.ReadAllLinesAsync(changes) : [];
        using var shop = new ShopClient(_main.ClientOptions.BaseAddress);
        var reader = new ShopReader(admin, shop, folder);

        var open = answers.Keys.ToHashSet();
        await Eventually.GetAsync(CompareAsync, differences => differences is "");

        async Task<string> CompareAsync()
        {
            List<string> differences = [];
            foreach (var question in open.ToList())
            {
                var found = FindDifferences(answers[question], await reader.ReadAsync(question), question).Except(intended).ToList();
                differences.AddRange(found);
                if (found is [])
                    open.Remove(question);
            }

            return string.Join('\n', differences);
        }
    }

    /// <summary>Today's objects may have more members.</summary>
    private static IEnumerable<string> FindDifferences(JsonNode? released, JsonNode? today, string path) =>
        (released, today) switch
        {
            (JsonObject members, JsonObject others) => members.SelectMany(member =>
                FindDifferences(member.Value, others[member.Key], $"{path}.{member.Key}")
            ),
            (JsonArray items, JsonArray others) when items.Count == others.Count => items.SelectMany(
                (item, index) => FindDifferences(item, others[index], $"{path}[{index}]")
            ),
            (JsonArray items, JsonArray others) => [$"{path} has {others.Count} items instead of {items.Count}"],
            _ when JsonNode.DeepEquals(released, today) => [],
            _ => [$"{path} is {today?.ToJsonString() ?? "null"} instead of {released?.ToJsonString() ?? "null"}"],
        };
}
