using System.Threading.Channels;
using Admin.Data.Webhooks;
using CliWrap;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.OpenApi;

/// <summary>Tests that generated TypeScript clients and the webhook receiver of the manual work. They share a folder of packages.</summary>
public sealed class TypeScriptClientTests(DescriptionFixture apis, VersionedApiFixture emptyShop)
    : IClassFixture<VersionedApiFixture>,
        IClassFixture<DescriptionFixture>
{
    [Fact]
    public async Task Generated_TypeScript_clients_can_create_change_delete_and_like()
    {
        await using var admin = apis.Admin.Start(("Api:AnonymousWrites", "false"));
        var likeable = await apis.Main.AddProductAsync();
        apis.Main.Admin.Answer = AdminStub.User(Random.Shared.Next(1, int.MaxValue));

        var output = await TypeScriptClient.RunAsync(
            "use",
            new()
            {
                ["ADMIN"] = admin.ClientOptions.BaseAddress.GetLeftPart(UriPartial.Authority),
                ["TOKEN"] = await admin.CreateTokenAsync("products:write"),
                ["SHOP"] = apis.Main.Http.BaseAddress!.GetLeftPart(UriPartial.Authority),
                ["LIKEABLE"] = $"{likeable}",
            }
        );

        Assert.Equal(
            [
                "without a token: 401",
                "created: Lamp, 3 likes",
                "listed: Lamp",
                "changed: Red lamp",
                "changed with the old ETag: 412",
                "blank title: This field may not be blank.",
                "deleted: Product not found",
                "liked: success",
                "liked again: 400 You already liked this product.",
            ],
            output
        );
    }

    [Fact]
    public async Task The_receiver_of_the_manual_accepts_the_signature_of_an_event()
    {
        var manual = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs", "integrate", "webhooks.md"));
        var command = await TypeScriptClient.PrepareModuleAsync(manual.Split("```js")[1].Split("```")[0]);
        var webhook = new Webhook { Url = "", Events = "product.created" };
        var lines = Channel.CreateUnbounded<string>();
        var output = PipeTarget.ToDelegate(line => lines.Writer.TryWrite(line));
        await using var node = new ChildProcess(
            command.WithEnvironmentVariables(set => set.Set("SECRET", webhook.Secret).Set("PORT", "0")) | (output, output)
        );
        await using var scenario = await Scenario.CreateAsync();
        await using var db = scenario.OpenAdmin();
        webhook.Url = $"http://127.0.0.1:{(await ReadLineAsync()).Split(' ')[^1]}";
        db.Add(webhook);
        await db.SaveChangesAsync();

        await scenario.AddMugsAsync();
        await scenario.StartWebhooksAsync();

        Assert.Matches("^product.created .*Mug ☕", await ReadLineAsync());
        await scenario.WaitForWebhooksAsync();

        Task<string> ReadLineAsync() => lines.Reader.ReadAsync().AsTask().WaitAsync(Eventually.Timeout);
    }

    [Fact]
    public async Task Generated_TypeScript_clients_can_do_the_jobs_of_the_integration_guide() =>
        Assert.Equal(
            [
                "first night: 201,201",
                "second night: 200,200",
                "changes: created Blue mug,created Teapot",
                "Kitchen: Teapot $34.00",
                "Kitchen: Blue mug $12.50",
                "liked: Teapot (1)",
                "after the removal: 0",
            ],
            await TypeScriptClient.RunAsync("jobs", emptyShop.Variables)
        );
}
