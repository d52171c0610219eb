namespace ProductPlatform.Messaging.Contracts;

/// <summary>The names of the platform's events. They are sent as the AMQP property <c>type</c> and as the routing key.</summary>
public static class EventNames
{
    public const string ProductCreated = "product_created";

    /// <summary>A product's title or image changed.</summary>
    public const string ProductUpdated = "product_updated";

    /// <summary>A product was deleted or hidden. It can return, but no other product gets its ID.</summary>
    public const string ProductDeleted = "product_deleted";

    /// <summary>A user or a visitor liked a product. The message ID identifies the like.</summary>
    public const string ProductLiked = "product_liked";

    /// <summary>A visitor removed a like.</summary>
    public const string ProductUnliked = "product_unliked";

    /// <summary>The identity of the shop, a text page or the name of a category changed.</summary>
    public const string ShopChanged = "shop_changed";

    /// <summary>A text page was saved or deleted.</summary>
    public const string PageChanged = "page_changed";

    /// <summary>Visitors viewed products, clicked their buttons or searched.</summary>
    public const string VisitsCounted = "visits_counted";

    /// <summary>Visitors came to the shop, from another site or directly.</summary>
    public const string ArrivalsCounted = "arrivals_counted";
}
