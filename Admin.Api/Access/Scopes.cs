namespace Admin.Api.Access;

internal static class Scopes
{
    internal const string ClaimType = "scope";
    internal const string ReadProducts = "products:read";
    internal const string WriteProducts = "products:write";

    /// <summary>All scopes, and the permissions that the token's owner needs to create and to use a token with them.</summary>
    internal static readonly IReadOnlyList<Scope> All =
    [
        new(ReadProducts, Translatable("Read all products, also hidden ones, and Insights"), [Permissions.ViewProducts]),
        new(
            WriteProducts,
            Translatable("Also create, change and delete products"),
            [Permissions.AddProducts, Permissions.ChangeProducts, Permissions.DeleteProducts]
        ),
    ];
}

internal sealed record Scope(string Name, string Label, string[] RequiredPermissions);
