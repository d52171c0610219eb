using Admin.Data;
using Admin.Data.Products;
using CsCheck;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Database.Changes;
using ProductPlatform.Database.Searching;
using ProductPlatform.Search;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Database;

/// <summary>Tests searches in memory against the results of the database.</summary>
[Trait("Category", "BothServers")]
public sealed class TitleIndexTests : IAsyncLifetime
{
    private const int Products = 10_000;

    private Scenario _scenario = null!;
    private ServiceProvider _services = null!;
    private ProductTitles _index = null!;
    private AdminDbContext _db = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        _db = _scenario.OpenAdmin();
        _services = new ServiceCollection()
            .AddScoped(_ => _scenario.OpenAdmin())
            .AddSingleton(TimeProvider.System)
            .AddLogging()
            .AddCacheSource<AdminDbContext>((db, token) => db.Products.CountAsync(token))
            .AddSingleton<ProductTitles>()
            .BuildServiceProvider();
        _index = _services.GetRequiredService<ProductTitles>();
        await _db.Database.ExecuteSqlAsync(
            $"""
            INSERT INTO product (title, image, likes, initial_likes, version, created_at, updated_at)
            WITH digits AS (SELECT 0 AS n UNION ALL SELECT 1 UNION ALL SELECT 2 UNION ALL SELECT 3 UNION ALL SELECT 4 UNION ALL SELECT 5
                UNION ALL SELECT 6 UNION ALL SELECT 7 UNION ALL SELECT 8 UNION ALL SELECT 9)
            SELECT CONCAT('Chair ', a.n, b.n, c.n, d.n), '', 0, 0, 1, UTC_TIMESTAMP(), UTC_TIMESTAMP()
            FROM digits a, digits b, digits c, digits d
            """
        );
    }

    public async Task DisposeAsync()
    {
        await _db.DisposeAsync();
        await _services.DisposeAsync();
        await _scenario.DisposeAsync();
    }

    [Fact]
    public async Task Committed_changes_are_found_by_the_next_search()
    {
        var store = new ProductStore(_db, TimeProvider.System);
        await FindAsync("chair");

        var lamp = await store.CreateAsync(new("Green lamp", ""), 0, "test", CancellationToken.None);
        Assert.Equal([lamp.Id], await FindAsync("lamp green"));

        await store.UpdateAsync(lamp.Id, new(_ => new("Green table", ""), "test"), null, CancellationToken.None);
        Assert.Equal([], await FindAsync("lamp"));
        Assert.Equal([lamp.Id], await FindAsync("table"));

        await store.DeleteAsync(lamp.Id, null, "test", CancellationToken.None);
        Assert.Equal([], await FindAsync("table"));
    }

    [Fact]
    public async Task Restored_data_is_read_again()
    {
        await FindAsync("chair");
        await _db.Database.ExecuteSqlAsync($"UPDATE product SET title = 'Old lamp' WHERE title = 'Chair 0000'");
        await _db.InvalidateCachesAsync(CancellationToken.None);

        Assert.Single(await FindAsync("lamp"));
    }

    [Theory]
    [InlineData("hair", "%hair%")]
    [InlineData("7", "%7%")]
    [InlineData("chair 777", "%777%")]
    [InlineData("\"hair 7\"", "%hair 7%")]
    public async Task Count_and_pages_agree_with_the_database_in_any_order(string search, string pattern)
    {
        var sorted = _db.Products.Where(row => row.Id % 3 > 0).OrderBy(row => row.Title);
        var expected = await sorted.Where(row => EF.Functions.Like(row.Title, pattern)).Select(row => row.Id).ToListAsync();

        var matches = await _index.FindAsync(new TitleQuery(search), CancellationToken.None);

        Assert.Equal(expected.Count, await matches.CountAsync(sorted.Select(row => row.Id), CancellationToken.None));
        foreach (var skip in (int[])[0, expected.Count - 5, Products])
        {
            Assert.Equal(
                expected.Skip(skip).Take(24),
                await matches.TakeAsync(sorted.Select(row => row.Id), skip, 24, CancellationToken.None)
            );
        }
    }

    [Fact]
    public async Task Index_and_database_agree_on_random_titles_and_searches()
    {
        var random = new PCG(1, 1);
        var letter = Gen.Char["oÖøeÉжЖςΣかカ%_ "];
        _db.Products.AddRange(
            Gen.String[letter, 1, 10].Array[300].Generate(random, null, out _).Select(title => new Product { Title = title, Image = "new" })
        );
        await _db.SaveChangesAsync();

        foreach (var search in Gen.String[letter, 1, 5].Where(text => text.Trim().Length > 0).Array[100].Generate(random, null, out _))
        {
            var found = _db
                .Products.Where(row => row.Id > Products)
                .Search(search, word => row => row.Title.Contains(word) || row.Title.Replace("Ö", "oe").Contains(word));
            Assert.Equal(await found.OrderBy(row => row.Id).Select(row => row.Id).ToListAsync(), await FindAsync(search));
        }
    }

    [Fact]
    public async Task Letters_that_the_database_treats_as_equal_have_the_same_key()
    {
        // Latin, Greek, Cyrillic, Armenian, Hebrew, Arabic, Indic scripts, Thai, kana and the wide forms.
        int[] codes =
        [
            .. Enumerable.Range('A', 0xE80 - 'A'),
            .. Enumerable.Range(0x1E00, 0x200),
            .. Enumerable.Range(0x3040, 0xC0),
            .. Enumerable.Range(0xFF00, 0xA0),
        ];
        var letters = codes
            .Select(code => (char)code)
            .Where(letter =>
                char.IsLetterOrDigit(letter) && char.GetUnicodeCategory(letter) != System.Globalization.UnicodeCategory.ModifierLetter
            )
            // The database ignores the voicing marks of kana, which a search doesn't.
            .Where(letter => !$"{letter}".Normalize(System.Text.NormalizationForm.FormD).AsSpan().ContainsAny('\u3099', '\u309A'));
        _db.Products.AddRange(letters.Select(letter => new Product { Title = $"{letter}", Image = "letter" }));
        await _db.SaveChangesAsync();

        var groups = await _db
            .Database.SqlQuery<string>($"SELECT GROUP_CONCAT(title) AS Value FROM product WHERE image = 'letter' GROUP BY title")
            .ToListAsync();

        var separated = groups.FindAll(equal => equal.Split(',').DistinctBy(SearchKey.From).Count() > 1);
        Assert.True(separated.Count == 0, string.Join(' ', separated));
    }

    /// <summary>The index must never miss a product that a comparison in the database finds.</summary>
    [Fact]
    public async Task Searches_in_all_scripts_find_the_products_that_the_database_finds()
    {
        string[] titles =
        [
            "Crème brûlée",
            "Straße",
            "Ærø",
            "İstanbul ışık",
            "Чайник Ёлка",
            "Йогурт",
            "茶壶 东京",
            "カメラ ｶﾒﾗ",
            "ガラス",
            "한국 커피",
            "กาน้ำชา",
            "إبريق الشاي",
            "קומקום",
            "चाय की केतली",
            "Ấm trà Việt",
            "🍎 apple 👩‍🍳",
            "Mu\u0308ller",
            "5\" screen—new",
            "½ ² ﬁ Ⅷ",
            "a\u00adb\u200bc",
        ];
        foreach (var title in titles)
            _db.Products.Add(new Product { Title = title, Image = "" });
        await _db.SaveChangesAsync();
        await FindAsync("chair");

        foreach (var title in titles)
        {
            foreach (var part in SearchText.Parse(title).SelectMany(word => Parts(word).Append(word.ToUpperInvariant())))
            {
                var expected = await _db
                    .Products.Where(row => row.Id > Products)
                    .Search(part, word => row => row.Title.Contains(word))
                    .Select(row => row.Id)
                    .ToListAsync();
                Assert.True(!expected.Except(await FindAsync(part)).Any(), $"A search for '{part}' misses a product.");
            }
        }
    }

    /// <summary>Returns all parts of a word with at least two characters.</summary>
    private static IEnumerable<string> Parts(string word)
    {
        var letters = word.EnumerateRunes().Select(rune => rune.ToString()).ToArray();
        return from start in Enumerable.Range(0, letters.Length)
            from end in Enumerable.Range(start + 2, Math.Max(0, letters.Length - start - 1))
            select string.Concat(letters[start..end]);
    }

    private async Task<List<int>> FindAsync(string search) =>
        [.. (await _index.FindAsync(new TitleQuery(search), CancellationToken.None)).Ascending()];
}
