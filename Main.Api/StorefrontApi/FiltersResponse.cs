using Main.Api.Catalogue;

namespace Main.Api.StorefrontApi;

/// <param name="Products">The length of the filtered list.</param>
/// <param name="Attributes">The attributes that the shop offers as filters, in its order.</param>
internal sealed record FiltersResponse(int Products, IReadOnlyList<FilterResponse> Attributes);

/// <param name="Values">The values with the most products come first. Those without any are left out, unless they are chosen.</param>
internal sealed record FilterResponse(string Name, IReadOnlyList<FilterValueResponse> Values)
{
    internal static FilterResponse From(AttributeCounts attribute) =>
        new(
            attribute.Name,
            [
                .. attribute
                    .Values.OrderByDescending(value => value.Products)
                    .Select(value => new FilterValueResponse(value.Value, value.Products)),
            ]
        );
}

/// <param name="Products">The length of the list if this were the only value chosen for its name.</param>
internal sealed record FilterValueResponse(string Value, int Products);
