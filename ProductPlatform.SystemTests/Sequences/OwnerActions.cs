using System.Globalization;
using CsCheck;

namespace ProductPlatform.SystemTests.Sequences;

/// <summary>A generated action. Its numbers choose among the products, values and changes that exist when it runs.</summary>
internal sealed record OwnerAction(string Name, int Which, int What, Delivery Delivery)
{
    internal T Choose<T>(IEnumerable<T> options) => options.ElementAt(Which % options.Count());

    internal T ChooseValue<T>(params T[] options) => options[What % options.Length];

    /// <summary>Returns at least one of the options.</summary>
    internal List<int> ChooseSome(IEnumerable<int> options) =>
        [.. options.Where((option, index) => (Which >> (index % 16) & 1) == 1 || option == Choose(options))];
}

/// <summary>Does each action in the dashboard and in the model. A new action needs a method and a line in <see cref="All"/>.</summary>
internal sealed class OwnerActions(OwnerBrowser browser, ShopModel model, SequenceFixture platform)
{
    private static readonly (string Name, int Weight, Func<OwnerActions, OwnerAction, Task> Run)[] All =
    [
        ("edit", 3, (owner, action) => owner.EditAsync(action)),
        ("change prices", 3, (owner, action) => owner.ChangePricesAsync(action)),
        ("sell or reserve", 5, (owner, action) => owner.SellAsync(action)),
        ("write a note", 4, (owner, action) => owner.Deals.WriteAsync(action)),
        ("hide", 1, (owner, action) => owner.HideAsync(action)),
        ("rename", 2, (owner, action) => owner.RenameAsync(action)),
        ("merge", 1, (owner, action) => owner.MergeAsync(action)),
        ("move a category", 2, (owner, action) => owner.MoveCategoryAsync(action)),
        ("undo a rename", 2, (owner, action) => owner.UndoRenameAsync(action)),
        ("type an attribute", 2, (owner, action) => owner.Attributes.TypeAsync(action)),
        ("change an attribute of several", 2, (owner, action) => owner.Attributes.ChangeSelectedAsync(action)),
        ("rename an attribute", 2, (owner, action) => owner.Attributes.RenameAsync(action)),
        ("import", 1, (owner, action) => owner.ImportAsync(action)),
        ("delete", 1, (owner, action) => owner.DeleteAsync(action)),
        ("restore", 2, (owner, action) => owner.RestoreAsync(action)),
        ("undo", 7, (owner, action) => owner.UndoAsync(action)),
        ("revert", 2, (owner, action) => owner.RevertAsync(action)),
        ("send an earlier form", 1, (owner, action) => owner.SendEarlierFormAsync(action)),
    ];

    private readonly string _word = DashboardFixture.NewName("shop");
    private int _names;

    internal static Gen<OwnerAction> Generator { get; } =
        Gen.Select(
            Gen.OneOf(All.SelectMany(action => Enumerable.Repeat(action.Name, action.Weight)).ToArray()),
            Gen.Int[0, ushort.MaxValue],
            Gen.Int[0, ushort.MaxValue],
            Gen.OneOf([Delivery.Once, Delivery.Once, Delivery.Once, .. Enum.GetValues<Delivery>()]),
            (name, which, what, delivery) => new OwnerAction(name, which, what, delivery)
        );

    internal DealActions Deals => new(browser, model);

    private AttributeActions Attributes => new(browser, model, _word);

    /// <summary>Runs the action. A shop without products gets an import instead.</summary>
    internal async Task RunAsync(OwnerAction action)
    {
        browser.Delivery = action.Delivery;
        await (model.Products.Count == 0 ? ImportAsync(action) : All.Single(known => known.Name == action.Name).Run(this, action));
        if (model.EndStep() is { } change)
            change.At = await platform.ReadLastChangeAsync();
    }

    private static string Format(decimal price) => price.ToString("0.00", CultureInfo.InvariantCulture);

    private string NewName(string kind) => $"{kind} {_word}x{++_names:D3}";

    private string ChooseCategory(int number) => model.Categories.InUse.ElementAtOrDefault(number % 3) ?? NewName("Category");

    private async Task EditAsync(OwnerAction action)
    {
        var (id, piece) = action.Choose(model.Products);
        (string Name, string Value)[] values =
        [
            ("title", NewName("Piece")),
            ("price", Format(1 + action.What % 50)),
            ("category", ChooseCategory(action.What / 64)),
            ("sku", action.What / 256 % 3 == 0 ? "" : $"{_word}-sku"),
        ];
        var fields = values.Where((_, index) => (action.What >> index & 1) == 1).ToArray();
        await browser.ConfirmAsync((await browser.OpenAsync($"/admin/products/{id}", ":has([name=title])")).With(fields));
        piece = fields.Aggregate(piece, (edited, field) => edited.With(field.Name, field.Value));
        if (!model.IsSkuTaken(piece["sku"], id))
            model.Change([id], _ => piece);
    }

    private async Task ChangePricesAsync(OwnerAction action)
    {
        var ids = action.ChooseSome(model.Products.Keys);
        var percent = action.ChooseValue(-20, -10, 10, 25);
        var form = (await browser.ContinueAsync(await browser.SelectAsync("/admin/products/change", ids), ":has([name=priceBy])"))!;
        form = form.With(("priceDirection", percent < 0 ? "lower" : "raise"), ("priceBy", $"{Math.Abs(percent)}"), ("step", "preview"));
        await browser.ConfirmAsync((await browser.ContinueAsync(form, ":has([name=seen])"))!.With(("step", "apply")));
        model.Set(ids, "price", price => Format(Piece.Parse(price) * (100 + percent) / 100));
    }

    private async Task SellAsync(OwnerAction action)
    {
        var ids = action.ChooseSome(model.Products.Keys);
        var (state, query) = action.ChooseValue(("sold-out", "soldOut=true"), ("reserved", "reserved=true"), ("available", ""));
        await browser.ConfirmAsync(await browser.SelectAsync($"/admin/products/sold-out?{query}", ids));
        model.Set(ids, "availability", _ => state);
    }

    private async Task HideAsync(OwnerAction action)
    {
        var ids = action.ChooseSome(model.Products.Keys);
        var visible = action.ChooseValue("false", "true");
        await browser.ConfirmAsync((await browser.SelectAsync("/admin/products/visibility", ids)).With(("visible", visible)));
        model.Set(ids, "visible", _ => visible);
    }

    /// <summary>Gives a category a new name, or sometimes one that was used before.</summary>
    private Task RenameAsync(OwnerAction action)
    {
        var former = action.What % 3 == 0 ? model.Categories.Former : [];
        return RenameAsync(action.Choose(model.Categories.InUse), former is [] ? NewName("Category") : action.Choose(former));
    }

    private Task MergeAsync(OwnerAction action)
    {
        var from = action.Choose(model.Categories.InUse);
        return model.Categories.InUse.FindAll(name => name != from) is [_, ..] others
            ? RenameAsync(from, action.ChooseValue([.. others]))
            : ImportAsync(action);
    }

    private async Task RenameAsync(string from, string to)
    {
        var form = await browser.OpenAsync($"/admin/products/category?category={Uri.EscapeDataString(from)}", ":has([name=name])");
        await browser.ConfirmAsync(form.With(("name", to)));
        model.Rename(from, to);
    }

    private async Task MoveCategoryAsync(OwnerAction action)
    {
        var name = action.Choose(model.Categories.InUse);
        var to = action.What % model.Categories.InUse.Count;
        var form = await browser.OpenAsync("/admin/front/categories", ":has([data-featured])");
        await browser.ConfirmAsync(form with { Action = $"/admin/front/categories?handler=Move&id={Uri.EscapeDataString(name)}&to={to}" });
        model.Menu.Move(name, to, model.Categories.InUse);
    }

    /// <summary>Adds products, and gives an existing one another price.</summary>
    private async Task ImportAsync(OwnerAction action)
    {
        string[] categories = [ChooseCategory(action.What), ChooseCategory(action.What + 1)];
        List<(int? Id, Piece Piece)> rows = [];
        for (var index = 0; index < (model.Products.Count == 0 ? 4 : 1); index++)
        {
            var piece = Piece.Empty.With("title", NewName("Piece")).With("category", categories[index % 2]);
            rows.Add((null, piece.With("price", Format(40 + index))));
        }

        if (model.Products.Count > 0 && action.Choose(model.Products) is var (id, stored))
            rows.Add((id, stored.With("price", Format(100 + model.Step))));

        var lines = rows.Select(row => $"{row.Id},{row.Piece["title"]},/pictures/mug.svg,{row.Piece["price"]},{row.Piece["category"]}");
        var upload = await browser.OpenAsync(ImportSteps.Import, ":has([name=file])");
        var file = string.Join('\n', lines.Prepend("id,title,image,price,category"));
        await browser.ConfirmAsync((await browser.ContinueAsync(upload.With(("text", file)), "#import"))!.With(("skip", "false")));
        foreach (var (known, piece) in rows)
            model.Save(known ?? await platform.FindIdAsync(piece["title"]), piece);
    }

    private async Task DeleteAsync(OwnerAction action)
    {
        var ids = action.ChooseSome(model.Products.Keys).TakeLast(2).ToList();
        var question = await browser.SelectAsync("/admin/products/delete", ids);
        await browser.ConfirmAsync((await browser.ContinueAsync(question, ":has([name=sure])"))!);
        ids.ForEach(model.Delete);
    }

    private async Task RestoreAsync(OwnerAction action)
    {
        if (model.Deleted.Count == 0)
        {
            await DeleteAsync(action);
            return;
        }

        var id = action.Choose(model.Deleted);
        var form = await browser.OpenAsync($"/admin/products/{id}/history", "[action*='/restore']");
        var question = PageForm.Find((await browser.ConfirmAsync(form)).Page, form.Action, "[action*='/restore']");
        if (question is not null)
            await browser.ConfirmAsync(question);

        var deleted = model.GetVersions(id)[^1].Piece;
        model.Restore(id, (await platform.ReadCategoriesAsync()).GetValueOrDefault(id));
        Assert.Equal(deleted.FindDifferences(model.Products[id]).Count > 0, question is not null);
    }

    private Task UndoRenameAsync(OwnerAction action) =>
        model.Changes.FindAll(change => change.Rename is not null) is [_, ..] renames
            ? UndoAsync(action.Choose(renames.TakeLast(action.ChooseValue(1, 1, 3))))
            : MergeAsync(action);

    private Task UndoAsync(OwnerAction action) => UndoAsync(action.Choose(model.Changes.TakeLast(action.ChooseValue(2, 4, 100))));

    /// <summary>Undoes a change on its page in Changes, which has a button only if something can be undone.</summary>
    private async Task UndoAsync(ModelChange change)
    {
        var address = $"/admin/changes/batch?at={change.At.Ticks}&who={browser.Visitor.User!.UserName}";
        var form = await browser.FindAsync(address, "[action*='/undo']");
        var answer = form is null ? null : await browser.ConfirmAsync(form);

        var categories = await platform.ReadCategoriesAsync();
        var (kept, hasChanged) = model.Undo(change, categories.GetValueOrDefault);
        Assert.True(hasChanged == form is not null, $"The change of step {change.Step} {(hasChanged ? "lacks" : "has")} an Undo button.");
        if (answer is not null)
            Assert.Equal(kept.Order(), await ReadLinkedProductsAsync(answer.Location!));
    }

    /// <summary>Returns the products that the message on a page links, directly or through a list.</summary>
    private async Task<IEnumerable<int>> ReadLinkedProductsAsync(string address)
    {
        var links = await ReadLinksAsync(address, ".flash p a");
        if (links.Find(link => link.StartsWith("/admin/changes/", StringComparison.Ordinal)) is { } list)
            links = await ReadLinksAsync(list, "tbody a.main");
        return links.Distinct().Select(link => int.Parse(link.Split('/')[3], CultureInfo.InvariantCulture)).Order();
    }

    private async Task<List<string>> ReadLinksAsync(string address, string selector) =>
        [.. PageForm.Parse(await browser.Visitor.ReadAsync(address)).QuerySelectorAll(selector).Select(link => link.GetAttribute("href")!)];

    private async Task RevertAsync(OwnerAction action)
    {
        var id = action.Choose(model.Products.Keys);
        var version = 1 + action.What % model.GetVersions(id).Count;
        // An entry with the current values, and that of a deletion, has no button.
        if (await browser.FindAsync($"/admin/products/{id}/history", $":has([name=to][value='{version}'])") is not { } form)
            return;

        var next = (await browser.ConfirmAsync(form)).Location!;
        if (await browser.FindAsync(next, ":has([name=field])") is { } question)
            await browser.ConfirmAsync(question);
        model.Revert(id, version, (await platform.ReadCategoriesAsync())[id]);
    }

    /// <summary>Sends an accepted form again after other actions, as the browser's Back button can. This changes nothing.</summary>
    private async Task SendEarlierFormAsync(OwnerAction action)
    {
        var (form, location) = action.Choose(browser.Accepted);
        Assert.Equal(location, (await form.SendAsync(browser.Visitor)).Location);
    }
}
