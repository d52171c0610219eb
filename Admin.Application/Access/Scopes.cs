namespace Admin.Application.Access;

public static class Scopes
{
    public const string ClaimType = "scope";
    public const string ReadProducts = "products:read";
    public const string WriteProducts = "products:write";

    /// <summary>All scopes, and the permissions that the token's owner needs to create and to use a token with them.</summary>
    public static readonly IReadOnlyList<Scope> All =
    [
        new(ReadProducts, Translatable("Read all products, also hidden ones, and Insights"), [Permissions.ViewProducts]),
        new(
            WriteProducts,
            Translatable("Also create, change and delete products"),
            [Permissions.AddProducts, Permissions.ChangeProducts, Permissions.DeleteProducts]
        ),
    ];
}

public sealed record Scope(string Name, string Label, string[] RequiredPermissions);
