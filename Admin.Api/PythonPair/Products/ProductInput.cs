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
            throw new ApiException(ApiError.FromFields(new Dictionary<string, string[]> { ["non_field_errors"] = [sentence] }));

        var (input, faults) = Check(data, withLikes);
        return input ?? throw data.CreateException(faults);
    }

    /// <summary>Returns the input, or the faults by field, in the order of the fields.</summary>
    private static (ProductInput? Input, Dictionary<string, FieldFault[]> Faults) Check(RequestData data, bool withLikes)
    {
        FieldFault[] likesFaults = [];
        var title = TextField.Read(data["title"], out var titleFaults);
        var image = TextField.Read(data["image"], out var imageFaults);
        var likes = withLikes ? CountField.Read(data["likes"], data.IsForm, out likesFaults) : 0;

        var faults = new (string Field, FieldFault[] Faults)[] { ("title", titleFaults), ("image", imageFaults), ("likes", likesFaults) }
            .Where(field => field.Faults.Length > 0)
            .ToDictionary(field => field.Field, field => field.Faults);
        return (faults.Count == 0 ? new ProductInput(title, image, likes) : null, faults);
    }
}
