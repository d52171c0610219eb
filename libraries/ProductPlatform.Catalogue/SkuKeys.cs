using System.Security.Cryptography;
using System.Text;

namespace ProductPlatform.Catalogue;

/// <summary>The form in which SKUs, and the handles of other programs, are stored and compared.</summary>
public static class SkuKeys
{
    public const int Length = 2 * SHA256.HashSizeInBytes;

    /// <summary>Returns a value that is equal for SKUs that differ only in case. The collation of the database would also ignore accents.</summary>
    public static string From(string sku) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(CanonicalForm.Compose(sku).ToUpperInvariant())));
}
