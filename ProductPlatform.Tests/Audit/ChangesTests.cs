using System.Net;
using System.Text.RegularExpressions;
using Admin.Data.Audit;
using Admin.Data.Products;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Audit;

/// <summary>Tests the list of changes of products, accounts and messages.</summary>
public sealed partial class ChangesTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private readonly string _who = "w" + Guid.NewGuid().ToString("N")[..10];

    [Fact]
    public async Task A_product_change_shows_the_previous_values_and_links_the_product()
    {
        var product = await AddAsync("old");
        await WithStoreAsync(store => store.UpdateAsync(product.Id, new(_ => new($"{_who} new", "i"), _who), null, CancellationToken.None));
        using var visitor = await dashboard.VisitAsync("products.view");

        var rows = await RowsAsync(visitor, $"who={_who}");

        Assert.Equal(2, rows.Count);
        Assert.Contains("Product changed", rows[0], StringComparison.Ordinal);
        Assert.Contains($"<del>{_who} old</del> <ins>{_who} new</ins>", rows[0], StringComparison.Ordinal);
        Assert.Contains($"href=\"/admin/products/{product.Id}\"", rows[0], StringComparison.Ordinal);
        Assert.Contains("Product added", rows[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_renamed_product_is_found_by_its_previous_title()
    {
        var product = await AddAsync("teapot");
        await WithStoreAsync(store => store.UpdateAsync(product.Id, new(_ => new($"{_who} mug", "i"), _who), null, CancellationToken.None));
        using var visitor = await dashboard.VisitAsync("products.view");

        Assert.Equal(2, (await RowsAsync(visitor, $"who={_who}&q=teapot")).Count);
        Assert.Single(await RowsAsync(visitor, $"who={_who}&q=mug"));
    }

    [Fact]
    public async Task A_bulk_change_is_one_entry_that_expands()
    {
        var products = new[] { await AddAsync("one"), await AddAsync("two"), await AddAsync("three") };
        await WithBatchesAsync(batches => batches.DeleteAsync([.. products.Select(p => p.Id)], _who, CancellationToken.None));
        using var visitor = await dashboard.VisitAsync("products.view");

        var row = Assert.Single(await RowsAsync(visitor, $"who={_who}&kind=ProductDeleted"));
        Assert.Contains("Products deleted", row, StringComparison.Ordinal);
        Assert.Contains("3 deleted", row, StringComparison.Ordinal);
        Assert.Contains(">3 products<", row, StringComparison.Ordinal);

        var opened = await visitor.ReadAsync(Link(row, "/admin/changes/batch"));
        foreach (var product in products)
            Assert.Contains(product.Title, opened, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("q=rare", "2 of 3 products")]
    [InlineData("q=", "3 products")]
    public async Task A_search_that_matches_a_part_of_a_bulk_change_shows_how_many_products(string search, string expected)
    {
        var products = new[] { await AddAsync("rare one"), await AddAsync("rare two"), await AddAsync("three") };
        await WithBatchesAsync(batches => batches.DeleteAsync([.. products.Select(p => p.Id)], _who, CancellationToken.None));
        using var visitor = await dashboard.VisitAsync("products.view");

        var row = Assert.Single(await RowsAsync(visitor, $"who={_who}&kind=ProductDeleted&{search}"));

        Assert.Contains($">{expected}<", row, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_user_filter_matches_the_exact_name_or_otherwise_parts_of_names()
    {
        var user = await dashboard.AddUserAsync();
        await LogAsync(AuditKind.GroupAdded, "x");
        await dashboard.QueryAsync(db =>
        {
            foreach (var actor in (string[])[user.UserName!, user.UserName! + "na"])
            {
                db.AuditLog.Add(
                    new AuditEntry
                    {
                        At = DateTime.UtcNow,
                        Kind = AuditKind.GroupAdded,
                        Actor = actor,
                        Address = "",
                        Subject = _who,
                        Details = "",
                    }
                );
            }

            return db.SaveChangesAsync();
        });
        using var visitor = await dashboard.VisitAsync("audit.view");

        Assert.Single(await RowsAsync(visitor, $"who={_who[..^1]}"));
        Assert.Single(await RowsAsync(visitor, $"who={user.UserName}&q={_who}"));
        Assert.Equal(2, (await RowsAsync(visitor, $"who={user.UserName![1..]}&q={_who}")).Count);
    }

    [Fact]
    public async Task Dates_in_the_wrong_order_are_reported()
    {
        using var visitor = await dashboard.VisitAsync("audit.view");

        Assert.Contains(
            "From is later than to.",
            await visitor.ReadAsync("/admin/changes?from=2020-05-02&to=2020-05-01"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_author_of_a_bulk_deletion_can_undo_it_while_products_are_still_deleted()
    {
        using var author = await dashboard.VisitAsync("products.view", "products.add");
        using var other = await dashboard.VisitAsync("products.view", "products.add");
        var products = new[] { await AddAsync("one"), await AddAsync("two") };
        Deletion deletion = null!;
        await WithBatchesAsync(async batches =>
            deletion = await batches.DeleteAsync([.. products.Select(p => p.Id)], author.User!.UserName!, CancellationToken.None)
        );
        var page = $"/admin/changes/batch?at={deletion.At.Ticks}&who={author.User!.UserName}";

        Assert.Contains("Restore these products", await author.ReadAsync(page), StringComparison.Ordinal);
        var theirs = await other.ReadAsync(page);
        Assert.DoesNotContain("Restore these products", theirs, StringComparison.Ordinal);
        Assert.Contains($"Only {author.User.UserName} can undo this as a whole.", theirs, StringComparison.Ordinal);
        using var restored = await author.PostAsync($"/admin/products/restore?at={deletion.At.Ticks}");

        var afterwards = await author.ReadAsync(page);
        Assert.DoesNotContain("Restore these products", afterwards, StringComparison.Ordinal);
        Assert.Contains("there is nothing left to undo", afterwards, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_import_is_one_entry_with_its_added_and_changed_products()
    {
        var product = await AddAsync("old");
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        await ImportSteps.ImportAsync(
            visitor,
            System.Text.Encoding.UTF8.GetBytes($"id,title,image\n{product.Id},{_who} new,i\n,{_who} a,i\n,{_who} b,i\n")
        );

        var row = Assert.Single(await RowsAsync(visitor, $"who={visitor.User!.UserName}&kind=Products"));

        Assert.Contains("Products changed", row, StringComparison.Ordinal);
        Assert.Contains("2 added, 1 changed by import", row, StringComparison.Ordinal);
        Assert.Contains("127.0.0.1", row, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Changes_can_be_filtered_by_user_kind_and_day()
    {
        await LogAsync(AuditKind.TokenAdded, "token a", new DateTime(2020, 5, 1, 23, 59, 59, DateTimeKind.Utc));
        await LogAsync(AuditKind.TokenRevoked, "token a", new DateTime(2020, 5, 2, 0, 0, 0, DateTimeKind.Utc));
        await LogAsync(AuditKind.GroupAdded, "group a", new DateTime(2020, 5, 3, 0, 0, 0, DateTimeKind.Utc));
        using var visitor = await dashboard.VisitAsync("audit.view");

        Assert.Equal(3, (await RowsAsync(visitor, $"who={_who}")).Count);
        Assert.Equal(2, (await RowsAsync(visitor, $"who={_who}&kind=API+tokens")).Count);
        Assert.Contains("Role added", Assert.Single(await RowsAsync(visitor, $"who={_who}&from=2020-05-03")), StringComparison.Ordinal);
        Assert.Contains("Token added", Assert.Single(await RowsAsync(visitor, $"who={_who}&to=2020-05-01")), StringComparison.Ordinal);
        Assert.Contains(
            "Token revoked",
            Assert.Single(await RowsAsync(visitor, $"who={_who}&from=2020-05-02&to=2020-05-02")),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("products.view", "Product added")]
    [InlineData("users.change", "User changed")]
    [InlineData("groups.view", "Role changed")]
    [InlineData("tokens.view", "Token added")]
    [InlineData("deadletters.view", "Failed message replayed")]
    [InlineData("audit.view", "User changed,Role changed,Token added,Failed message replayed,Signed in")]
    public async Task Users_see_only_changes_that_they_have_permission_to_view(string permission, string expected)
    {
        await AddAsync("lamp");
        foreach (var kind in (AuditKind[])[AuditKind.UserChanged, AuditKind.GroupChanged, AuditKind.TokenAdded])
            await LogAsync(kind, "x");
        await LogAsync(AuditKind.DeadLetterReplayed, "main.dead: all");
        await LogAsync(AuditKind.SignedIn, "x");
        using var visitor = await dashboard.VisitAsync(permission);

        var page = await visitor.ReadAsync($"/admin/changes?who={_who}");

        Assert.Equal(
            expected.Split(',').Order(StringComparer.Ordinal),
            Badges().Matches(page).Select(match => match.Groups[1].Value).Order(StringComparer.Ordinal)
        );
        Assert.Equal(permission == "audit.view", page.Contains("192.0.2.7", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_filter_does_not_reveal_changes_without_permission()
    {
        await LogAsync(AuditKind.SignedIn, "x");
        using var visitor = await dashboard.VisitAsync("products.view");

        using var administrator = await dashboard.VisitAsSuperuserAsync();

        Assert.Single(await RowsAsync(administrator, $"who={_who}&kind=SignedIn"));
        Assert.Empty(await RowsAsync(visitor, $"who={_who}&kind=SignedIn"));
    }

    [Fact]
    public async Task Users_and_groups_and_their_changes_link_to_each_other()
    {
        var user = await dashboard.AddUserAsync();
        await LogAsync(AuditKind.UserChanged, $"user {user.UserName}");
        await LogAsync(AuditKind.UserChanged, $"user {user.UserName}2");
        using var visitor = await dashboard.VisitAsync("users.view");

        var history = Link(await visitor.ReadAsync($"/admin/users/{user.Id}"), "/admin/changes?");
        var row = Assert.Single(Rows(await visitor.ReadAsync(history)));

        Assert.Equal($"/admin/users/{user.Id}", Link(row, "/admin/users"));
    }

    [Fact]
    public async Task The_export_contains_the_filtered_changes_and_no_formulas()
    {
        await LogAsync(AuditKind.GroupAdded, "=HYPERLINK(1)", new DateTime(2020, 5, 2, 1, 2, 3, DateTimeKind.Utc));
        var product = await AddAsync("lamp");
        using var visitor = await dashboard.VisitAsync("audit.view", "products.view");

        using var response = await visitor.GetAsync($"/admin/changes/export?who={_who}&kind=GroupAdded");
        var all = await visitor.ReadAsync($"/admin/changes/export?who={_who}");

        Assert.Equal(
            $"time,who,what,subject,details,address\r\n2020-05-02T01:02:03.000000Z,{_who},Role added,'=HYPERLINK(1),,192.0.2.7\r\n",
            await response.Content.ReadAsStringAsync()
        );
        Assert.Contains($"{_who},Product added,#{product.Id} {product.Title},", all, StringComparison.Ordinal);
        Assert.StartsWith("changes-", response.Content.Headers.ContentDisposition!.FileName!.Trim('"'), StringComparison.Ordinal);
    }

    private static async Task<IReadOnlyList<string>> RowsAsync(Visitor visitor, string query) =>
        Rows(await visitor.ReadAsync($"/admin/changes?{query}"));

    private static IReadOnlyList<string> Rows(string page) =>
        [.. TableRows().Matches(page).Select(match => WebUtility.HtmlDecode(match.Value)).Skip(1)];

    private static string Link(string html, string address) =>
        WebUtility.HtmlDecode(Regex.Match(html, $"href=\"({Regex.Escape(address)}[^\"]*)\"").Groups[1].Value);

    private async Task<Product> AddAsync(string title)
    {
        Product product = null!;
        await WithStoreAsync(async store =>
            product = await store.CreateAsync(new($"{_who} {title}", "i"), 0, _who, CancellationToken.None)
        );
        return product;
    }

    private Task WithStoreAsync(Func<ProductStore, Task> use) =>
        dashboard.WithAsync(services => use(services.GetRequiredService<ProductStore>()));

    private Task WithBatchesAsync(Func<ProductBatches, Task> use) =>
        dashboard.WithAsync(services => use(services.GetRequiredService<ProductBatches>()));

    private Task LogAsync(AuditKind kind, string subject, DateTime? at = null) =>
        dashboard.QueryAsync(db =>
        {
            db.AuditLog.Add(
                new AuditEntry
                {
                    At = at ?? DateTime.UtcNow,
                    Kind = kind,
                    Actor = _who,
                    Address = "192.0.2.7",
                    Subject = subject,
                    Details = "",
                }
            );
            return db.SaveChangesAsync();
        });

    [GeneratedRegex("<tr.*?</tr>", RegexOptions.Singleline)]
    private static partial Regex TableRows();

    [GeneratedRegex("<span class=\"badge[^>]*>([^<]*)<")]
    private static partial Regex Badges();
}
