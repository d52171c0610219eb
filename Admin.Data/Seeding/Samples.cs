using ProductPlatform.Catalogue;

namespace Admin.Data.Seeding;

/// <param name="Id">The ID that the product gets in a new database.</param>
internal sealed record SampleProduct(int Id, string Title, string Image, string Category, decimal Price, string Description)
{
    internal string Sku => $"SAMPLE-{Id:00}";

    internal ProductContent Content =>
        new(Title, Image)
        {
            Details = new()
            {
                Description = Description,
                Price = Price,
                Link = $"https://example.com/products/{Id}",
                Sku = Sku,
                Category = Category,
            },
        };
}

internal sealed record SampleUser(string Name, string UserName)
{
    internal string Email => $"{UserName}@example.com";
}

/// <summary>The sample products and users. Don't change IDs, titles, images and names: they identify the samples in existing databases.</summary>
internal static class Samples
{
    /// <summary>The author of the sample products in the product history.</summary>
    internal const string Actor = "seed";

    internal static readonly IReadOnlyList<SampleProduct> Products =
    [
        new(1, "Stoneware mug", "/pictures/mug.svg", "Kitchen", 14.50m, "Holds 350 ml and keeps coffee warm.\nSafe in the dishwasher."),
        new(2, "Desk lamp", "/pictures/lamp.svg", "Office", 49.00m, "Warm light on an arm that stays where you put it."),
        new(3, "Oak chair", "/pictures/chair.svg", "Home", 189.00m, "Solid oak with an oiled finish.\nThe seat is 45 cm high."),
        new(4, "Dotted notebook", "/pictures/notebook.svg", "Office", 9.90m, "192 numbered pages in A5. It lies flat when open."),
        new(5, "Studio headphones", "/pictures/headphones.svg", "Music", 129.00m, "Closed headphones with replaceable pads and cable."),
        new(6, "City bicycle", "/pictures/bicycle.svg", "Travel", 649.00m, "Seven gears, lights and mudguards for every day."),
        new(7, "Rubber plant", "/pictures/plant.svg", "Home", 24.00m, "About 60 cm tall. Water it once a week."),
        new(8, "Film camera", "/pictures/camera.svg", "Travel", 219.00m, "A manual camera for 35 mm film, with a 50 mm lens."),
        new(9, "Wall clock", "/pictures/clock.svg", "Home", 39.00m, "A silent clock, 30 cm wide."),
        new(10, "Canvas backpack", "/pictures/backpack.svg", "Travel", 79.00m, "Waxed canvas with a padded pocket for a laptop."),
        new(11, "Cast-iron teapot", "/pictures/teapot.svg", "Kitchen", 44.90m, "Holds one litre and has a removable strainer."),
        new(12, "Travel guitar", "/pictures/guitar.svg", "Music", 259.00m, "A small guitar with steel strings and a padded bag."),
    ];

    internal static readonly IReadOnlyList<SampleUser> Users =
    [
        .. from last in "Allen Backus Dijkstra Hamilton Hopper Johnson Knuth Liskov Lovelace Turing".Split(' ')
        from first in "Ada Alan Barbara Donald Edsger Frances Grace John Katherine Tim".Split(' ')
        select new SampleUser($"{first} {last}", $"{first}.{last}".ToLowerInvariant()),
    ];
}
