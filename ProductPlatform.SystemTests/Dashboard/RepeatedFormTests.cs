using System.Net;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Dashboard;

/// <summary>Sends forms twice, and interrupts them. Each test has an empty shop.</summary>
[Trait("Category", "BothServers")]
public sealed class RepeatedFormTests : IAsyncLifetime
{
    internal const string Notice = "This form was sent again. Nothing was done twice.";

    private readonly DashboardFixture _dashboard = new();
    private readonly CookieContainer _cookies = new();
    private Visitor _owner = null!;

    public async Task InitializeAsync()
    {
        await _dashboard.InitializeAsync();
        var user = await _dashboard.AddUserAsync(added => added.IsSuperuser = true);
        _owner = _dashboard.App.NewVisitor(user, _cookies);
        await _owner.SignInAsync(user.UserName!, TestPassword.Text);
        await _owner.PostStatusAsync("/admin/shop/region", ("language", "en"), ("country", "GB"), ("currency", "GBP"));
    }

    public async Task DisposeAsync()
    {
        _owner.Dispose();
        await _dashboard.DisposeAsync();
    }

    [Fact]
    public async Task A_repetition_adds_nothing_whichever_save_button_it_has_and_a_new_form_adds_a_product()
    {
        var form = await FillProductAsync("Vase");

        await form.FollowAsync(_owner);
        var repeated = await form.With(("then", "add")).FollowAsync(_owner);
        await (await FillProductAsync("Vase")).FollowAsync(_owner);

        Assert.Equal(["The product Vase was added.", Notice], PageForm.ReadTexts(repeated, ".flash p"));
        Assert.Equal(["Vase", "Vase"], await ListTitlesAsync());
    }

    [Fact]
    public async Task A_saved_form_with_other_values_keeps_them_and_adds_them_only_as_new()
    {
        var form = await FillProductAsync("Vase");
        await form.FollowAsync(_owner);

        var page = await form.With(("title", "Jug")).FollowAsync(_owner);
        var shown = PageForm.Find(page, form.Action, "")!;
        await shown.FollowAsync(_owner);

        Assert.Equal(["Already added: Vase"], PageForm.ReadTexts(page, ".draft p"));
        Assert.Equal(["Vase"], await ListTitlesAsync());
        var button = PageForm.Parse(page).QuerySelector(".draft button")!;
        var asNew = shown.With((button.GetAttribute("name")!, button.GetAttribute("value")!));
        await asNew.FollowAsync(_owner);
        await asNew.With(("price", "20")).FollowAsync(_owner);
        Assert.Equal(["Vase", "Jug"], await ListTitlesAsync());
    }

    [Fact]
    public async Task Simultaneous_versions_of_one_draft_add_one_product()
    {
        var form = await FillProductAsync("Vase");

        var answers = await Task.WhenAll(Enumerable.Range(1, 4).Select(price => form.With(("price", $"{price}")).SendAsync(_owner)));

        Assert.Equal([200, 200, 200, 302], answers.Select(answer => answer.Status).Order());
        Assert.Equal(["Vase"], await ListTitlesAsync());
    }

    [Fact]
    public async Task A_previewed_text_page_is_added_once()
    {
        var form = (await PageForm.OpenAsync(_owner, "/admin/pages/edit")).With(("title", "About"), ("text", "We make pots."));
        var preview = await form.With(("then", "preview")).FollowAsync(_owner);
        await PageForm.Find(preview, form.Action, "")!.FollowAsync(_owner);

        var page = await form.With(("title", "About us")).FollowAsync(_owner);

        Assert.Equal(["Already added: About"], PageForm.ReadTexts(page, ".draft p"));
        Assert.Equal(1, await _dashboard.QueryAsync(db => db.Pages.CountAsync(stored => stored.Slug != null)));
    }

    [Fact]
    public async Task The_repetition_of_a_partly_saved_form_does_not_save_an_undone_price_again()
    {
        await PreviewRiseAsync();
        var ids = await _dashboard.QueryAsync(db => db.Products.Select(product => product.Id).OrderBy(id => id).ToListAsync());
        var form = (await PageForm.OpenAsync(_owner, "/admin/products/edit")).With(($"price-{ids[0]}", "1"), ($"price-{ids[1]}", "much"));
        await PageForm.FindUndo(await form.FollowAsync(_owner)).FollowAsync(_owner);

        var page = await form.FollowAsync(_owner);

        Assert.Contains(Notice, PageForm.ReadTexts(page, ".flash p"));
        Assert.Equal([20m, 50m], await ListPricesAsync());
    }

    [Fact]
    public async Task The_same_form_of_another_user_is_another_action()
    {
        var form = await FillProductAsync("Vase");
        using var colleague = await _dashboard.VisitAsSuperuserAsync();

        await form.FollowAsync(_owner);
        await form.With(("__RequestVerificationToken", await colleague.TokenAsync())).FollowAsync(colleague);

        Assert.Equal(["Vase", "Vase"], await ListTitlesAsync());
    }

    [Fact]
    public async Task A_refused_form_works_when_its_obstacle_is_gone()
    {
        await (await FillProductAsync("Vase")).With(("sku", "A1")).FollowAsync(_owner);
        var form = (await FillProductAsync("Jug")).With(("sku", "A1"));

        Assert.NotEmpty(PageForm.ReadTexts(await form.FollowAsync(_owner), ".flash.error"));
        await _dashboard.QueryAsync(db => db.Products.ExecuteDeleteAsync());
        await form.FollowAsync(_owner);

        Assert.Equal(["Jug"], await ListTitlesAsync());
    }

    [Fact]
    public async Task A_repetition_on_another_replica_waits_for_the_first_request_and_shows_its_result_with_Undo()
    {
        var form = await PreviewRiseAsync();
        await using var replica = _dashboard.Start();
        using var elsewhere = replica.NewVisitor(cookies: _cookies);
        Task<FormAnswer> first;
        Task<FormAnswer> second;

        await using (var held = await HeldLock.TakeCounterAsync(_dashboard.Database))
        {
            first = form.SendAsync(_owner);
            Assert.NotNull(await held.WaitAtCounterAsync(first));
            second = form.SendAsync(elsewhere);
            Assert.NotNull(await held.WaitAtAsync("confirmed_actions", second));
        }

        Assert.Equal((await first).Location, (await second).Location);
        Assert.Equal([22m, 55m], await ListPricesAsync());
        var page = await form.FollowAsync(_owner);
        Assert.Equal(["2 products were changed. Show the changes", Notice], PageForm.ReadTexts(page, ".flash p"));
        await PageForm.FindUndo(page).FollowAsync(_owner);
        Assert.Equal([20m, 50m], await ListPricesAsync());
    }

    [Fact]
    public async Task A_confirmed_change_is_saved_after_its_client_has_left()
    {
        var form = await PreviewRiseAsync();

        await using (var held = await HeldLock.TakeCounterAsync(_dashboard.Database))
        {
            var request = form.SendAsync(_owner);
            Assert.NotNull(await held.WaitAtCounterAsync(request));
            _owner.Http.CancelPendingRequests();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => request);
        }

        await Eventually.GetAsync(ListPricesAsync, prices => prices is [22, 55]);
    }

    [Fact]
    public async Task A_form_that_loses_its_connection_to_the_database_is_saved_once_with_one_message()
    {
        var form = await PreviewRiseAsync();
        Task<string> request;

        await using (var held = await HeldLock.TakeCounterAsync(_dashboard.Database))
        {
            request = form.FollowAsync(_owner);
            await held.KillAsync((await held.WaitAtCounterAsync(request))!.Value);
        }

        Assert.Equal(["2 products were changed. Show the changes"], PageForm.ReadTexts(await request, ".flash p"));
        Assert.Equal([22m, 55m], await ListPricesAsync());
    }

    [Fact]
    public async Task A_mail_is_sent_once_and_not_again_if_its_result_was_lost()
    {
        await using var mail = new MailServer();
        await using var app = _dashboard.Start(mail.Settings);
        using var owner = app.NewVisitor(cookies: _cookies);
        var form = (await PageForm.OpenAsync(owner, "/admin/tokens/add")).With(("test", "true")) with
        {
            Action = "/admin/weekly-mail?handler=Send",
        };

        await Task.WhenAll(form.SendAsync(owner), form.SendAsync(owner));
        await _dashboard.QueryAsync(db =>
            db.Database.ExecuteSqlAsync($"UPDATE confirmed_actions SET result = NULL, started_at = started_at - INTERVAL 1 HOUR")
        );
        var page = await form.FollowAsync(owner);

        Assert.Single(mail.SentTo(_owner.User!.Email!));
        Assert.Contains(
            "This form was sent before, but its result isn’t known yet. Check before you try again.",
            PageForm.ReadTexts(page, ".flash p")
        );
    }

    [Fact]
    public async Task Each_form_has_one_ID_of_its_own()
    {
        await PreviewRiseAsync();
        string[] paths =
        [
            "",
            "/products",
            "/products/add",
            "/products/photos",
            "/products/import",
            "/shop",
            "/pages/edit",
            "/account",
            "/users/add",
        ];
        List<string?> ids = [];

        foreach (var path in paths)
        {
            var page = PageForm.Parse(await _owner.ReadAsync("/admin" + path));
            ids.AddRange(
                page.QuerySelectorAll("form[method=post]")
                    .Select(form => Assert.Single(form.QuerySelectorAll("[name=action-id]")).GetAttribute("value"))
            );
        }

        Assert.InRange(ids.Count, paths.Length, int.MaxValue);
        Assert.Distinct(ids);
    }

    private async Task<PageForm> FillProductAsync(string title) =>
        (await PageForm.OpenAsync(_owner, "/admin/products/add")).With(("title", title), ("image", "/pictures/mug.svg"));

    /// <summary>Adds products for 20 and 50, and returns the confirmation of a rise by 10 %.</summary>
    private async Task<PageForm> PreviewRiseAsync()
    {
        foreach (var price in (string[])["20", "50"])
            await (await FillProductAsync("Vase")).With(("price", price)).FollowAsync(_owner);
        return await PriceRise.PreviewAsync(_owner);
    }

    private Task<List<string>> ListTitlesAsync() =>
        _dashboard.QueryAsync(db => db.Products.OrderBy(product => product.Id).Select(product => product.Title).ToListAsync());

    private Task<List<decimal>> ListPricesAsync() =>
        _dashboard.QueryAsync(db => db.Products.OrderBy(product => product.Id).Select(product => product.Price!.Value).ToListAsync());
}
