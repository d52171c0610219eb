using ProductPlatform.Catalogue;

namespace Admin.Data.Import;

/// <summary>A product of the Python services.</summary>
/// <param name="Likes">The count in Django's database.</param>
/// <param name="LikesInMain">The number of users who liked the product according to Flask's database.</param>
public sealed record DjangoProduct(int Id, ProductContent Content, ulong Likes, ulong LikesInMain);

/// <summary>A user of the Python services who can like products. Users who sign in are imported as <see cref="DjangoAccount"/>.</summary>
public sealed record DjangoUser(int Id, string? Name, string? Email);

/// <summary>An account of Django's <c>auth_user</c>.</summary>
/// <param name="Id">Null if the source has a separate table of users: then nothing refers to the account's ID.</param>
/// <param name="JoinedAt">UTC.</param>
/// <param name="LastSignIn">The time in UTC; null if the user never signed in.</param>
public sealed record DjangoAccount(
    int? Id,
    string UserName,
    string Name,
    string Email,
    string PasswordHash,
    bool IsStaff,
    bool IsSuperuser,
    bool IsActive,
    DateTime JoinedAt,
    DateTime? LastSignIn,
    IReadOnlyList<string> Groups,
    IReadOnlyList<string> Permissions
);

/// <summary>A group of Django's <c>auth_group</c> with the corresponding permissions of this platform.</summary>
public sealed record DjangoGroup(string Name, IReadOnlyList<string> Permissions);

/// <summary>The result of importing a batch.</summary>
/// <param name="Problems">Problems that an operator should check, one sentence each.</param>
public sealed record DjangoImportOutcome(int Added, IReadOnlyList<string> Problems);
