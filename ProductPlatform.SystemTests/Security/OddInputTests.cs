using Microsoft.AspNetCore.Mvc.RazorPages;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using static ProductPlatform.SystemTests.Security.DashboardRoutes;

namespace ProductPlatform.SystemTests.Security;

/// <summary>
/// Tests all pages and forms of the dashboard with unusual input. It must be rejected or ignored, without an error. New pages are included
/// automatically.
/// </summary>
public sealed class OddInputTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private static readonly string[] QueryNames =
    [
        "q",
        "page",
        "sort",
        "likes",
        "updated",
        "state",
        "kind",
        "group",
        "days",
        "product",
        "format",
        "list",
        "next",
        "queue",
        "handler",
        "at",
        "id",
        "who",
        "from",
        "to",
        "subject",
        "before",
        "after",
        "ended",
        "recovery",
        "key",
    ];

    private static readonly string[] FormNames =
    [
        "username",
        "issuer",
        "subject",
        "connect",
        "password",
        "next",
        "theme",
        "back",
        "title",
        "image",
        "likes",
        "version",
        "then",
        "list",
        "name",
        "email",
        "again",
        "current",
        "code",
        "confirmation",
        "scope",
        "days",
        "permission",
        "group",
        "stamp",
        "session",
        "active",
        "staff",
        "superuser",
        "id",
        "everything",
        "filter",
        "sure",
        "to",
        "text",
        "apply",
        "queue",
        "q",
        "find",
        "replace",
        "prefix",
        "suffix",
        "step",
        "seen",
        "previewed",
        "skip",
        "kept",
        "__kept",
        "tagline",
        "priceNote",
        "address",
        "accent",
        "currency",
        "logo",
        "links[0].address",
        "zone",
        "key",
    ];

    public static TheoryData<string> Pages => [.. Templates];

    /// <summary>The pages whose form doesn't end the session.</summary>
    public static TheoryData<string> Forms => [.. Templates.Except(["/admin/logout"])];

    [Theory]
    [MemberData(nameof(Pages))]
    public async Task No_query_makes_a_page_fail(string page)
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        var path = await PathAsync(page);
        foreach (var value in OddInput.Texts.Select(Uri.EscapeDataString).Concat(OddInput.Encoded).Where(value => value.Length < 500))
        {
            await OddInput.AssertNoFaultAsync(
                await visitor.GetAsync($"{path}?{string.Join('&', QueryNames.Select(name => $"{name}={value}"))}"),
                $"GET {path}?…={value}"
            );
        }

        foreach (var name in QueryNames)
            await OddInput.AssertNoFaultAsync(await visitor.GetAsync($"{path}?{name}={new string('9', 3000)}"), $"GET {path}?{name}=9…");
    }

    [Theory]
    [MemberData(nameof(Forms))]
    public async Task No_form_makes_a_page_fail(string page)
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        var token = await visitor.TokenAsync();
        foreach (var handler in Handlers(page))
        {
            // Set all fields at once, then one unusual field with ordinary ones. Most fields belong to other pages.
            foreach (var value in OddInput.Texts)
                await PostAsync(FormNames, value);
            var form =
                await OddInput.AssertNoFaultAsync(await visitor.GetAsync(await PathAsync(page)), $"GET {page}") + await PostAsync([], "");
            foreach (var name in FormNames.Where(name => form.Contains($"name=\"{name}\"", StringComparison.Ordinal)))
                await PostAsync([name], new string('x', 256));

            async Task<string> PostAsync(string[] odd, string value)
            {
                var path = await PathAsync(page) + handler;
                var fields = FormNames
                    .Select(name => (name, odd.Contains(name) ? value : Ordinary(name)))
                    .Append(("__RequestVerificationToken", token));
                return await OddInput.AssertNoFaultAsync(
                    await visitor.PostWithoutTokenAsync(path, [.. fields]),
                    $"POST {path} {string.Join(',', odd)}={value}"
                );
            }
        }
    }

    private static string Ordinary(string name) =>
        name switch
        {
            "email" => $"{Guid.NewGuid():N}@example.org",
            "username" or "name" => $"n{Guid.NewGuid():N}",
            "title" or "image" => "t",
            "days" => "30",
            "scope" => "products:read",
            "text" => "title,image\nt,i",
            "queue" => "main",
            "list" => "products",
            "filter" => "?q=t",
            _ => "",
        };

    /// <summary>Returns the URL of the page with the ID of an item that only this test uses.</summary>
    private async Task<string> PathAsync(string template)
    {
        if (!template.Contains("{id", StringComparison.Ordinal))
            return template;

        var id = template switch
        {
            _ when template.Contains("/users/", StringComparison.Ordinal) => (await dashboard.AddUserAsync()).Id,
            _ when template.Contains("/groups/", StringComparison.Ordinal) => await AddGroupAsync(),
            _ => await AddProductAsync(),
        };
        return template.Replace("{id:int}", id.ToString(System.Globalization.CultureInfo.InvariantCulture), StringComparison.Ordinal);
    }

    private Task<int> AddGroupAsync() =>
        dashboard.QueryAsync(async db =>
        {
            var group = new Admin.Data.Users.Group { Name = DashboardFixture.NewName("group") };
            db.Groups.Add(group);
            await db.SaveChangesAsync();
            return group.Id;
        });

    private async Task<int> AddProductAsync()
    {
        await using var scope = dashboard.App.Services.CreateAsyncScope();
        return (
            await scope
                .ServiceProvider.GetRequiredService<Admin.Data.Products.ProductStore>()
                .CreateAsync(new("t", "i"), 0, "test", CancellationToken.None)
        ).Id;
    }

    [Fact]
    public void All_pages_are_covered_by_these_tests()
    {
        var pages = dashboard
            .App.Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .Where(endpoint => endpoint.Metadata.GetMetadata<PageActionDescriptor>() is not null)
            .Select(endpoint =>
                "/"
                + endpoint
                    .RoutePattern.RawText!.Trim('/')
                    .Replace("/Index", "", StringComparison.Ordinal)
                    .Replace("/{topic?}", "", StringComparison.Ordinal)
                    .Replace("{status:int}", "404", StringComparison.Ordinal)
                    .ToLowerInvariant()
            );
        Assert.Contains("/admin/login", pages);
        Assert.Empty(pages.Except(Templates).Distinct());
    }
}
