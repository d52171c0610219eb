using Main.Api.Catalogue;
using Main.Api.Catalogue.Memory;
using ProductPlatform.Catalogue;
using ProductPlatform.Search;

namespace ProductPlatform.UnitTests.Storefront;

/// <summary>Changes products at random, and compares filtered lists and their counts with a plain list of the products.</summary>
public sealed class FilterPropertyTests
{
    private static readonly string?[] Categories = [null, "Tables", "TABLES", "Lamps"];
    private static readonly decimal?[] SomePrices = [null, null, 0, 0.0001m, 800, 800.01m, 1200, Prices.Max];
    private static readonly string[] Names = ["Material", "MATERIAL", "Period", "Designer", "Size"];

    /// <summary>The IDs are few, fill several blocks, or are far apart up to the highest one.</summary>
    [Theory]
    [InlineData(8, 1, 1)]
    [InlineData(900, 3000, 11)]
    [InlineData(60, int.MaxValue - 59 * 3001, 3001)]
    public void Lists_and_counts_equal_those_of_a_plain_list(int ids, int firstId, int step)
    {
        var random = new Random(ids);
        var pool = new AttributeValuePool();
        var snapshot = CatalogueSnapshot.Empty;
        Dictionary<int, Piece> pieces = [];
        List<(CatalogueSnapshot Snapshot, List<Piece> Pieces)> versions = [];
        for (var round = 0; round < 25; round++)
        {
            var changed = Enumerable
                .Range(0, round % 8 == 0 ? 2 * ids : random.Next(5))
                .Select(_ => firstId + random.Next(ids) * step)
                .ToHashSet();
            var gone = changed.Where(_ => random.Next(round == 16 ? 1 : 5) == 0).ToList();
            var stored = changed.Except(gone).Select(id => Change(pieces.GetValueOrDefault(id), CreatePiece(id, random), random)).ToList();
            gone.ForEach(id => pieces.Remove(id));
            stored.ForEach(piece => pieces[piece.Id] = piece);
            snapshot = snapshot.With(stored.ConvertAll(piece => piece.ToListing(pool)), gone);
            versions.Add((snapshot, [.. pieces.Values]));

            // A request can still use an earlier snapshot, and some snapshots are never filtered.
            for (var query = random.Next(3) * 3; query > 0; query--)
            {
                var version = query % 3 == 0 ? versions[random.Next(versions.Count)] : versions[^1];
                AssertSameList(version.Snapshot, version.Pieces, random);
            }
        }
    }

    private static void AssertSameList(CatalogueSnapshot snapshot, List<Piece> pieces, Random random)
    {
        var shop = ShopIdentity.Default with
        {
            SinglePieces = random.Next(2) == 0,
            Attributes = [new("size", IsFilter: true), new("Period", random.Next(2) == 0), new("Material", true), new("Designer", true)],
        };
        var chosen = Enumerable.Range(0, random.Next(4)).Select(_ => CreateValue(random)).ToList();
        if (random.Next(15) == 0)
            chosen.Add(Pick(random, [("Colour", "Red"), ("Material", "Marble")]));
        var (min, max) = random.Next(2) == 0 ? (Pick(random, SomePrices), Pick(random, SomePrices)) : (null, null);
        var onlyAvailable = random.Next(3) == 0;
        var category = random.Next(2) == 0 ? Pick(random, Categories) : null;
        var found = random.Next(3) == 0 ? pieces.Where(_ => random.Next(4) > 0).Select(piece => piece.Id).ToHashSet() : null;
        var candidates = pieces.FindAll(piece =>
        {
            var price = shop.SinglePieces && piece.IsSold ? null : piece.Price;
            return (category is null || Same(category, piece.Category))
                && found?.Contains(piece.Id) != false
                && (min is null || price >= min)
                && (max is null || price <= max)
                && !(onlyAvailable && (piece.IsSold || piece.IsReserved));
        });

        // The filter passes through a URL, as that of a link does.
        var typed = ProductFilter.Parse([.. chosen.Select(one => $"{one.Name}:{one.Value}")], Write(min), Write(max), $"{onlyAvailable}");
        var groups = found?.GroupBy(id => id % 2).Select(TitleMatches.From).ToList();
        var list = new FilteredList(snapshot, shop, ProductFilter.Parse(typed.Text), category, groups);

        var expected = Narrow(candidates, chosen)
            .OrderByDescending(piece => piece.Likes)
            .ThenByDescending(piece => piece.Id)
            .Select(piece => piece.Id);
        foreach (var group in groups?.Cast<TitleMatches?>() ?? [null])
        {
            var selection = list.Select(Sorting.MostLiked, group);
            var ids = expected.Where(id => group?.Contains(id) != false).ToList();
            Assert.Equal(ids.Count, selection.Count);
            Assert.Equal(ids, selection.From(0));
        }

        var offered = shop.Attributes.Where(setting =>
            setting.IsFilter == true && pieces.Exists(piece => piece.GetValues(setting.Name).Any())
        );
        var counted = list.CountValues();
        Assert.Equal(offered.Select(setting => Upper(setting.Name)), counted.Select(attribute => Upper(attribute.Name)));
        foreach (var attribute in counted)
            AssertSameCounts(attribute, pieces, candidates, chosen);
    }

    private static void AssertSameCounts(
        AttributeCounts attribute,
        List<Piece> all,
        List<Piece> candidates,
        List<(string Name, string Value)> chosen
    )
    {
        var name = attribute.Name;
        var own = chosen.Where(one => Same(one.Name, name)).Select(one => Upper(one.Value)).ToList();
        var others = Narrow(candidates, chosen.Where(one => !Same(one.Name, name)));
        var counts = others.SelectMany(piece => piece.GetValues(name)).CountBy(Upper).ToDictionary();

        Assert.Equal(
            counts.Keys.Union(own).Select(value => (value, counts.GetValueOrDefault(value), own.Contains(value))).Order(),
            attribute.Values.Select(value => (Upper(value.Value), value.Products, value.IsChosen)).Order()
        );
        var spellings = all.SelectMany(piece => piece.GetValues(name)).ToLookup(Upper);
        foreach (var shown in attribute.Values.Select(value => value.Value).Where(text => spellings.Contains(Upper(text))))
        {
            var uses = spellings[Upper(shown)].CountBy(text => text).ToDictionary();
            Assert.Equal(uses.Values.Max(), uses[shown]);
        }
    }

    private static List<Piece> Narrow(List<Piece> pieces, IEnumerable<(string Name, string Value)> chosen) =>
        pieces.FindAll(piece =>
            chosen
                .GroupBy(one => Upper(one.Name), one => Upper(one.Value))
                .All(name => piece.GetValues(name.Key).Select(Upper).Intersect(name).Any())
        );

    /// <summary>Most changes concern one field, which the index must notice or ignore.</summary>
    private static Piece Change(Piece? old, Piece other, Random random) =>
        old is null
            ? other
            : Pick(
                random,
                [
                    other,
                    old with
                    {
                        Likes = other.Likes,
                    },
                    old with
                    {
                        Price = other.Price,
                    },
                    old with
                    {
                        IsSold = !old.IsSold,
                    },
                    old with
                    {
                        IsReserved = !old.IsReserved,
                    },
                    old with
                    {
                        Category = other.Category,
                    },
                    old with
                    {
                        Attributes = other.Attributes,
                    },
                ]
            );

    private static Piece CreatePiece(int id, Random random) =>
        new(
            id,
            random.Next(5),
            Pick(random, Categories),
            Pick(random, SomePrices),
            IsSold: random.Next(4) == 0,
            IsReserved: random.Next(4) == 0,
            ProductAttributes.From(
                Enumerable
                    .Range(0, random.Next(8))
                    .Select(_ => CreateValue(random))
                    .Select(one => new ProductAttribute(one.Name, [one.Value]))
            )
        );

    /// <summary>Materials and periods are frequent, and the others rare.</summary>
    private static (string Name, string Value) CreateValue(Random random) =>
        Pick(random, Names) switch
        {
            "Period" => ("Period", $"19{random.Next(5, 8)}0s"),
            "Designer" => ("Designer", $"Søren & Co. {random.Next(20)}"),
            "Size" => ("Size", $"1:{random.Next(300)}"),
            var material => (material, Pick(random, ["Teak", "teak", "TEAK", "Oak", "Brass"])),
        };

    private static T Pick<T>(Random random, T[] values) => values[random.Next(values.Length)];

    private static string Write(decimal? price) => FormattableString.Invariant($"{price}");

    private static string Upper(string text) => text.ToUpperInvariant();

    private static bool Same(string one, string? other) => one.Equals(other, StringComparison.OrdinalIgnoreCase);

    private sealed record Piece(
        int Id,
        int Likes,
        string? Category,
        decimal? Price,
        bool IsSold,
        bool IsReserved,
        ProductAttributes Attributes
    )
    {
        internal IEnumerable<string> GetValues(string name) => Attributes.Where(one => Same(one.Name, name)).SelectMany(one => one.Values);

        internal Listing ToListing(AttributeValuePool pool) =>
            new()
            {
                Id = Id,
                Likes = Likes,
                Category = Category,
                Price = Price,
                IsSoldOut = IsSold,
                IsAvailable = !IsSold && !IsReserved,
                Attributes = pool.Share(Attributes),
            };
    }
}
