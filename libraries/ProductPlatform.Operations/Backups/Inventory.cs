using System.Text.Json;

namespace ProductPlatform.Operations.Backups;

/// <param name="Use">What shows the picture, such as a product; null if nothing does now.</param>
public sealed record MissingPicture(string Name, string? Use);

/// <summary>What a shop has, and which of its pictures lack their files. Admin.Worker compares them.</summary>
/// <param name="Pictures">The number of uploaded pictures that have their files.</param>
public sealed record Inventory(int Products, int Pictures, IReadOnlyList<MissingPicture> Missing)
{
    private const string Command = "inventory";
    private const int NamedUses = 10;

    /// <summary>In a backup, the files that were damaged in the shop. The backup has their earlier content instead.</summary>
    public IReadOnlyList<string> DamagedFiles { get; init; } = [];

    /// <summary>Returns the missing pictures that are in use. Replacing such a picture therefore ends its loss.</summary>
    public List<MissingPicture> ListLost() => [.. Missing.Where(picture => picture.Use is not null)];

    /// <exception cref="OperationException">The database or the pictures can't be read.</exception>
    public static async Task<Inventory> TakeAsync(IPlatform platform, CancellationToken cancellationToken) =>
        Parse(await platform.RunAsync(Service.AdminWorker, [Command], cancellationToken))!;

    /// <summary>Returns null after a failure. Data that is damaged or not migrated yet must be saved and restored too.</summary>
    internal static async Task<Inventory?> TryTakeAsync(IPlatform platform, CancellationToken cancellationToken) =>
        await platform.GetProgram(Service.AdminWorker).WithArguments(Command).TryRunAsync(cancellationToken) is { } json
            ? Parse(json)
            : null;

    /// <summary>Returns a sentence that names where the lost pictures are used.</summary>
    public string DescribeUses()
    {
        var uses = ListLost().Select(picture => picture.Use).Distinct().ToList();
        var further = uses.Count > NamedUses ? $", and {uses.Count - NamedUses} more" : "";
        return $"They belong to {string.Join(", ", uses.Take(NamedUses))}{further}.";
    }

    internal static Inventory? Parse(string json) => JsonSerializer.Deserialize<Inventory>(json, JsonSerializerOptions.Web);
}
