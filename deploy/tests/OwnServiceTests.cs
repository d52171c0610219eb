using System.Net.Http.Headers;

namespace ProductPlatform.ContainerTests;

/// <summary>Follows docs/deploy/services.md: adds the sample to a running installation, backs it up and restores it.</summary>
[Collection(nameof(ComposePlatform))]
public sealed class OwnServiceTests(ComposePlatform platform) : IClassFixture<ComposePlatform>
{
    private const string AsRoot = "MYSQL_PWD=$(cat /run/secrets/mysql-root-password) mysql --user=root";

    [Fact]
    public async Task The_sample_runs_with_its_own_accounts_and_is_restored_with_the_platform()
    {
        var saved = await platform.CreateProductAsync("Saved");
        await LikeAsync(saved);
        await InstallAsync();
        await WaitForRankingAsync(new Entry(saved, "Saved", Likes: 1));
        await AssertOwnAccountsAsync();
        await platform.ComposeAsync("exec", "-T", "ranking", "dotnet", "/app/Ranking.dll", "dead-letters", "list");
        var backup = (await platform.ComposeAsync("run", "--rm", "-T", "backup", "create", "/backups")).Split('\n')[^1];

        await platform.ComposeAsync("stop", "ranking");
        await platform.CreateProductAsync("Later jug");
        var later = await platform.CreateProductAsync("Later bowl");
        await Eventually.IsTrueAsync(() => platform.IsInShopAsync(later), "the later events are published");
        Assert.Contains("ranking\t2", await ControlBrokerAsync("list_queues", "name", "messages"));
        Assert.Contains("Emptying the queues of ranking", await AssertRestoredAsync("--replace"), StringComparison.Ordinal);

        await platform.ComposeAsync("stop", "main-api", "main-worker", "admin-api", "admin-worker");
        var refused = await platform.TryComposeAsync("run", "--rm", "-T", "backup", "restore", backup, "--replace");
        Assert.Contains("rankingdb is in use", refused.StandardError, StringComparison.Ordinal);

        await platform.ComposeAsync("down", "--volumes", "--timeout=30");
        await AssertRestoredAsync();

        async Task<string> AssertRestoredAsync(params string[] options)
        {
            var restored = await platform.RestoreAsync([backup.TrimStart('/'), .. options]);
            Assert.True(restored.ExitCode == 0, restored.StandardOutput + restored.StandardError);
            var newest = await platform.CreateProductAsync("Newest");
            await LikeAsync(newest);
            var ranking = await WaitForRankingAsync(new Entry(newest, "Newest", Likes: 1));
            Assert.Contains(new Entry(saved, "Saved", Likes: 1), ranking);
            Assert.DoesNotContain(ranking, entry => entry.Title.StartsWith("Later", StringComparison.Ordinal));
            return restored.StandardOutput;
        }
    }

    private async Task InstallAsync()
    {
        await File.AppendAllTextAsync(Path.Combine(platform.Folder, "services.txt"), "ranking samples/Ranking\n");
        await platform.MakeSecretsAsync();
        var tokens = await platform.AddTokensAsync("products:read", "products:write");
        await File.WriteAllTextAsync(Path.Combine(platform.Folder, "secrets", "ranking-token"), tokens[0]);
        // The override that is replaced has allowed writing without a token.
        platform.Admin.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", tokens[1]);
        const string Override = "compose.override.yaml";
        File.Copy(
            Path.Combine(platform.Folder, "..", "samples", "Ranking", Override),
            Path.Combine(platform.Folder, Override),
            overwrite: true
        );

        await platform.ComposeAsync("up", "--detach", "--wait", "mysql");
        await platform.ComposeAsync("exec", "-T", "mysql", "sh", "-c", $"{AsRoot} </docker-entrypoint-initdb.d/ranking.sql");
        await platform.ComposeAsync("up", "--detach", "--wait");
    }

    private async Task AssertOwnAccountsAsync()
    {
        const string Accounts = "SELECT DISTINCT USER FROM information_schema.PROCESSLIST WHERE DB = 'rankingdb'";
        Assert.Equal("rankingdb", await platform.ComposeAsync("exec", "-T", "mysql", "sh", "-c", $"{AsRoot} -N --execute \"{Accounts}\""));
        Assert.Contains("ranking", await ControlBrokerAsync("list_connections", "user"));
        Assert.Superset(
            new HashSet<string> { "ranking\tranking", "ranking.likes\tranking", "ranking.dead\tranking" },
            (await ControlBrokerAsync("list_queues", "name", "policy")).ToHashSet()
        );
    }

    private async Task<string[]> ControlBrokerAsync(params string[] arguments) =>
        (await platform.ComposeAsync(["exec", "-T", "messaging", "gosu", "rabbitmq", "rabbitmqctl", "--silent", .. arguments])).Split('\n');

    private async Task LikeAsync(int product)
    {
        await Eventually.IsTrueAsync(() => platform.IsInShopAsync(product), "the product is in the shop");
        using var answer = await platform.LikeAsync(product);
        answer.EnsureSuccessStatusCode();
    }

    private async Task<List<Entry>> WaitForRankingAsync(Entry expected)
    {
        using var http = new HttpClient { BaseAddress = platform.Ranking };
        return await Eventually.GetAsync(
            async () => (await http.GetFromJsonAsync<List<Entry>>("/ranking"))!,
            ranking => ranking.Contains(expected)
        );
    }

    private sealed record Entry(int Id, string Title, long Likes);
}
