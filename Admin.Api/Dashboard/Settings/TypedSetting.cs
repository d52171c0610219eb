using Admin.Importing.Fields;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using ProductPlatform.Catalogue;
using ProductPlatform.Text.Links;

namespace Admin.Api.Dashboard.Settings;

/// <summary>The text in the field of a setting. Each method returns the value to store, and adds the errors of the field.</summary>
/// <param name="shop">The settings that were read so far.</param>
internal sealed class TypedSetting(TextSettingRule rule, string label, string typed, ShopIdentity shop, ModelStateDictionary state)
{
    internal string? ReadLine(bool isRequired = false) => isRequired ? Check(typed) : CheckOptional(typed);

    internal string? ReadParagraphs()
    {
        var text = typed.ReplaceLineEndings("\n").Replace('\t', ' ').Trim();
        CheckOptional(text.Replace('\n', ' '));
        return text == "" ? null : text;
    }

    internal string? ReadChoice(Func<string, bool> isOffered, string error) =>
        typed == "" ? null
        : isOffered(typed) ? ReadRequiredChoice(error)
        : Refuse(error);

    internal string? ReadRequiredChoice(string error) => rule.Allows(typed) ? typed : Refuse(error);

    /// <summary>Whole photos are a setting of their own, and leave the shape as it is.</summary>
    internal string? ReadShape() =>
        typed == ShopIdentity.WholeShape ? shop.TileShape : ReadRequiredChoice(T("Choose a shape from the list."));

    internal string? ReadLink()
    {
        var link = CheckOptional(TypedLinks.Complete(typed, shop.Country));
        if (link is not null && !ShopIdentity.IsDefaultLink(link))
            state.AddModelError(rule.Name, FieldErrors.NotLink(label, link));
        return link;
    }

    internal string? ReadColor()
    {
        var color = typed.Trim().ToLowerInvariant();
        if (color is "" or AccentColor.Default)
            return null;
        if (!rule.Allows(color))
            return Refuse(T("Enter a colour such as {0}.", AccentColor.Default));

        var readable = AccentColor.ForButtons(color);
        if (readable != color)
        {
            // The field then shows the darker shade instead of the submitted color.
            state.Remove(rule.Name);
            state.AddModelError(
                rule.Name,
                T("White text on {0} is hard to read. Save again to use the darker {1}, or choose another colour.", color, readable)
            );
        }

        return readable;
    }

    private string? CheckOptional(string text) => string.IsNullOrWhiteSpace(text) ? null : Check(text);

    private string? Check(string text) => state.CheckText(rule.Name, label, text, rule.MaxLength, countsCodePoints: true);

    private string? Refuse(string error)
    {
        state.AddModelError(rule.Name, error);
        return rule.Read(shop);
    }
}
