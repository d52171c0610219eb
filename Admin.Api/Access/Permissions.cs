namespace Admin.Api.Access;

/// <summary>
/// The permissions of the dashboard, grouped by model. The name of a permission is also the name of its authorization policy:
/// <c>[Authorize(Policy = Permissions.ChangeProducts)]</c>, <c>User.Can(Permissions.ChangeProducts)</c>.
/// </summary>
internal static class Permissions
{
    internal const string ClaimType = "permission";

    /// <summary>The claim of a superuser, who has every permission.</summary>
    internal const string SuperuserClaimType = "superuser";

    internal const string ViewProducts = "products.view";
    internal const string AddProducts = "products.add";
    internal const string ChangeProducts = "products.change";
    internal const string DeleteProducts = "products.delete";

    /// <summary>Allows changing the settings, the home page and the text pages, and seeing the state of the server and its backups.</summary>
    internal const string ChangeShop = "shop.change";
    internal const string ChangeWebhooks = "webhooks.change";
    internal const string ViewUsers = "users.view";
    internal const string AddUsers = "users.add";
    internal const string ChangeUsers = "users.change";
    internal const string DeleteUsers = "users.delete";
    internal const string ViewGroups = "groups.view";
    internal const string AddGroups = "groups.add";
    internal const string ChangeGroups = "groups.change";
    internal const string DeleteGroups = "groups.delete";
    internal const string ViewTokens = "tokens.view";
    internal const string AddTokens = "tokens.add";
    internal const string DeleteTokens = "tokens.delete";
    internal const string ViewDeadLetters = "deadletters.view";

    /// <summary>Allows replaying dead letters. <see cref="DeleteDeadLetters"/> allows discarding them.</summary>
    internal const string ChangeDeadLetters = "deadletters.change";
    internal const string DeleteDeadLetters = "deadletters.delete";
    internal const string ViewAudit = "audit.view";

    /// <summary>A policy for users who can view at least one model. It can't be granted.</summary>
    internal const string ViewChanges = "changes.view";

    internal static readonly IReadOnlyList<Permission> All =
    [
        new(AddProducts, Translatable("Can add product")),
        new(ChangeProducts, Translatable("Can change product")),
        new(DeleteProducts, Translatable("Can delete product")),
        new(ViewProducts, Translatable("Can view product")),
        new(ChangeShop, Translatable("Can change shop settings and pages")),
        new(ChangeWebhooks, Translatable("Can change webhooks")),
        new(AddUsers, Translatable("Can add user")),
        new(ChangeUsers, Translatable("Can change user")),
        new(DeleteUsers, Translatable("Can delete user")),
        new(ViewUsers, Translatable("Can view user")),
        new(AddGroups, Translatable("Can add role")),
        new(ChangeGroups, Translatable("Can change role")),
        new(DeleteGroups, Translatable("Can delete role")),
        new(ViewGroups, Translatable("Can view role")),
        new(AddTokens, Translatable("Can add API token")),
        new(DeleteTokens, Translatable("Can delete API token")),
        new(ViewTokens, Translatable("Can view API token")),
        new(ChangeDeadLetters, Translatable("Can change failed message")),
        new(DeleteDeadLetters, Translatable("Can delete failed message")),
        new(ViewDeadLetters, Translatable("Can view failed message")),
        new(ViewAudit, Translatable("Can view all changes")),
    ];

    internal static readonly (string Name, string Label)[] Actions =
    [
        ("add", Translatable("Add")),
        ("change", Translatable("Change")),
        ("delete", Translatable("Delete")),
        ("view", Translatable("View")),
    ];

    internal static readonly Dictionary<string, string> ModelLabels = new()
    {
        ["products"] = Translatable("Products"),
        ["shop"] = Translatable("Shop settings and pages"),
        ["webhooks"] = Translatable("Webhooks"),
        ["users"] = Translatable("Users"),
        ["groups"] = Translatable("Roles"),
        ["tokens"] = Translatable("API tokens"),
        ["deadletters"] = Translatable("Failed messages"),
        ["audit"] = Translatable("All changes"),
    };

    /// <summary>Returns the permissions that include <paramref name="permission"/>. Changing products includes viewing them.</summary>
    internal static string[] GetSufficient(string permission) =>
        permission switch
        {
            ViewChanges => [.. All.Where(view => view.Action == "view").SelectMany(view => GetSufficient(view.Name))],
            _ when permission.EndsWith(".view", StringComparison.Ordinal) =>
            [
                permission,
                permission.Replace(".view", ".change", StringComparison.Ordinal),
            ],
            _ => [permission],
        };

    internal static bool Can(this ClaimsPrincipal user, string permission) =>
        user.IsSuperuser() || GetSufficient(permission).Any(name => user.HasClaim(ClaimType, name));

    internal static bool Can(this UserRights rights, string permission) =>
        rights.IsSuperuser || GetSufficient(permission).Any(rights.Permissions.Contains);

    internal static bool IsSuperuser(this ClaimsPrincipal user) => user.HasClaim(SuperuserClaimType, "true");
}

/// <param name="Label">The label, which is translated when it is displayed.</param>
internal sealed record Permission(string Name, string Label)
{
    internal string Model { get; } = Name.Split('.')[0];
    internal string Action { get; } = Name.Split('.')[1];
}
