using System.ComponentModel.DataAnnotations;

namespace Admin.Api.PythonPair.Products;

// These types only describe the API in the OpenAPI document. ProductInput reads the requests.

/// <summary>A product to create.</summary>
internal sealed record NewProduct(
    [property: Required, MaxLength(Product.MaxTextLength)] string Title,
    [property: Required, MaxLength(Product.MaxTextLength)] string Image
)
{
    /// <summary>The initial number of likes. The default is 0.</summary>
    [Range(0L, uint.MaxValue)]
    public long Likes { get; init; }
}

/// <summary>The new title and image of a product.</summary>
internal sealed record ProductChanges(
    [property: Required, MaxLength(Product.MaxTextLength)] string Title,
    [property: Required, MaxLength(Product.MaxTextLength)] string Image
);
