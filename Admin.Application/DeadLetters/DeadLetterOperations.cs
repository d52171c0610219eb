using Admin.Data.DeadLetters;
using Admin.Languages;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.DeadLetters;

namespace Admin.Application.DeadLetters;

/// <summary>The dead letters of an action: the selected ones, those that contain a text, or all.</summary>
/// <param name="Queue">One of <see cref="Queues"/>.</param>
/// <param name="Everything">Whether <paramref name="Search"/> applies instead of <paramref name="Ids"/>.</param>
public sealed record DeadLetterSelection(string Queue, IReadOnlyList<string> Ids, bool Everything, string? Search)
{
    /// <summary>The queues whose dead letters staff can see.</summary>
    public static readonly IReadOnlyList<string> Queues = [Topology.AdminQueue, Topology.MainQueue];

    public Predicate<DeadLetter> CreateFilter()
    {
        if (Everything)
            return letter => letter.Matches(Search ?? "");
        var ids = Ids.ToHashSet();
        return letter => ids.Contains(letter.Id);
    }

    internal AuditText Describe()
    {
        var letters =
            Everything ? AuditText.FromSearch(Search)
            : Ids is [var only] ? (AuditText)only
            : AuditPhrase.Selected.With(Ids.Count);
        return AuditPhrase.Labeled.With(Topology.DeadQueue(Queue), letters);
    }
}

/// <summary>
/// Replays and discards dead letters. A transaction can't hold the moves of the broker, so the audit entry is saved first, and the action
/// can't be cancelled. Call these methods outside of a transaction.
/// </summary>
public sealed class DeadLetterOperations(DeadLetterStore store, Replays replays, AuditLog audit)
{
    private static readonly TimeSpan OutcomesWithin = TimeSpan.FromSeconds(10);

    /// <returns>The ID of the stored report; null if no dead letter matches.</returns>
    /// <exception cref="BrokerUnavailableException">The message says what to do.</exception>
    public async Task<long?> ReplayAsync(Actor actor, DeadLetterSelection selection)
    {
        Authorize(actor, Permissions.ChangeDeadLetters, selection);
        var report = await audit.RunAsync(
            actor,
            AuditKind.DeadLetterReplayed,
            selection.Describe(),
            () => store.ReplayAsync(selection.Queue, selection.CreateFilter(), OutcomesWithin, CancellationToken.None),
            done => Describe(done.Letters.Count)
        );
        return report.Letters.Count > 0 ? await replays.AddAsync(selection.Queue, actor.Name, report, CancellationToken.None) : null;
    }

    /// <param name="limit">The number that the actor has confirmed. Dead letters beyond it stay.</param>
    /// <returns>The number of discarded dead letters.</returns>
    /// <exception cref="BrokerUnavailableException">The message says what to do.</exception>
    public Task<int> DiscardAsync(Actor actor, DeadLetterSelection selection, int limit)
    {
        Authorize(actor, Permissions.DeleteDeadLetters, selection);
        var filter = selection.CreateFilter();
        var left = limit;
        return audit.RunAsync(
            actor,
            AuditKind.DeadLetterDiscarded,
            selection.Describe(),
            () => store.DiscardAsync(selection.Queue, letter => left > 0 && filter(letter) && left-- > 0, CancellationToken.None),
            Describe
        );
    }

    private static void Authorize(Actor actor, string permission, DeadLetterSelection selection)
    {
        actor.Require(permission);
        if (!DeadLetterSelection.Queues.Contains(selection.Queue))
            throw new ForbiddenException($"Staff can't change the dead letters of the queue {selection.Queue}.");
    }

    private static AuditText Describe(int count) => count == 1 ? AuditPhrase.OneMessage : AuditPhrase.Messages.With(Numbers.Format(count));
}

public static class DeadLetterExtensions
{
    public static void AddDeadLetterOperations(this IHostApplicationBuilder builder)
    {
        builder.AddDeadLetters();
        builder.Services.AddScoped<Replays>();
        builder.Services.AddScoped<DeadLetterOperations>();
    }
}
