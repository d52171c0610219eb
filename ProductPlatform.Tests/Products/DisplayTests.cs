using System.Text;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Publishing;

namespace ProductPlatform.Tests.Products;

/// <summary>Tests the gallery, the place and "sold out" beside programs and versions that don't know them.</summary>
public sealed class DisplayTests(CatalogueFixture catalogue) : IClassFixture<CatalogueFixture>
{
    private static readonly ProductDisplay Display = new()
    {
        Gallery = new(["/b", "/c"]),
        SoldOut = true,
        Featured = 2,
    };

    private static readonly (string, string)[] Fields = [("gallery", "/b\r\n/c"), ("soldOut", "true"), ("featured", "2")];

    [Fact]
    public async Task The_fields_reach_Main_and_so_does_their_removal()
    {
        var product = await catalogue.AddAsync([.. Fields, ("link", "hello@shop.example")]);
        var copy = await catalogue.ReadCopyAsync(product.Id);
        Assert.Equal((Display, "mailto:hello@shop.example"), (copy.Display, copy.Details.Link));

        await catalogue.SaveAsync(product, ("gallery", ""), ("soldOut", "false"), ("featured", ""), ("link", ""));

        copy = await catalogue.ReadCopyAsync(product.Id);
        Assert.Equal((ProductDisplay.None, null), (copy.Display, copy.Details.Link));
        await catalogue.UndoAsync(product.Id);
        Assert.Equal(Display, (await catalogue.ReadCopyAsync(product.Id)).Display);
    }

    [Fact]
    public async Task A_put_by_SKU_keeps_the_fields_unless_it_names_them()
    {
        var sku = Guid.NewGuid().ToString("N");
        var product = await catalogue.AddAsync([.. Fields, ("sku", sku)]);

        var kept = await SendAsync("PUT", $"by-sku/{sku}", """{"title":"Cup"}""", 200);
        Assert.Equal("""["/b","/c"] true 2""", $"{kept["gallery"]!.ToJsonString()} {kept["soldOut"]} {kept["featured"]}");
        await SendAsync(
            "PUT",
            $"by-sku/{sku}",
            """{"title":"Cup","gallery":["/c"],"soldOut":false,"featured":null,"link":"tel:+441632960000"}""",
            200
        );

        var copy = await catalogue.ReadCopyAsync(product.Id);
        Assert.Equal((new ProductDisplay { Gallery = new(["/c"]) }, "tel:+441632960000"), (copy.Display, copy.Details.Link));
    }

    [Theory]
    [InlineData("gallery", """["1","2","3","4","5","6","7","8"]""")]
    [InlineData("gallery", """["/a",null]""")]
    [InlineData("featured", "0")]
    [InlineData("link", "\"javascript:alert(1)\"")]
    public async Task An_invalid_value_is_refused_by_its_name(string name, string value)
    {
        var problem = await SendAsync("POST", "", $$"""{"title":"Mug","{{name}}":{{value}}}""", 400);

        Assert.Equal(name, Assert.Single(problem["errors"]!.AsObject()).Key);
    }

    [Fact]
    public async Task A_history_entry_of_a_version_without_the_fields_does_not_remove_them()
    {
        var product = await catalogue.AddAsync(Fields);
        await catalogue.SaveAsync(product, ("title", "By the old version"));
        await catalogue.Dashboard.QueryAsync(db =>
            db.Database.ExecuteSqlAsync(
                $"""
                UPDATE product_history SET gallery = NULL, sold_out = FALSE, featured = NULL, had_display = FALSE
                WHERE product_id = {product.Id} AND kind = 'Updated'
                """
            )
        );
        await catalogue.SaveAsync(await catalogue.ReadAsync(product.Id), ("title", "A mistake"));

        await catalogue.UndoAsync(product.Id);

        var restored = await catalogue.ReadAsync(product.Id);
        Assert.Equal(("By the old version", Display), (restored.Title, restored.Content.Display));
    }

    [Fact]
    public async Task A_mail_link_stays_out_of_the_member_and_the_column_that_an_old_version_reads()
    {
        var product = await catalogue.AddAsync(("link", "mailto:a@shop.example"));

        var message = OutgoingEvents.ProductUpdated(new ProductState(product.Id, product.Content, 0, MemberSet.First), 2, DateTime.UtcNow);

        Assert.EndsWith(
            """
            "link":null,"sku":null,"category":null,"contactLink":"mailto:a@shop.example"}}
            """,
            Encoding.UTF8.GetString(message.Body),
            StringComparison.Ordinal
        );
        Assert.True(await catalogue.Dashboard.QueryAsync(db => db.Products.AnyAsync(row => row.Id == product.Id && row.WebLink == null)));
    }

    private async Task<JsonNode> SendAsync(string method, string path, string json, int status)
    {
        using var client = catalogue.Dashboard.App.NewClient();
        using var request = new HttpRequestMessage(new HttpMethod(method), $"/api/v2/products/{path}");
        request.Headers.Authorization = new("Bearer", await catalogue.Dashboard.AddTokenAsync(catalogue.Staff.User!, "products:write"));
        request.Content = new StringContent(json, Encoding.UTF8, "application/json");
        using var response = await client.SendAsync(request);
        Assert.Equal(status, (int)response.StatusCode);
        return JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
    }
}
