using CsCheck;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.SystemTests.Shop;

/// <summary>
/// Opens, fills and sends the forms of the settings in several tabs. The test knows only what the owner has seen and typed, and reads no
/// hidden field. <c>FUZZ_SEED</c> gives other sequences.
/// </summary>
public sealed class SettingSequenceTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const int Steps = 900;
    private const int Tabs = 3;

    private static readonly string[] Box = ["yes", "no"];
    private static readonly string[] Links = ["https://oak.example/buy", "https://ash.example/?p={sku}", "tel:+442079460000"];

    private static readonly Input Currency = new("currency", "Currency", shop => shop.Currency, ["EUR", "GBP", "CHF"]);
    private static readonly Input Link = new("defaultLink", "Default link", shop => shop.DefaultLink, Links);

    /// <summary>The first input of each form refuses a very long text.</summary>
    private static readonly (string Address, Input[] Inputs)[] Forms =
    [
        (
            "/admin/shop",
            [
                new("name", "Name", shop => shop.Name, ["Oak & <Ash>", "Töpferei \"Süd\"", "{0} 🫖"]),
                new("tagline", "Tagline", shop => shop.Tagline, ["", "Clocks, lamps", "陶器"]),
                new("accent", "Accent colour", shop => shop.Accent ?? AccentColor.Default, ["#00695c", "#9a3412", AccentColor.Default]),
                new("tileShape", "Shape of pictures", shop => shop.GetShape() ?? "square", ["square", "portrait", "whole"]),
                new("showsName", "Show the name", shop => shop.HidesName ? "no" : "yes", Box),
                new("singlePieces", "single piece", shop => shop.SinglePieces ? "yes" : "no", Box),
                new("alwaysLight", "Always light", shop => shop.AlwaysLight ? "yes" : "no", Box),
                new("serifHeadings", "Serif headings", shop => shop.SerifHeadings ? "yes" : "no", Box),
                new("timeZone", "Time zone", shop => shop.TimeZone, ["", "America/Toronto", "Asia/Kathmandu"]),
                new("countsVisits", "Count views", shop => shop.CountsVisits ? "yes" : "no", Box),
                Currency,
                Link,
            ]
        ),
        (
            "/admin/front",
            [
                new("announcement", "Announcement", shop => shop.Announcement, ["", "Market on Sunday", "Fermé"]),
                new("openingText", "A few sentences", shop => shop.OpeningText, ["", "Clay.\nFire.", "Clay.\n\nFire."]),
            ]
        ),
        ("/admin/shop/region", [Currency]),
        ("/admin/shop/contact", [Link with { Name = "address", Label = "Email address" }]),
    ];

    private int _conflicts;
    private int _savesOfOlderTabs;

    [Fact]
    public async Task A_form_saves_what_was_typed_and_only_a_change_of_the_same_field_stops_it()
    {
        using var owner = await dashboard.VisitAsSuperuserAsync();
        await owner.PostStatusAsync("/admin/shop", ("country", "GB"), ("defaultLink", Links[0]));
        var tabs = new OwnerTab?[Tabs];
        List<string> log = [];
        var steps = Gen.Select(Gen.Int[0, Tabs - 1], Gen.Int[0, 19], Gen.Int[0, 999], Gen.Int[0, 999]).Draw(Steps);

        var failure = await Record.ExceptionAsync(async () =>
        {
            foreach (var (index, action, first, second) in steps)
            {
                if (tabs[index] is not { } tab || action == 0)
                {
                    var (address, inputs) = Forms[second % 3 == 0 ? 0 : first % Forms.Length];
                    log.Add($"Tab {index} opens {address}.");
                    tabs[index] = new OwnerTab(await OpenForm.OpenAsync(owner, address, inputs[0].Name), inputs);
                }
                else if (action < 14)
                {
                    var input = tab.Inputs[first % tab.Inputs.Length];
                    tab.Type(input, input.Values[second % input.Values.Length]);
                    log.Add($"Tab {index} types {input.Name}: {input.ReadShown(tab.Form)}");
                }
                else
                {
                    var hasMistake = action == 14;
                    log.Add($"Tab {index} sends its form{(hasMistake ? " with a mistake" : "")}.");
                    tabs[index] = await SendAsync(tab, hasMistake) ? null : tab;
                }
            }
        });

        Assert.True(failure is null, $"{string.Join('\n', log.TakeLast(40))}\n{failure}");
        Assert.True(_conflicts > 0 && _savesOfOlderTabs > 0, "The sequence has too few overlapping tabs.");
    }

    private async Task<bool> SendAsync(OwnerTab tab, bool hasMistake)
    {
        var typed = tab.ListTyped();
        var before = await ReadAsync();
        var unseen = typed.Keys.Where(input => input.Read(before) != tab.Seen[input] && input.Read(before) != typed[input]).ToList();
        var spoiled = tab.Inputs[0];
        if (hasMistake)
            tab.Type(spoiled, new string('x', 600));

        var isSaved = await tab.Form.SendAsync();

        var after = await ReadAsync();
        Assert.False(isSaved && unseen.Count > 0, "A value was replaced that the owner has never seen.");
        Assert.True(isSaved || hasMistake || unseen.Count > 0, $"Another field has stopped the form: {tab.Form.Message}");
        foreach (var input in Forms.SelectMany(form => form.Inputs))
        {
            var wanted = isSaved ? typed.FirstOrDefault(pair => pair.Key.Setting == input.Setting).Value : null;
            Assert.Equal((input.Name, wanted ?? input.Read(before)), (input.Name, input.Read(after)));
        }

        if (isSaved)
        {
            _savesOfOlderTabs += tab.Inputs.Any(input => input.Read(before) != tab.Seen[input]) ? 1 : 0;
            return true;
        }

        if (hasMistake)
        {
            // She takes the mistake back. The page has told her nothing about this field, or about a conflict.
            tab.Type(spoiled, typed.GetValueOrDefault(spoiled, tab.Seen[spoiled]));
            tab.Notice(tab.Inputs.Except([spoiled, .. unseen]), before);
        }
        else
        {
            _conflicts++;
            foreach (var text in unseen.SelectMany(input => new[] { input.Label, input.Read(before) }))
                Assert.Contains(text, tab.Form.Message, StringComparison.OrdinalIgnoreCase);
            tab.Notice(tab.Inputs, before);
        }

        // The page keeps her work, and adds nothing to it.
        Assert.All(tab.Inputs, input => Assert.Equal(typed.GetValueOrDefault(input, tab.Seen[input]), input.ReadShown(tab.Form)));
        return false;
    }

    private async Task<ShopIdentity> ReadAsync() => (await dashboard.QueryAsync(db => StoredShop.ReadAsync(db, default))).Identity;

    private sealed record Input(string Name, string Label, Func<ShopIdentity, string?> Setting, string[] Values)
    {
        internal bool IsBox => Values == Box;

        internal string Read(ShopIdentity shop) => Setting(shop) ?? "";

        internal string ReadShown(OpenForm form) =>
            IsBox ? Box[form.Read(Name) == "true" ? 0 : 1] : form.Read(Name)!.ReplaceLineEndings("\n");
    }

    private sealed record OwnerTab(OpenForm Form, Input[] Inputs)
    {
        /// <summary>The values that the owner believes to be saved.</summary>
        internal Dictionary<Input, string> Seen { get; } = Inputs.ToDictionary(input => input, input => input.ReadShown(Form));

        internal Dictionary<Input, string> ListTyped() =>
            Inputs.Where(input => input.ReadShown(Form) != Seen[input]).ToDictionary(input => input, input => input.ReadShown(Form));

        internal void Notice(IEnumerable<Input> inputs, ShopIdentity shop)
        {
            foreach (var input in inputs)
                Seen[input] = input.Read(shop);
        }

        internal void Type(Input input, string value)
        {
            if (!input.IsBox)
                Form.Type(input.Name, value);
            else if (value == "yes")
                Form.Tick(input.Name);
            else
                Form.Untick(input.Name);
        }
    }
}
