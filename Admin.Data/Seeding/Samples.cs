using ProductPlatform.Catalogue;

namespace Admin.Data.Seeding;

/// <param name="Id">The ID that the product gets in a new database.</param>
internal sealed record SampleProduct(int Id, string Title, string Image, string Category, decimal Price, string Description)
{
    internal string Sku => $"SAMPLE-{Id:00}";

    internal decimal? FormerPrice { get; init; }

    internal ProductDisplay Display { get; init; } = ProductDisplay.None;

    internal ProductAttributes Attributes { get; init; } = ProductAttributes.Empty;

    /// <summary>The views on an average day.</summary>
    internal int Views { get; init; } = 6;

    internal double LikesPerView { get; init; } = 0.05;

    internal double ClicksPerView { get; init; } = 0.08;

    internal ProductContent Content =>
        new(Title, Image)
        {
            Details = new()
            {
                Description = Description,
                Price = Price,
                FormerPrice = FormerPrice,
                Sku = Sku,
                Category = Category,
                Attributes = Attributes,
            },
            Display = Display,
        };
}

internal sealed record SampleUser(string Name, string UserName)
{
    internal string Email => $"{UserName}@example.com";
}

/// <summary>The sample data. Don't change IDs, titles, images and names: they identify the samples in existing databases.</summary>
internal static class Samples
{
    /// <summary>The author of the sample products in the product history.</summary>
    internal const string Actor = "seed";

    internal static readonly ShopIdentity Shop = ShopIdentity.Default with
    {
        Name = "Oak & Ember",
        Tagline = "A sample shop of things that last",
        DefaultLink = "mailto:hello@example.com?subject={title}",
        PriceNote = "plus shipping",
        Announcement = "The workshop is open on Saturdays from 10:00 to 16:00.",
        OpeningPicture = ShopPicture.Sample,
        OpeningText = "We choose a few things for the kitchen, the desk and the road, and repair them in our own workshop.",
        CategoryOrder = ["Kitchen", "Living", "Office", "Travel"],
    };

    internal static readonly TextPage About = new(
        "about",
        "About",
        """
        Oak & Ember is a sample shop. Its products, visits and likes are invented, and **Remove sample data** in the dashboard removes them.

        # What we stand for

        We choose a few things for the kitchen, the desk and the road, and keep those that can be repaired.

        # How to order

        Select the heart of everything you like. Then open **My likes**, and ask about all of it in one mail to hello@example.com.

        | day | the workshop is open |
        |---|---|
        | Thursday and Friday | 12:00 to 18:00 |
        | Saturday | 10:00 to 16:00 |
        """.ReplaceLineEndings("\n")
    );

    internal static readonly IReadOnlyList<TextPage> Pages =
    [
        About,
        new(
            "workshop",
            "Workshop",
            $"![A shelf with jugs, bowls and a plant]({ShopPicture.SampleAddress}#1200x540)\n\n"
                + "Everything stands on this shelf for a week before we offer it. Bring a piece back when it needs a repair."
        ),
        new("shipping", "Shipping", "This is a sample shop, so it ships nothing. Only the footer links to this page.")
        {
            IsFooterOnly = true,
        },
    ];

    internal static readonly IReadOnlyList<SampleProduct> Products =
    [
        new(1, "Stoneware mug", "/pictures/mug.svg", "Kitchen", 14.50m, "Holds 350 ml and keeps coffee warm.\nSafe in the dishwasher.")
        {
            Attributes = Describe("Portugal", "Clay"),
            Display = Feature(1, "mug-glazes", "mug-detail"),
            Views = 26,
            LikesPerView = 0.07,
            ClicksPerView = 0.11,
        },
        new(2, "Desk lamp", "/pictures/lamp.svg", "Office", 49.00m, "Warm light on an arm that stays where you put it.")
        {
            Attributes = Describe("Denmark", "Steel", "Brass"),
            Display = Feature(2, "lamp-evening", "lamp-detail"),
            Views = 20,
            ClicksPerView = 0.02,
        },
        new(3, "Oak chair", "/pictures/chair.svg", "Living", 189.00m, "Solid oak with an oiled finish.\nThe seat is 45 cm high.")
        {
            Attributes = Describe("Denmark", "Wood"),
            Display = Feature(3, "chair-pair", "chair-detail"),
            Views = 16,
        },
        new(4, "Dotted notebook", "/pictures/notebook.svg", "Office", 9.90m, "192 numbered pages in A5. It lies flat when open.")
        {
            Attributes = Describe("Portugal", "Paper", "Cotton"),
        },
        new(5, "Studio headphones", "/pictures/headphones.svg", "Music", 129.00m, "Closed headphones with replaceable pads and cable.")
        {
            Attributes = Describe("Japan", "Steel", "Leather"),
            Views = 11,
        },
        new(6, "City bicycle", "/pictures/bicycle.svg", "Travel", 649.00m, "Seven gears, lights and mudguards for every day.")
        {
            Attributes = Describe("Denmark", "Steel", "Leather"),
            Display = new() { Reserved = true },
        },
        new(7, "Rubber plant", "/pictures/plant.svg", "Living", 24.00m, "About 60 cm tall. Water it once a week.")
        {
            Attributes = Describe("Portugal", "Clay"),
            Views = 9,
            LikesPerView = 0.1,
        },
        new(8, "Film camera", "/pictures/camera.svg", "Travel", 219.00m, "A manual camera for 35 mm film, with a 50 mm lens.")
        {
            Attributes = Describe("Japan", "Brass", "Leather"),
            Views = 4,
            ClicksPerView = 0.24,
        },
        new(9, "Wall clock", "/pictures/clock.svg", "Living", 39.00m, "A silent clock, 30 cm wide.")
        {
            Attributes = Describe("Denmark", "Wood", "Brass"),
            FormerPrice = 49.00m,
        },
        new(10, "Canvas backpack", "/pictures/backpack.svg", "Travel", 79.00m, "Waxed canvas with a padded pocket for a laptop.")
        {
            Attributes = Describe("Portugal", "Cotton", "Leather"),
            Views = 8,
        },
        new(11, "Cast-iron teapot", "/pictures/teapot.svg", "Kitchen", 44.90m, "Holds one litre and has a removable strainer.")
        {
            Attributes = Describe("Japan", "Iron"),
            Views = 12,
        },
        new(12, "Travel guitar", "/pictures/guitar.svg", "Music", 259.00m, "A small guitar with steel strings and a padded bag.")
        {
            Attributes = Describe("Portugal", "Wood"),
            Display = new() { SoldOut = true },
            Views = 9,
            LikesPerView = 0.12,
            ClicksPerView = 0.03,
        },
    ];

    internal static readonly IReadOnlyList<SampleUser> Users =
    [
        .. from last in "Allen Backus Dijkstra Hamilton Hopper Johnson Knuth Liskov Lovelace Turing".Split(' ')
        from first in "Ada Alan Barbara Donald Edsger Frances Grace John Katherine Tim".Split(' ')
        select new SampleUser($"{first} {last}", $"{first}.{last}".ToLowerInvariant()),
    ];

    private static ProductAttributes Describe(string origin, params string[] materials) =>
        ProductAttributes.From(new("Made in", [origin]), new("Material", materials));

    private static ProductDisplay Feature(int place, params string[] pictures) =>
        new() { Featured = place, Gallery = new Gallery(pictures.Select(name => $"/pictures/{name}.svg")) };
}
