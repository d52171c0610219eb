using System.Text.Json;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Messaging.Contracts;

/// <summary>The state of a product at a version. The events "created" and "updated" have the same content.</summary>
/// <param name="Content">The content, or null if the product was deleted.</param>
/// <param name="Version">Increases with every change of the product. Null if the producer sends none;
/// the event is then newer than the stored product.</param>
public sealed record ProductEvent(int ProductId, ProductContent? Content, long? Version) : IIncomingEvent<ProductEvent>
{
    /// <summary>The members that <c>details</c> has in every version of the platform.</summary>
    private static readonly string[] FirstDetails = ["description", "price", "link", "sku", "category"];

    /// <summary>Events without a version must be applied in order of arrival.</summary>
    public static bool NeedsSingleConsumer => true;

    /// <summary>Without a version, only the order of arrival determines which event is newer.</summary>
    public bool IsOrdered => Version is null;

    /// <summary>Whether the message has the member <c>details</c>. Old producers never send it.</summary>
    public bool HasDetails { get; init; }

    public DisplayMembers Display { get; init; } = DisplayMembers.None;

    /// <summary>Returns the content after this event. Whatever the event doesn't contain stays as it is.</summary>
    public ProductContent ApplyTo(ProductContent stored)
    {
        if (Content is null)
            return stored;

        return Content with
        {
            Details = HasDetails ? Content.Details : stored.Details,
            Display = Display.ApplyTo(stored.Display),
        };
    }

    public static ProductEvent? Read(string? name, IncomingMessage message) =>
        name switch
        {
            EventNames.ProductCreated or EventNames.ProductUpdated => ReadSaved(message),
            EventNames.ProductDeleted => new ProductEvent(message.ReadId(), null, message.ReadVersion()),
            _ => null,
        };

    private static ProductEvent ReadSaved(IncomingMessage message)
    {
        // Unknown properties are ignored.
        var body = message.ReadObject();
        var id = IncomingMessage.ReadId(body);
        var details = ReadDetails(body);
        var display = ReadDisplay(body);
        var content = new ProductContent(ReadText(body, "title", ProductRules.Title), ReadText(body, "image", ProductRules.Image))
        {
            Details = details ?? ProductDetails.None,
            Display = display.ApplyTo(ProductDisplay.None),
        };
        return new ProductEvent(id, content, message.ReadVersion()) { HasDetails = details is not null, Display = display };
    }

    private static ProductDetails? ReadDetails(JsonElement body)
    {
        // An old producer can use this name for a value of its own, which is ignored like other unknown properties.
        if (!body.TryGetProperty("details", out var member) || member.ValueKind != JsonValueKind.Object)
            return null;

        try
        {
            var details = member.Deserialize<ProductDetails>(JsonSerializerOptions.Web)!;
            if (details.Link is null && member.TryGetProperty("contactLink", out var contact) && contact.ValueKind == JsonValueKind.String)
                details = details with { Link = contact.GetString() };

            Check(details, member);
            var isForeign = details == ProductDetails.None && !member.TryGetProperty("description", out _);
            return isForeign ? null : details;
        }
        catch (Exception exception) when (exception is JsonException or InvalidMessageException && !IsComplete(member))
        {
            return null;
        }
        catch (JsonException)
        {
            throw new InvalidMessageException("'details' is not valid. The price must be a decimal number, and the other values strings.");
        }
    }

    private static DisplayMembers ReadDisplay(JsonElement body)
    {
        if (!body.TryGetProperty("details", out var member) || member.ValueKind != JsonValueKind.Object)
            return DisplayMembers.None;

        try
        {
            return DisplayMembers.Read(member);
        }
        catch (InvalidMessageException) when (!IsComplete(member))
        {
            return DisplayMembers.None;
        }
    }

    /// <summary>Whether the producer follows the contract, which an old one with its own <c>details</c> doesn't know.</summary>
    private static bool IsComplete(JsonElement details) => FirstDetails.All(name => details.TryGetProperty(name, out _));

    private static string ReadText(JsonElement body, string name, TextRule rule)
    {
        if (!body.TryGetProperty(name, out var value) || value.ValueKind != JsonValueKind.String)
            throw new InvalidMessageException($"'{name}' is missing or not a string.");

        var text = value.GetString()!;
        Check(name, text, rule);
        return text;
    }

    private static void Check(ProductDetails details, JsonElement member)
    {
        foreach (var rule in ProductRules.Details)
        {
            if (rule.Read(details) is not { } text)
                continue;
            if (text.Length == 0)
                throw new InvalidMessageException($"'details.{rule.Name}' is empty. Send null for a missing value.");

            Check($"details.{rule.Name}", text, rule);
        }

        if (details.Price is not { } price)
            return;

        var written = member.EnumerateObject().Last(property => property.Name.Equals("price", StringComparison.OrdinalIgnoreCase));
        if (!Prices.IsValid(price) || !Prices.HasAllDigits(price, written.Value.ToString()))
            throw new InvalidMessageException($"'details.price' is not 0 to {Prices.Max} with up to {Prices.Decimals} decimal places.");
    }

    private static void Check(string name, string text, TextRule rule)
    {
        // The producer has stored the text already, so a null character is no reason to keep the product out of the shop.
        if (rule.Check(text).Except([FieldFault.NullCharacter]).ToList() is not [var fault, ..])
            return;

        throw new InvalidMessageException(
            fault switch
            {
                FieldFault.TooLong => $"'{name}' has more than {rule.MaxLength} characters.",
                FieldFault.NotLink => $"'{name}' is not an http, https, mailto or tel address.",
                _ => $"'{name}' is not valid Unicode.",
            }
        );
    }
}
