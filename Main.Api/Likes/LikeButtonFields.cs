using Main.Api.Catalogue;

namespace Main.Api.Likes;

/// <summary>The hidden fields of a like button's form, which describe the page that contains it.</summary>
/// <param name="Alone">Whether the button is on the page of a product.</param>
/// <param name="Mine">Whether the button is on the page "My likes".</param>
internal sealed record LikeButtonFields(string? Q, string? Category, string? Sort, int Page, bool Alone, bool Mine)
{
    private const int MaxBytes = 64 * 1024;

    /// <summary>The products of the shared list that contains the button.</summary>
    internal string? Products { get; private init; }

    /// <summary>The <see cref="ProductFilter.Text"/> of the list that contains the button.</summary>
    internal string? Filter { get; private init; }

    /// <summary>The first day of the list of new products that contains the button.</summary>
    internal DateOnly? Since { get; private init; }

    /// <summary>The other product on whose page the button is.</summary>
    internal int? Beside { get; private init; }

    /// <summary>Whether a first like counts only after the cookie has come back. Programs that post without this field get one answer.</summary>
    internal bool ChecksCookie { get; private init; }

    /// <summary>Returns null if the form can't be read. <c>[FromForm]</c> would refuse the script's requests, which have no body.</summary>
    public static async ValueTask<LikeButtonFields?> BindAsync(HttpContext context)
    {
        IFormCollection form;
        try
        {
            await FormText.CheckAsync(context.Request, MaxBytes, context.RequestAborted);
            form = context.Request.HasFormContentType ? await context.Request.ReadFormAsync(context.RequestAborted) : FormCollection.Empty;
        }
        catch (Exception exception) when (exception is InvalidDataException or IOException)
        {
            return null;
        }

        return new LikeButtonFields(
            Read("q"),
            Read("category"),
            Read("sort"),
            int.TryParse(Read("page"), CultureInfo.InvariantCulture, out var page) ? page : 1,
            IsTrue("alone"),
            IsTrue("mine")
        )
        {
            Products = Read("products"),
            Filter = Read("filter"),
            Since = Arrivals.Parse(Read(Arrivals.Argument)),
            Beside = int.TryParse(Read("beside"), NumberStyles.None, CultureInfo.InvariantCulture, out var beside) ? beside : null,
            ChecksCookie = IsTrue("check"),
        };

        string? Read(string name) => form[name] is [var first, ..] ? first : null;

        bool IsTrue(string name) => bool.TryParse(Read(name), out var value) && value;
    }

    internal string GetReturnUrl(int product)
    {
        if (Alone)
            return Beside is { } other ? $"/products/{other}#p{product}" : $"/products/{product}";

        var list = Mine
            ? CatalogueQuery.MyLikes(SharedList.Parse(Products), Sort, Page)
            : CatalogueQuery.From(Q, Category, Sort, Page, ProductFilter.Parse(Filter)) with
            {
                Since = Since,
            };
        return list.GetUrl(product);
    }
}
