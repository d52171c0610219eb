using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Arranging;

/// <summary>The availability that a list shows for each product, as the text of a hidden field.</summary>
internal static class ShownStates
{
    internal static string Write(IEnumerable<Product> products) =>
        string.Join(',', products.Select(product => $"{product.Id}:{product.Content.Display.GetAvailability().GetName()}"));

    internal static Dictionary<int, Availability> Read(string? text)
    {
        Dictionary<int, Availability> states = [];
        foreach (var entry in text?.Split(',') ?? [])
        {
            if (
                entry.Split(':') is [var number, var name]
                && (Numbers.ParsePositive(number), AvailabilityTexts.Parse(name)) is ({ } id, { } state)
            )
            {
                states[id] = state;
            }
        }

        return states;
    }
}
