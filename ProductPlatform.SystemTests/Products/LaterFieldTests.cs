using Admin.Data.Products;
using Admin.Importing.Fields;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Publishing;

namespace ProductPlatform.SystemTests.Products;

/// <summary>
/// Tests each field after the first five beside a version that doesn't know it. A new text or number is tested without a change here.
/// </summary>
[Trait("Category", "BothServers")]
public sealed class LaterFieldTests(CatalogueFixture catalogue) : IClassFixture<CatalogueFixture>
{
    /// <summary>A member that only a later version knows.</summary>
    private const long FutureMember = 1L << 30;

    public static TheoryData<string> Names => [.. MemberSet.Known.Except(MemberSet.First).Members.Select(member => member.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_field_survives_an_event_with_five_members_and_its_removal_arrives(string name)
    {
        var product = await AddAsync(name);
        await catalogue.ReadCopyAsync(product.Id);
        await using var admin = catalogue.Scenario.OpenAdmin();
        var changed = product.Content with { Title = "By the old version" };

        admin.Outbox.Add(OutgoingEvents.ProductUpdated(new ProductState(product.Id, changed, 0, MemberSet.First), 2, DateTime.UtcNow));
        await admin.SaveChangesAsync();
        await admin.Database.ExecuteSqlAsync($"UPDATE product SET version = 2 WHERE id = {product.Id}");

        Assert.Equal(changed, await catalogue.ReadCopyAsync(product.Id));

        await catalogue.Dashboard.QueryAsync(db =>
            new ProductStore(db, TimeProvider.System).UpdateAsync(
                product.Id,
                new(content => ProductMembers.Get(name).Copy(ProductContent.Empty, content), "owner"),
                condition: null,
                default
            )
        );

        Assert.Equal(MemberSet.None, MemberSet.FindFilled(await catalogue.ReadCopyAsync(product.Id)));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task A_field_survives_undo_revert_and_restore_with_the_entries_of_an_earlier_version(string name)
    {
        var product = await AddAsync(name);
        var id = product.Id;
        var expected = product.Content with { Title = "By the old version" };
        await catalogue.SaveAsync(product, ("title", expected.Title));
        await ForgetAsync(id, version: 2, name);

        await catalogue.SaveAsync(await catalogue.ReadAsync(id), ("title", "A mistake"));
        await catalogue.UndoAsync(id);
        await AssertStoredAsync(version: 4);

        await catalogue.SaveAsync(await catalogue.ReadAsync(id), ("title", "Another mistake"));
        await catalogue.SubmitAsync($"/admin/products/{id}/history", ("to", "2"), ("version", "5"));
        await AssertStoredAsync(version: 6);

        await catalogue.SubmitAsync($"/admin/products/{id}/delete", ("version", "6"));
        await ForgetAsync(id, version: 7, name);
        await catalogue.SubmitAsync($"/admin/products/restore?id={id}");
        await AssertStoredAsync(version: 8);

        async Task AssertStoredAsync(long version)
        {
            var stored = await catalogue.ReadAsync(id);
            Assert.Equal((version, expected), (stored.Version, stored.Content));
            Assert.Equal(expected, await catalogue.ReadCopyAsync(id));
        }
    }

    [Fact]
    public async Task After_a_rollback_a_product_keeps_the_members_of_the_later_version_and_a_new_entry_lacks_them()
    {
        var product = await catalogue.AddAsync(("price", "5"));
        await using var admin = catalogue.Scenario.OpenAdmin();
        await admin.Database.ExecuteSqlAsync($"UPDATE product SET had_other_members = {FutureMember} WHERE id = {product.Id}");

        await catalogue.SaveAsync(product, ("soldOut", "true"));

        var entry = await admin.ProductHistory.SingleAsync(entry => entry.ProductId == product.Id && entry.Version == 2);
        Assert.Equal(MemberSet.First.Union(MemberSet.Display), entry.Members);
        Assert.Equal(entry.Members.Union(new(FutureMember)), (await catalogue.ReadAsync(product.Id)).Members);
    }

    [Fact]
    public async Task A_product_that_the_previous_release_has_restored_gets_its_attributes_back_at_the_upgrade()
    {
        const string name = "attributes";
        var restored = await AddAsync(name);
        await catalogue.SubmitAsync($"/admin/products/{restored.Id}/delete", ("version", "1"));
        await catalogue.SubmitAsync($"/admin/products/restore?id={restored.Id}");
        await ForgetAsync(restored.Id, version: 2, name);
        await ForgetAsync(restored.Id, version: 3, name);
        var cleared = await AddAsync(name);
        await using var admin = catalogue.Scenario.OpenAdmin();
        await new ProductStore(admin, TimeProvider.System).UpdateAsync(
            cleared.Id,
            new(_ => new("Mug", ""), "owner"),
            condition: null,
            default
        );
        await admin.Database.ExecuteSqlAsync($"UPDATE product SET attributes = NULL WHERE id = {restored.Id}");

        await admin.RecoverAttributesAsync(default);

        Assert.Equal(restored.Content, (await catalogue.ReadAsync(restored.Id)).Content);
        Assert.Empty((await catalogue.ReadAsync(cleared.Id)).Content.Details.Attributes);
    }

    private async Task<Product> AddAsync(string name)
    {
        var field =
            name == ProductMembers.Attributes.Name
                ? new AttributeField("Material")
                : ProductField.Content.Single(field => field.Name == name);
        var text = field switch
        {
            FlagField => "true",
            AmountField or FeaturedField => "7",
            NumberField => "1",
            _ => $"https://example.com/{name}",
        };
        // The form would drop a former price without a price.
        var content = field.Parse(text, new ProductContent("Mug", "/pictures/mug.svg"), name, errors: []);
        var product = await catalogue.Dashboard.QueryAsync(db =>
            new ProductStore(db, TimeProvider.System).CreateAsync(new ProductCreation(content, 0, "seed"), default)
        );
        Assert.Equal([name], MemberSet.FindFilled(product.Content).Members.Select(member => member.Name));
        return product;
    }

    /// <summary>Makes a history entry what a version without the field would have written.</summary>
    private async Task ForgetAsync(int id, long version, string name)
    {
        var unknown = MemberSet.From(ProductMembers.Get(name)).WithRequired().Except(MemberSet.First);
        await using var admin = catalogue.Scenario.OpenAdmin();
        var entry = await admin.ProductHistory.SingleAsync(entry => entry.ProductId == id && entry.Version == version);
        entry.Content = unknown.Copy(ProductContent.Empty, entry.Content);
        entry.Members = entry.Members.Except(unknown);
        Assert.Equal(1, await admin.SaveChangesAsync());
    }
}
