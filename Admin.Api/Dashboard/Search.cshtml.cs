using Admin.Api.Dashboard.Products;
using Admin.Api.Dashboard.Users;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard;

/// <summary>Searches everything that the user can see. Ctrl+K shows the results without leaving the page.</summary>
internal sealed class SearchModel(AdminDbContext db, ProductTitles titles) : PageModel
{
    internal const int MaxLength = ListQuery.MaxLength;
    private const int MaxProducts = 8;
    private const int MaxOtherResults = 5;

    internal string Search { get; private set; } = "";
    internal IReadOnlyList<SiteModel> Pages { get; private set; } = [];
    internal IReadOnlyList<Product> Products { get; private set; } = [];
    internal IReadOnlyList<User> Users { get; private set; } = [];
    internal IReadOnlyList<Group> Groups { get; private set; } = [];

    /// <summary>The number of deleted products that match; counted only if few others do.</summary>
    internal int DeletedProducts { get; private set; }

    /// <summary>Products with similar words; searched for only if there are no other results.</summary>
    internal IReadOnlyList<Product> SimilarProducts { get; private set; } = [];

    internal bool FoundNothing => Pages.Count + Products.Count + DeletedProducts + Users.Count + Groups.Count == 0;

    public async Task OnGetAsync(string? q, CancellationToken cancellationToken)
    {
        Search = q?.Trim() is { Length: <= MaxLength } search ? search : "";
        var words = SearchText.Parse(CanonicalForm.Compose(Search));
        Pages =
        [
            .. Site.For(User)
                .SelectMany(application => application.Models)
                .Append(new SiteModel(Translatable("My account"), "account", "/admin/account", ""))
                .Append(new SiteModel(Translatable("Help"), "help", HelpLinks.Root, ""))
                .Where(page => words.All(word => T(page.Name).Contains(word, StringComparison.OrdinalIgnoreCase))),
        ];
        if (Search.Length == 0)
            return;

        if (User.Can(Permissions.ViewProducts))
        {
            var filter = new ProductFilter(HttpContext, Request.Query);
            Products = await filter.ReadAsync(db, skip: 0, MaxProducts, cancellationToken);
            if (Products.Count < MaxProducts)
                DeletedProducts = await filter.CountDeletedAsync(db, cancellationToken);
        }

        if (User.Can(Permissions.ViewUsers))
            Users = await new UserFilter(HttpContext, Request.Query).Apply(db).Take(MaxOtherResults).ToListAsync(cancellationToken);
        if (User.Can(Permissions.ViewGroups))
        {
            Groups = await db
                .Groups.AsNoTracking()
                .Search(Search, word => group => group.Name.Contains(word))
                .OrderBy(group => group.Name)
                .Take(MaxOtherResults)
                .ToListAsync(cancellationToken);
        }

        if (FoundNothing && User.Can(Permissions.ViewProducts))
            SimilarProducts = await Dashboard.Products.SimilarProducts.FindAsync(db, titles, Search, cancellationToken);
    }
}
