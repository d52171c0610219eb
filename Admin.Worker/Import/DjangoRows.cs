using Admin.Data.Import;
using Dapper;
using ProductPlatform.Catalogue;

namespace Admin.Worker.Import;

/// <summary>
/// A row of a Django table. With the attribute <see cref="ExplicitConstructorAttribute"/>, Dapper converts the number types, which differ
/// between the databases.
/// </summary>
internal interface IRow
{
    int Id { get; }
}

[method: ExplicitConstructor]
internal sealed record ProductRow(int Id, string Title, string Image, long Likes) : IRow
{
    internal DjangoProduct ToProduct(ulong likesInMain) =>
        new(Id, new ProductContent(Title, Image), (ulong)Math.Max(0, Likes), likesInMain);
}

[method: ExplicitConstructor]
internal sealed record UserRow(int Id, string? Name, string? Email) : IRow
{
    internal DjangoUser ToUser() => new(Id, Name, Email);
}

[method: ExplicitConstructor]
internal sealed record AccountRow(
    int Id,
    string UserName,
    string FirstName,
    string LastName,
    string Email,
    string Password,
    bool IsStaff,
    bool IsSuperuser,
    bool IsActive,
    DateTime JoinedAt,
    DateTime? LastSignIn
) : IRow
{
    internal DjangoAccount ToAccount(bool keepId, IReadOnlyList<string> groups, IReadOnlyList<string> permissions) =>
        new(
            keepId ? Id : null,
            UserName,
            $"{FirstName} {LastName}".Trim() is { Length: > 0 } name ? name : UserName,
            Email,
            Password,
            IsStaff,
            IsSuperuser,
            IsActive,
            JoinedAt,
            LastSignIn,
            groups,
            permissions
        );
}
