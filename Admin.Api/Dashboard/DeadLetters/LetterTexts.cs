using ProductPlatform.Messaging.Contracts;

namespace Admin.Api.Dashboard.DeadLetters;

/// <summary>Names queues and events as the owner knows them.</summary>
internal static class LetterTexts
{
    internal static string NameQueue(string queue) => queue == Topology.MainQueue ? T("To the shop") : T("To the dashboard");

    /// <summary>An event of another producer keeps its name.</summary>
    internal static string NameEvent(string name) =>
        name switch
        {
            EventNames.ProductCreated => T("A product was added or shown"),
            EventNames.ProductUpdated => T("A product was changed"),
            EventNames.ProductDeleted => T("A product was hidden or deleted"),
            EventNames.ProductLiked => T("A product was liked"),
            EventNames.ProductUnliked => T("A like was removed"),
            EventNames.ShopChanged => T("The shop’s settings or pages were changed"),
            EventNames.PageChanged => T("A text page was changed"),
            EventNames.VisitsCounted or EventNames.ArrivalsCounted => T("Visits were counted"),
            "" => T("Message without an event"),
            _ => name,
        };
}
