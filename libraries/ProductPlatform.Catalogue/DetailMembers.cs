using System.Globalization;

namespace ProductPlatform.Catalogue;

public static class DetailMembers
{
    /// <summary>Returns the members of <c>details</c> in events and exports, in their order.</summary>
    /// <param name="withDisplay">Whether the members of <see cref="ProductDisplay"/> follow.</param>
    public static OrderedDictionary<string, object?> From(ProductContent content, bool withDisplay)
    {
        OrderedDictionary<string, object?> members = [];
        foreach (var rule in ProductRules.Details)
            members[rule.Name] = rule.Read(content.Details);

        members.Insert(1, "price", content.Details.Price?.ToString(CultureInfo.InvariantCulture));
        if (withDisplay)
        {
            members["gallery"] = content.Display.Gallery.ToArray();
            members["soldOut"] = content.Display.SoldOut;
            members["featured"] = content.Display.Featured;
        }

        return members;
    }
}
