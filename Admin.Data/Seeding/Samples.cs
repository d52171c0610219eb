namespace Admin.Data.Seeding;

/// <param name="Id">The ID that the product gets in a new database.</param>
internal sealed record SampleProduct(int Id, string Title, string Image);

internal sealed record SampleUser(string Name, string UserName)
{
    internal string Email => $"{UserName}@example.com";
}

/// <summary>The sample products and users. Don't change these values: they identify the samples in existing databases.</summary>
internal static class Samples
{
    /// <summary>The author of the sample products in the product history.</summary>
    internal const string Actor = "seed";

    internal static readonly IReadOnlyList<SampleProduct> Products =
    [
        new(1, "Stoneware mug", "/pictures/mug.svg"),
        new(2, "Desk lamp", "/pictures/lamp.svg"),
        new(3, "Oak chair", "/pictures/chair.svg"),
        new(4, "Dotted notebook", "/pictures/notebook.svg"),
        new(5, "Studio headphones", "/pictures/headphones.svg"),
        new(6, "City bicycle", "/pictures/bicycle.svg"),
        new(7, "Rubber plant", "/pictures/plant.svg"),
        new(8, "Film camera", "/pictures/camera.svg"),
        new(9, "Wall clock", "/pictures/clock.svg"),
        new(10, "Canvas backpack", "/pictures/backpack.svg"),
        new(11, "Cast-iron teapot", "/pictures/teapot.svg"),
        new(12, "Travel guitar", "/pictures/guitar.svg"),
    ];

    internal static readonly IReadOnlyList<SampleUser> Users =
    [
        .. from last in "Allen Backus Dijkstra Hamilton Hopper Johnson Knuth Liskov Lovelace Turing".Split(' ')
        from first in "Ada Alan Barbara Donald Edsger Frances Grace John Katherine Tim".Split(' ')
        select new SampleUser($"{first} {last}", $"{first}.{last}".ToLowerInvariant()),
    ];
}
