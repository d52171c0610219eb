using System.Text.Json;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Messaging.Contracts;

/// <summary>
/// The settings of the shop at a version. The event can also carry one text page or the renamed categories, each with a version of its
/// own, or the likes of the sample data.
/// </summary>
/// <param name="Members">The checked body, for <see cref="ShopMembers.With"/>.</param>
public sealed record ShopChanged(JsonElement Members, long Version) : IIncomingEvent<ShopChanged>
{
    internal static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    public int ProductId => 0;

    public PageMessage? Page { get; private init; }

    public RenamesMessage? Renames { get; private init; }

    public IReadOnlyList<SampleLikeCount> SampleLikes { get; private init; } = [];

    public static string Exchange => Topology.ShopExchange;

    public static ShopChanged? Read(string? name, IncomingMessage message)
    {
        if (name != EventNames.ShopChanged)
            return null;

        var version = message.ReadVersion() ?? throw new InvalidMessageException($"Header '{MessageHeaders.Version}' is missing.");
        try
        {
            var body = message.ReadObject();
            var identity = body.Deserialize<ShopIdentity>(Json)!;
            var parts = body.Deserialize<Parts>(Json)!;
            foreach (var rule in ShopRules.All)
                Require(rule.Name, rule.IsValidIn(identity));
            _ = parts.Page?.ReadContent();
            Require("renamedCategories", parts.RenamedCategories is null || IsValid(parts.RenamedCategories));
            Require("sampleLikes", parts.SampleLikes?.All(SampleLikeCount.IsValid) != false);
            return new ShopChanged(body.Clone(), version)
            {
                Page = parts.Page,
                Renames = parts.RenamedCategories,
                SampleLikes = parts.SampleLikes ?? [],
            };
        }
        catch (JsonException)
        {
            throw new InvalidMessageException("A member of the shop's identity is missing or has the wrong type.");
        }
    }

    private static bool IsValid(RenamesMessage renames) =>
        ProductVersions.IsValid(renames.Version)
        && renames.Names.Count <= CategoryRename.MaxCount
        && renames.Names.All(rename =>
            rename is not null
            && ShopRules.Fits(rename.From, ProductDetails.MaxCategoryLength)
            && ShopRules.Fits(rename.To, ProductDetails.MaxCategoryLength)
        );

    private static void Require(string member, bool isValid)
    {
        if (!isValid)
            throw new InvalidMessageException($"'{member}' is empty, too long or has the wrong form. See docs/reference/limits.md#shop.");
    }

    private sealed record Parts(
        PageMessage? Page = null,
        RenamesMessage? RenamedCategories = null,
        IReadOnlyList<SampleLikeCount>? SampleLikes = null
    );
}
