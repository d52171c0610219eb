using System.Security.Cryptography;
using System.Text.Json;

namespace ProductPlatform.Catalogue;

/// <summary>Lets Admin and Main compare content without sending it. Don't store a hash, because a new field changes it.</summary>
public static class ContentHash
{
    private const int Bytes = 8;

    /// <summary>Covers what events contain. It leaves out empty members, so that a release with a further one gets the same result.</summary>
    public static string From(ProductContent product)
    {
        // The order of the keys is the same in every release; that of the declarations may not be.
        var filled = MemberSet.FindFilled(product).Members.OrderBy(member => member.Key);
        OrderedDictionary<string, object?> details = new(filled.Select(member => KeyValuePair.Create(member.Name, member.Format(product))));
        return From(
            JsonSerializer.SerializeToUtf8Bytes(
                new
                {
                    product.Title,
                    product.Image,
                    details,
                }
            )
        );
    }

    public static string From(ShopIdentity shop) => From(JsonSerializer.SerializeToUtf8Bytes(shop));

    private static string From(byte[] json) => Convert.ToHexStringLower(SHA256.HashData(json), 0, Bytes);
}
