namespace ProductPlatform.SystemTests.OpenApi;

/// <summary>Tests that generated TypeScript clients compile and work.</summary>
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
