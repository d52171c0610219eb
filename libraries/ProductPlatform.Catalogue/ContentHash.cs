using System.Security.Cryptography;
using System.Text.Json;

namespace ProductPlatform.Catalogue;

/// <summary>Lets Admin and Main compare content without sending it. Don't store a hash, because a new field changes it.</summary>
public static class ContentHash
{
    private const int Bytes = 8;

    public static string From(ProductContent product) => From(JsonSerializer.SerializeToUtf8Bytes(product));

    public static string From(ShopIdentity shop) => From(JsonSerializer.SerializeToUtf8Bytes(shop));

    private static string From(byte[] json) => Convert.ToHexStringLower(SHA256.HashData(json), 0, Bytes);
}
