namespace ProductPlatform.SystemTests.Sequences;

/// <summary>Does the actions on attributes in the dashboard and in the model. They have few names and values, so these often meet.</summary>
/// <param name="word">Keeps the names apart from those of other sequences, because a rename concerns the whole shop.</param>
internal sealed class AttributeActions(OwnerBrowser browser, ShopModel model, string word)
{
    private static readonly string[] Values = ["Teak", "Oak", "1,5 m"];

    private readonly string[] _names = [$"Material{word}", $"Wood{word}", $"Size{word}"];

    /// <summary>Types into the input of a name, or adds the name if the form doesn't offer it.</summary>
    internal async Task TypeAsync(OwnerAction action)
    {
        var (id, piece) = action.Choose(model.Products);
        var name = action.ChooseValue(_names);
        var values = ChooseValues(action);
        var text = string.Join(';', values);
        var form = await browser.OpenAsync($"/admin/products/{id}", ":has([name=title])");
        if (form.Fields.Any(field => field.Name == Piece.AttributePrefix + name))
            form = form.With((Piece.AttributePrefix + name, text));
        else if (values.Length > 0)
            form = form.With(("new-attribute-1-name", name), ("new-attribute-1", text));
        await browser.ConfirmAsync(form);
        model.Change([id], _ => piece.WithValues(name, values));
    }

    internal async Task ChangeSelectedAsync(OwnerAction action)
    {
        var ids = action.ChooseSome(model.Products.Keys);
        var name = action.ChooseValue(_names);
        var values = ChooseValues(action);
        var how = values.Length == 0 ? "remove" : ((string[])["set", "set", "add", "remove"])[action.What / 32 % 4];
        var form = (await browser.ContinueAsync(await browser.SelectAsync("/admin/products/change", ids), ":has([name=attributeName])"))!;
        form = form.With(
            ("attributeName", name),
            ("attributeAction", how),
            ("attributeValues", string.Join(';', values)),
            ("step", "preview")
        );
        // A preview without changes has nothing to confirm.
        if (await browser.ContinueAsync(form, ":has([name=seen])") is { } preview)
            await browser.ConfirmAsync(preview.With(("step", "apply")));
        model.Change(ids, piece => piece.WithValues(name, Change(piece.GetValues(name))));

        IEnumerable<string> Change(string[] own) =>
            how switch
            {
                "set" => values,
                "add" => own.Concat(values),
                _ => values.Length == 0 ? [] : own.Except(values),
            };
    }

    /// <summary>Renames, merges or removes a name or a value.</summary>
    internal async Task RenameAsync(OwnerAction action)
    {
        var used = (
            from piece in model.Products.Values
            from known in piece.Attributes
            from text in piece.GetValues(known)
            select (known, text)
        ).ToList();
        if (used.Count == 0)
        {
            await ChangeSelectedAsync(action);
            return;
        }

        var (name, value) = action.Choose(used);
        var isValue = action.What / 8 % 2 == 0;
        var removes = action.What / 16 % 4 == 0;
        var to = action.ChooseValue([.. (isValue ? Values : _names).Except([name, value])]);
        var address = $"/admin/products/attribute?name={name}" + (isValue ? $"&value={Uri.EscapeDataString(value)}" : "");
        var form = await browser.OpenAsync(address, ":has([name=to])");
        await browser.ConfirmAsync(form.With(removes ? ("remove", "true") : ("to", to)));
        model.Change(model.Products.Keys, piece =>
        {
            var own = piece.GetValues(name);
            return (isValue, removes) switch
            {
                (true, true) => piece.WithValues(name, own.Except([value])),
                (true, false) => piece.WithValues(name, own.Select(text => text == value ? to : text)),
                (false, true) => piece.WithValues(name, []),
                (false, false) => piece.WithValues(name, []).WithValues(to, piece.GetValues(to).Concat(own)),
            };
        });
    }

    private static string[] ChooseValues(OwnerAction action) => [.. Values.Where((_, index) => (action.What / 4 >> index & 1) == 1)];
}
