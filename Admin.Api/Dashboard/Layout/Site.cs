namespace Admin.Api.Dashboard.Layout;

/// <param name="Name">The English name; pages translate it.</param>
/// <param name="Icon">The ID in <c>icons.svg</c>.</param>
/// <param name="Add">The permission to add an object; null if there is no form for it.</param>
internal sealed record SiteModel(string Name, string Icon, string Url, string View, string? Add = null)
{
    /// <summary>The name of the list in the database and in forms.</summary>
    internal string Key => Url["/admin/".Length..];

    /// <summary>Whether the list of users links to this one.</summary>
    internal bool IsBehindUsers => Key is "groups" or "tokens";

    /// <summary>Whether the menu leaves it out, because another page of this user links to it.</summary>
    internal bool IsSecondary(ClaimsPrincipal user) =>
        (Key == "webhooks" && user.Can(Permissions.ChangeShop)) || (IsBehindUsers && user.Can(Permissions.ViewUsers));

    internal string AddUrl => Url + "/add";

    internal bool MayAdd(ClaimsPrincipal user) => Add is not null && user.Can(Add);
}

internal sealed record SiteApplication(string Name, IReadOnlyList<SiteModel> Models);

internal static class Site
{
    internal const string DeadLetters = "/admin/deadletters";

    private static readonly IReadOnlyList<SiteApplication> Applications =
    [
        new(
            Translatable("Catalogue"),
            [
                new(Translatable("Products"), "products", "/admin/products", Permissions.ViewProducts, Permissions.AddProducts),
                new(Translatable("Insights"), "insights", "/admin/likes", Permissions.ViewProducts),
                new(Translatable("Share"), "share", "/admin/share", Permissions.ViewProducts),
                new(Translatable("Home page"), "photos", "/admin/front", Permissions.ChangeShop),
                new(Translatable("Text pages"), "edit", "/admin/pages", Permissions.ChangeShop),
                new(Translatable("Shop settings"), "site", "/admin/shop", Permissions.ChangeShop),
                new(Translatable("Webhooks"), "outbox", "/admin/webhooks", Permissions.ChangeWebhooks),
            ]
        ),
        new(
            Translatable("People"),
            [
                new(Translatable("Users"), "users", "/admin/users", Permissions.ViewUsers, Permissions.AddUsers),
                new(Translatable("Roles"), "groups", "/admin/groups", Permissions.ViewGroups, Permissions.AddGroups),
                new(Translatable("API tokens"), "tokens", "/admin/tokens", Permissions.ViewTokens, Permissions.AddTokens),
            ]
        ),
        new(Translatable("System"), [new(Translatable("Failed messages"), "letters", DeadLetters, Permissions.ViewDeadLetters)]),
        new(Translatable("History"), [new(Translatable("Changes"), "audit", "/admin/changes", Permissions.ViewChanges)]),
    ];

    /// <summary>The lists whose filters can be saved.</summary>
    internal static IEnumerable<SiteModel> Filtered =>
        Applications.SelectMany(application => application.Models).Where(model => model.Key is "products" or "users" or "changes");

    internal static IEnumerable<SiteApplication> For(ClaimsPrincipal user, bool hidesDeadLetters = false) =>
        Applications
            .Select(application =>
                application with
                {
                    Models =
                    [
                        .. application.Models.Where(model => user.Can(model.View) && !(hidesDeadLetters && model.Url == DeadLetters)),
                    ],
                }
            )
            .Where(application => application.Models.Count > 0);
}
