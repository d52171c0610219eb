using Admin.Data;
using CsCheck;
using Microsoft.EntityFrameworkCore;
using Microsoft.Playwright;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.SystemTests.Products.Browser;

/// <summary>
/// Runs generated steps in two tabs of one browser. Each typed number is unique, so its origin is known. <c>FUZZ_SEED</c> gives other steps.
/// </summary>
public sealed class DraftSequenceTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private static readonly Step[] Steps = Gen.Select(
            Gen.Int[0, 1],
            Gen.Int[0, 1],
            Gen.Int[0, 3],
            Gen.Enum<Ending>(),
            (tab, form, input, ending) => new Step(tab, form, input, ending)
        )
        .Draw(30);

    private readonly string _word = BrowserFixture.Word();

    private enum Ending
    {
        Stay,
        Leave,
        Cancel,
        Save,
        LoseAnswer,
    }

    [Fact]
    public async Task A_saved_form_changes_only_what_was_typed_since_the_last_Save_or_Cancel()
    {
        var (desk, stool) = ((await dashboard.AddAsync($"{_word} desk")).Id, (await dashboard.AddAsync($"{_word} stool")).Id);
        string[] addresses = [$"/admin/products/edit?q={_word}", $"/admin/products/{desk}"];
        string[] cells = [$"price-{desk}", $"category-{desk}", $"price-{stool}", $"category-{stool}"];
        string[][] inputs = [cells, ["price", "category"]];
        // For each tab, the numbers that it has worked on, and has neither saved nor cancelled.
        HashSet<string>[] unsaved =
        [
            [],
            [],
        ];
        await RunAsync(
            async (tab, step, number) =>
            {
                var before = await ReadCellsAsync();
                if (await tab.OpenAsync(step.Form, addresses))
                {
                    foreach (var (cell, name) in inputs[tab.Form].Index())
                    {
                        var value = await tab.ReadAsync(name);
                        Assert.Equal(value != before[cell], await tab.Page.Locator($"[name={name}].restored").IsVisibleAsync());
                        Assert.Contains(value, unsaved[0].Concat(unsaved[1]).Append(before[cell]));
                        if (value != before[cell])
                            unsaved[step.Tab].Add(value);
                    }
                }

                var names = inputs[tab.Form];
                var typed = step.Input % names.Length;
                unsaved[step.Tab].Remove(await tab.ReadAsync(names[typed]));
                await tab.Page.FillAsync($"[name={names[typed]}]", number);
                unsaved[step.Tab].Add(number);
                var shown = await Task.WhenAll(names.Select(tab.ReadAsync));

                var isSent = await EndAsync(tab, step.Ending);

                var after = await ReadCellsAsync();
                foreach (var (cell, value) in after.Index().Where(cell => cell.Item != before[cell.Index]))
                    Assert.True(isSent && value == shown[cell] && unsaved[step.Tab].Contains(value), $"{cells[cell]} became \"{value}\".");
                if (step.Ending == Ending.Save)
                {
                    // What she has typed is saved, or it is still in the form.
                    Assert.True(after[typed] == number || (tab.IsOpen && await tab.ReadAsync(names[typed]) == number));
                    unsaved[step.Tab].ExceptWith(shown.Intersect(after));
                }
                else if (step.Ending == Ending.Cancel)
                {
                    unsaved[step.Tab].ExceptWith(shown);
                }
                else if (step.Ending == Ending.Leave)
                {
                    await tab.OpenAsync(tab.Form, addresses);
                    Assert.Equal(number, await tab.ReadAsync(names[typed]));
                    await tab.LeaveAsync();
                }
            }
        );
    }

    [Fact]
    public async Task One_draft_adds_its_products_once()
    {
        string[] addresses = ["/admin/products/add", "/admin/products/photos"];
        HashSet<string> sent = [];
        await RunAsync(
            async (tab, step, number) =>
            {
                await tab.OpenAsync(step.Form, addresses);
                // She names a piece once, and later changes only its price.
                var title = tab.Page.Locator("#id_title, [data-title]");
                if (await title.CountAsync() == 0 || await title.InputValueAsync() == "")
                {
                    await tab.Page.SetInputFilesAsync("main [type=file]", Uploads.Photo("IMG_1.png", step.Input));
                    await tab.Page.Locator(".sortable li, .photo-cards img").WaitForAsync();
                    await title.FillAsync($"{_word} {number}");
                }

                var piece = await title.InputValueAsync();
                await tab.Page.FillAsync("#id_price, [data-price]", number);

                if (await EndAsync(tab, step.Ending))
                    sent.Add(piece);

                Assert.Equal(sent.Contains(piece) ? 1 : 0, await dashboard.CountAsync(piece));
                Assert.Equal(sent.Count, await dashboard.CountAsync(_word));
            }
        );
    }

    [Fact]
    public async Task A_price_that_she_cancels_in_a_second_tab_does_not_return_in_the_first()
    {
        var name = $"price-{(await dashboard.AddAsync(_word)).Id}";
        string[] address = [$"/admin/products/edit?q={_word}"];
        await using var browser = await dashboard.OpenAsync();
        var first = new OwnerTab(browser.Page);
        var second = new OwnerTab(await browser.Page.Context.NewPageAsync());
        await first.OpenAsync(0, address);
        await first.Page.FillAsync($"[name={name}]", "1");
        await second.OpenAsync(0, address);
        Assert.Equal("1", await second.ReadAsync(name));

        await second.CancelAsync();
        // The storage of another tab changes with a delay.
        await first.Page.WaitForFunctionAsync("() => !Object.keys(localStorage).some(key => key.startsWith('draft:'))");
        await first.LeaveAsync();
        await first.OpenAsync(0, address);

        Assert.Equal("", await first.ReadAsync(name));
    }

    [Fact]
    public async Task The_draft_of_a_duplicate_does_not_take_the_later_prices_of_its_original()
    {
        var original = (await dashboard.AddAsync(_word)).Id;
        string[] address = [$"/admin/products/add?from={original}"];
        await using var browser = await dashboard.OpenAsync();
        var tab = new OwnerTab(browser.Page);
        await tab.OpenAsync(0, address);
        await tab.Page.FillAsync("[name=price]", "60");
        await tab.LeaveAsync();
        await dashboard.WithAsync(
            (AdminDbContext db) =>
                db.Database.ExecuteSqlAsync($"UPDATE product SET title = 'Changed', price = 80, former_price = 120 WHERE id = {original}")
        );

        await tab.OpenAsync(0, address);

        Assert.Equal(["60", "", _word], await Task.WhenAll(tab.ReadAsync("price"), tab.ReadAsync("formerPrice"), tab.ReadAsync("title")));
    }

    /// <summary>Returns whether the server has got the form.</summary>
    private static async Task<bool> EndAsync(OwnerTab tab, Ending ending)
    {
        await (
            ending switch
            {
                Ending.Leave => tab.LeaveAsync(),
                Ending.Cancel => tab.CancelAsync(),
                Ending.Save => tab.SaveAsync(),
                Ending.LoseAnswer => tab.LoseAnswerAsync(),
                _ => Task.CompletedTask,
            }
        );
        return ending is Ending.Save or Ending.LoseAnswer;
    }

    private async Task RunAsync(Func<OwnerTab, Step, string, Task> act)
    {
        await using var browser = await dashboard.OpenAsync();
        IPage[] pages = [browser.Page, await browser.Page.Context.NewPageAsync()];
        var tabs = Array.ConvertAll(pages, page => new OwnerTab(page));
        List<string> log = [];
        foreach (var (index, step) in Steps.Index())
        {
            var number = $"{101 + index}";
            var failure = await Record.ExceptionAsync(() => act(tabs[step.Tab], step, number));
            log.Add($"{number}: {step with { Form = tabs[step.Tab].Form }}");
            Assert.True(failure is null, $"{string.Join('\n', log)}\n{failure}");
        }
    }

    private async Task<string[]> ReadCellsAsync()
    {
        var products = await dashboard.WithAsync(
            (AdminDbContext db) => db.Products.Where(product => product.Title.Contains(_word)).OrderBy(product => product.Id).ToListAsync()
        );
        return [.. products.SelectMany(product => new[] { $"{product.Price:0}", product.Content.Details.Category ?? "" })];
    }

    /// <param name="Form">The form to open if the tab shows none.</param>
    private sealed record Step(int Tab, int Form, int Input, Ending Ending);
}
