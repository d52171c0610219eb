using Main.Api.Catalogue;
using Main.Api.Likes;
using Main.Data.Browsing;

namespace Main.Api.Storefront;

/// <summary>A page with a list of products.</summary>
internal abstract class ListPage : PageModel
{
    internal CatalogueSummary Summary { get; private protected set; } = null!;

    internal CataloguePage Catalogue { get; private protected set; } = null!;

    /// <summary>The products of this page that the visitor likes.</summary>
    internal HashSet<int> Liked { get; private protected set; } = [];

    /// <summary>The outcome of the like that redirected to this page. It is used when scripts are disabled.</summary>
    internal LikeMessage? Message { get; private protected set; }
}
