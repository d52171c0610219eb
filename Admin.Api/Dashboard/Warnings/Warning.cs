using Admin.Data.Consistency;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.Messaging.Receiving;

namespace Admin.Api.Dashboard.Warnings;

/// <summary>A failed health check as the owner reads it: what it means, and the next step.</summary>
/// <param name="Products">The IDs of the products that it concerns.</param>
internal sealed record Warning(string Meaning, string Step, IReadOnlyList<int> Products)
{
    /// <summary>The key of the <see cref="StuckMessage"/> list in the data of a check.</summary>
    internal const string StuckKey = "stuck";

    internal const string Consistency = "consistency";

    private static string AskNow => T("Send the details below to the operator of the server.");
    private static string AskLater => T("If this warning stays for ten minutes, send the details below to the operator of the server.");

    internal static string NameCheck(string name) =>
        name switch
        {
            "database" => T("Database"),
            "messaging" => T("Messaging"),
            "outbox" => T("Outbox"),
            "queues" => T("Queues"),
            "delivery" => T("Delivery of events"),
            Consistency => T("Comparison with the shop"),
            "pictures" => T("Pictures"),
            "mail" => T("Mail server"),
            "self" => T("Self"),
            _ => name,
        };

    /// <param name="differences">What the last comparison with the shop has found.</param>
    internal static List<Warning> Explain(string check, HealthReportEntry entry, IEnumerable<Difference> differences)
    {
        List<Warning> warnings = check switch
        {
            Consistency => [.. Explain(differences)],
            _ => [.. Explain(entry.Data.GetValueOrDefault(StuckKey) as IEnumerable<StuckMessage> ?? [])],
        };
        return warnings.Count > 0 ? warnings : [Explain(check)];
    }

    private static Warning Explain(string check) =>
        check switch
        {
            "database" => new(T("Changes can’t be saved at the moment."), AskNow, []),
            "messaging" or "outbox" or "queues" or "delivery" => new(
                T("Your changes are saved, but they may reach the shop late."),
                AskLater,
                []
            ),
            Consistency => new(T("The shop and the dashboard may differ."), AskLater, []),
            "pictures" => new(T("Photos can’t be uploaded, and the shop may not show them."), AskNow, []),
            "mail" => new(T("Invitations, password links and weekly mails aren’t sent."), AskNow, []),
            _ => new(T("The shop runs, but one of its parts has trouble."), AskLater, []),
        };

    /// <summary>The name of a queue begins with its receiver.</summary>
    private static IEnumerable<Warning> Explain(IEnumerable<StuckMessage> stuck) =>
        from message in stuck
        group message.ProductId by message.Queue.StartsWith("main", StringComparison.Ordinal) into ids
        let meaning = ids.Key
            ? T("A change is saved, but the shop can’t apply it yet. It keeps trying.")
            : T("Likes or visits haven’t been counted yet. The dashboard keeps trying.")
        select new Warning(meaning, AskLater, [.. ids.Where(id => id > 0).Distinct()]);

    private static IEnumerable<Warning> Explain(IEnumerable<Difference> differences) =>
        from difference in differences
        where difference.Cause != DifferenceCause.InTransit
        group difference by Explain(difference) into found
        let products = found.Where(row => row.Kind is SubjectKind.Product or SubjectKind.Like).Select(row => row.SubjectId)
        select new Warning(found.Key.Meaning, found.Key.Step, [.. products.Distinct().Order()]);

    private static (string Meaning, string Step) Explain(Difference difference)
    {
        var meaning = difference switch
        {
            { Kind: SubjectKind.Like } => T("The shop and the dashboard count different numbers of likes."),
            { Cause: DifferenceCause.MainIsAhead } => T("The shop has a newer version than the dashboard, and may ignore your changes."),
            { Kind: SubjectKind.Product } => T("The shop doesn’t show the last change of a product."),
            _ => T("The shop doesn’t show the last change of its settings, categories or pages."),
        };
        return (meaning, difference.Cause is DifferenceCause.Lost or DifferenceCause.Locked ? AskLater : AskNow);
    }
}
