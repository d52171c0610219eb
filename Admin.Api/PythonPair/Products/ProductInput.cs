using Admin.Api.PythonPair.Input;
using ProductPlatform.Catalogue;

namespace Admin.Api.PythonPair.Products;

internal sealed record ProductInput(string Title, string Image, ulong Likes)
{
    /// <summary>Changes only the fields that these clients know.</summary>
    internal ProductContent ApplyTo(ProductContent content) => content with { Title = Title, Image = Image };

    /// <param name="withLikes">Whether the product is new and has initial likes. A change ignores the field.</param>
    /// <exception cref="ApiException">The body or a field is invalid.</exception>
    internal static async Task<ProductInput> ReadAsync(HttpRequest request, bool withLikes, CancellationToken cancellationToken)
    {
        var data = await RequestBody.ReadAsync(request, cancellationToken);
        if (data.Error is { } sentence)
            throw new ApiException(ApiError.FromField("non_field_errors", sentence));

        string[] likesErrors = [];
        var title = TextField.Read(data["title"], ProductMembers.Title, out var titleErrors);
        var image = TextField.Read(data["image"], ProductMembers.Image, out var imageErrors);
        var likes = withLikes ? CountField.Read(data["likes"], data.IsForm, out likesErrors) : 0;

        var errors = new (string Field, string[] Errors)[] { ("title", titleErrors), ("image", imageErrors), ("likes", likesErrors) }
            .Where(field => field.Errors.Length > 0)
            .ToDictionary();
        return errors.Count == 0 ? new ProductInput(title, image, likes) : throw new ApiException(ApiError.FromFields(errors));
    }
}
