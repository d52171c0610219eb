using System.Globalization;
using CsCheck;
using ProductPlatform.Fixtures.Typing;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Pictures.Browser;

/// <summary>Tests which products the page proposes for the names of files and for a folder.</summary>
public sealed class PhotoNameTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>, IDisposable
{
    private const string Propose = """
        async names => {
            const { proposeProducts } = await import('/admin/photo-groups.js');
            return proposeProducts(names.map(name => new File([], name)), 8).map(product => product.files.map(file => file.name));
        }
        """;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("productplatform-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public Task The_photos_of_each_numbered_piece_become_one_product()
    {
        var word = Words.Alphabet.SelectMany(alphabet => Words.From(alphabet, 5)).InAnyCase().InAnyForm();
        return AssertProposedAsync(
            from series in Gen.OneOf(word, word.Select(name => name + "-"), Gen.OneOf("", "A-"))
            from first in Gen.OneOf(1, 7, 101, 1042)
            from suffix in Gen.OneOf("-#", "_#", " (#)", "-0#")
            from isFirstNumbered in Gen.Bool
            from counts in Gen.Int[1, 8].Array[1, 4]
            where counts.Max() > 1
            select counts.Select((count, index) => NamePhotos($"{series}{first + index}", suffix, count, isFirstNumbered)).ToArray()
        );
    }

    [Fact]
    public Task Names_that_a_program_has_made_form_no_group() =>
        AssertProposedAsync(
            from time in Gen.Int[0, 300_000_000].Select(seconds => DateTime.UnixEpoch.AddYears(50).AddSeconds(seconds))
            from format in Gen.OneOf(
                "'IMG-'yyyyMMdd'-WA'",
                "'WhatsApp Image 'yyyy-MM-dd' at 'h.mm.ss tt",
                "'WhatsApp Bild 'yyyy-MM-dd' um 'HH.mm.ss",
                "'Capture d’écran 'yyyy-MM-dd' à 'HH.mm.ss",
                "'signal-'yyyy-MM-dd-HHmmss",
                "yyyyMMdd_HHmmss",
                "yyyy-MM-dd",
                "'FullSizeRender'",
                "'unnamed'",
                "'Design ohne Titel'",
                "'Diseño sin título'"
            )
            from name in Gen.Const(time.ToString(format, CultureInfo.InvariantCulture)).AsEntered()
            from suffix in Gen.OneOf("000#", " #", " (#)", "_00#")
            from count in Gen.Int[2, 8]
            select NamePhotos(name, suffix, count, isFirstNumbered: false).Chunk(1).ToArray()
        );

    [Fact]
    public async Task A_dropped_folder_gives_its_photos_or_says_that_it_has_none()
    {
        foreach (var number in Enumerable.Range(1, 120))
            await File.WriteAllTextAsync(Path.Combine(_folder.FullName, $"Notiz {number}.txt"), "");
        await using var tab = await dashboard.OpenAsync(new TabOptions { PixelDensity = 2 });
        await tab.GoAsync("/admin/products");
        await DropFolderAsync(tab);
        await Expect(tab.Page.GetByText("This folder has no photos")).ToBeVisibleAsync();

        _folder.CreateSubdirectory("Vasen");
        foreach (var name in (string[])["Krug-2.png", "Krug-1.png", "._Krug-1.png", "Vasen/Grün.png"])
            await File.WriteAllBytesAsync(Path.Combine(_folder.FullName, name), TestPictures.Png(60, 40, 7));
        await DropFolderAsync(tab);

        await Expect(tab.Page.Locator("[data-photo-progress]")).ToHaveTextAsync("Uploaded: 3 of 3. Products: 2.");
        await Expect(tab.Field("Title Grün.png")).ToHaveValueAsync("Grün");
    }

    private static string[] NamePhotos(string stem, string suffix, int count, bool isFirstNumbered) =>
        [
            .. Words
                .Digits[1..(count + 1)]
                .Select(digit => $"{stem}{(digit == '1' && !isFirstNumbered ? "" : suffix.Replace('#', digit))}.jpg"),
        ];

    /// <param name="batches">The file names of each expected product.</param>
    private async Task AssertProposedAsync(Gen<string[][]> batches)
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/photos");
        foreach (var products in batches.Draw(300))
        {
            var names = products.SelectMany(Enumerable.Reverse).ToArray();

            Assert.Equal(products, await tab.Page.EvaluateAsync<string[][]>(Propose, names));
        }
    }

    /// <summary>Only the browser can put a folder into the event.</summary>
    private async Task DropFolderAsync(Tab tab)
    {
        await Expect(tab.Page.Locator(".hint").First).ToContainTextAsync("Drop");
        var input = await tab.Page.Context.NewCDPSessionAsync(tab.Page);
        var data = new
        {
            items = Array.Empty<object>(),
            files = new[] { _folder.FullName },
            dragOperationsMask = 1,
        };
        foreach (var type in (string[])["dragEnter", "dragOver", "drop"])
        {
            await input.SendAsync(
                "Input.dispatchDragEvent",
                new()
                {
                    ["type"] = type,
                    ["x"] = 600,
                    ["y"] = 300,
                    ["data"] = data,
                }
            );
        }
    }
}
