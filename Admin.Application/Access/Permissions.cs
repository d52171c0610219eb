using System.Security.Claims;

namespace Admin.Application.Access;

/// <summary>
/// The permissions of the dashboard, grouped by model. The name of a permission is also the name of its authorization policy:
/// <c>[Authorize(Policy = Permissions.ChangeProducts)]</c>, <c>User.Can(Permissions.ChangeProducts)</c>.
/// </summary>
public static class Permissions
{
    public const string ClaimType = "permission";

    /// <summary>The claim of a superuser, who has every permission.</summary>
    public const string SuperuserClaimType = "superuser";

    public const string ViewProducts = "products.view";
    public const string AddProducts = "products.add";
    public const string ChangeProducts = "products.change";
    public const string DeleteProducts = "products.delete";

    /// <summary>Allows changing the settings, the home page and the text pages, and seeing the state of the server and its backups.</summary>
    public const string ChangeShop = "shop.change";
    public const string ChangeWebhooks = "webhooks.change";
    public const string ViewUsers = "users.view";
    public const string AddUsers = "users.add";
    public const string ChangeUsers = "users.change";
    public const string DeleteUsers = "users.delete";
    public const string ViewGroups = "groups.view";
    public const string AddGroups = "groups.add";
    public const string ChangeGroups = "groups.change";
    public const string DeleteGroups = "groups.delete";
    public const string ViewTokens = "tokens.view";
    public const string AddTokens = "tokens.add";
    public const string DeleteTokens = "tokens.delete";
    public const string ViewDeadLetters = "deadletters.view";

    /// <summary>Allows replaying dead letters. <see cref="DeleteDeadLetters"/> allows discarding them.</summary>
    public const string ChangeDeadLetters = "deadletters.change";
    public const string DeleteDeadLetters = "deadletters.delete";
    public const string ViewAudit = "audit.view";

    /// <summary>A policy for users who can view at least one model. It can't be granted.</summary>
    public const string ViewChanges = "changes.view";

    public static readonly IReadOnlyList<PermissionInfo> All =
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

    public static readonly (string Name, string Label)[] Actions =
    [
        ("add", Translatable("Add")),
        ("change", Translatable("Change")),
        ("delete", Translatable("Delete")),
        ("view", Translatable("View")),
    ];

    public static readonly Dictionary<string, string> ModelLabels = new()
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
    public static string[] GetSufficient(string permission) =>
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

    public static bool Can(this ClaimsPrincipal user, string permission) =>
        user.IsSuperuser() || GetSufficient(permission).Any(name => user.HasClaim(ClaimType, name));

    public static bool Can(this UserRights rights, string permission) =>
        rights.IsSuperuser || GetSufficient(permission).Any(rights.Permissions.Contains);

    public static bool IsSuperuser(this ClaimsPrincipal user) => user.HasClaim(SuperuserClaimType, "true");
}

/// <param name="Label">The label, which is translated when it is displayed.</param>
public sealed record PermissionInfo(string Name, string Label)
{
    public string Model { get; } = Name.Split('.')[0];
    public string Action { get; } = Name.Split('.')[1];
}
