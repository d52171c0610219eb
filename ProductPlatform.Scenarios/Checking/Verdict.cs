using System.Diagnostics;
using Admin.Data;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Scenarios.Injection;
using ProductPlatform.Scenarios.Traffic;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Scenarios.Checking;

/// <summary>Compares the two databases, the queues and the responses of the clients after the run.</summary>
internal sealed record Verdict(
    int Stored,
    long Counted,
    long Lost,
    long Double,
    int WrongHearts,
    int WrongTotals,
    int Different,
    int LostChanges,
    int RepeatedChanges,
    int StoredRefusals,
    int WronglyNotFound,
    IReadOnlyDictionary<string, int> Pending,
    int PoisonMissing,
    int PoisonDuplicates,
    int UnexpectedDeadLetters,
    ForeignLikes Foreign
)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(100);

    /// <summary>Whether likes and changes were stored, nothing is lost or duplicated, and all times are within their limits.</summary>
    internal bool Succeeded => Stored > 0 && HasChanges && IsComplete && Foreign.IsComplete && IsInTime;

    /// <summary>The time from the last fault until the data was consistent, except for messages without an ID.</summary>
    private TimeSpan Converged { get; init; }

    /// <summary>The time from the last fault until all messages were acknowledged.</summary>
    private TimeSpan Settled { get; init; }

    private bool IsInTime { get; init; }

    private bool HasChanges { get; init; }

    /// <summary>Null for a run without reports of visits.</summary>
    private VisitBalance? Visits { get; init; }

    private bool IsComplete =>
        Lost == 0
        && Double == 0
        && WrongHearts == 0
        && WrongTotals == 0
        && Different == 0
        && LostChanges == 0
        && RepeatedChanges == 0
        && StoredRefusals == 0
        && WronglyNotFound == 0
        && Visits is null or { Accepted: > 0, Lost: 0, TooMany: 0 }
        && Pending.Count == 0
        && PoisonMissing == 0
        && PoisonDuplicates == 0
        && UnexpectedDeadLetters == 0;

    /// <summary>Checks the data repeatedly until it is consistent and every message is acknowledged, or until the timeout.</summary>
    /// <param name="control">Runs <c>rabbitmqctl</c>; null for the servers of the scenario.</param>
    internal static async Task<Verdict> CheckAsync(
        Scenario scenario,
        RequestLoad load,
        Tamperer tamperer,
        ForeignProducer? foreign,
        ChaosOptions options,
        Func<string[], Task<string>>? control = null,
        ReportedVisits? visits = null
    )
    {
        var started = Stopwatch.GetTimestamp();
        TimeSpan? converged = null;
        var acknowledged = false;
        while (true)
        {
            TimeSpan elapsed;
            Verdict verdict;
            try
            {
                var pending = await Backlog.CountAsync(scenario, tamperer.Poison);
                elapsed = Stopwatch.GetElapsedTime(started);
                verdict = await CompareAsync(scenario, load, tamperer, foreign, pending) with
                {
                    Visits = visits is null ? null : await visits.CompareAsync(scenario),
                };
            }
            catch (Exception exception)
                when (DatabaseFailure.IsDatabaseError(exception) && Stopwatch.GetElapsedTime(started) <= options.GiveUpAfter)
            {
                // The database can still be recovering from the last fault.
                await Task.Delay(Pause);
                continue;
            }

            converged = verdict.IsComplete ? converged ?? elapsed : null;
            if (acknowledged || elapsed > options.GiveUpAfter)
            {
                return verdict with
                {
                    Converged = converged ?? elapsed,
                    Settled = elapsed,
                    HasChanges = load.AcceptedChanges > 0,
                    IsInTime = converged <= options.ConvergeWithin && elapsed <= options.ConvergeWithin + options.WithoutIdWithin,
                };
            }

            // Check once more after the acknowledgements, because a like can have been counted twice in the meantime.
            acknowledged =
                verdict.IsComplete
                && verdict.Foreign.Lost == 0
                && await Backlog.IsAcknowledgedAsync(scenario, control ?? scenario.Servers.RabbitMqCtlAsync);
            await Task.Delay(Pause);
        }
    }

    private static async Task<Verdict> CompareAsync(
        Scenario scenario,
        RequestLoad load,
        Tamperer tamperer,
        ForeignProducer? foreign,
        IReadOnlyDictionary<string, int> pending
    )
    {
        await using var admin = scenario.OpenAdmin();
        await using var main = scenario.OpenMain();
        var products = await admin.Products.AsNoTracking().ToDictionaryAsync(product => product.Id);
        var copies = await main
            .Products.AsNoTracking()
            .Where(product => product.DeletedAt == null)
            .ToDictionaryAsync(product => product.Id);
        var counts = await main
            .Likes.GroupBy(like => like.ProductId)
            .Select(group => new
            {
                group.Key,
                All = group.Count(),
                OfUsers = group.Count(like => like.UserId != null),
            })
            .ToListAsync();
        var likes = counts.ToDictionary(count => count.Key, count => count.All);
        var likesOfUsers = counts.ToDictionary(count => count.Key, count => count.OfUsers);

        // Foreign likes have no rows in Main.
        var users = products.Values.Where(product => foreign?.Likes.ContainsKey(product.Id) != true).ToList();
        var balance = users.Select(product => (long)(product.Likes - product.InitialLikes) - likes.GetValueOrDefault(product.Id)).ToList();
        var stored = likes.Values.Sum();
        return new Verdict(
            Stored: stored,
            Counted: users.Sum(product => (long)(product.Likes - product.InitialLikes)),
            Lost: balance.Where(difference => difference < 0).Sum(difference => -difference)
                + load.AcceptedLikes.Sum(like => Math.Max(0, like.Value - likesOfUsers.GetValueOrDefault(like.Key))),
            Double: balance.Where(difference => difference > 0).Sum()
                + likesOfUsers.Sum(like =>
                    Math.Max(
                        0,
                        like.Value - load.AcceptedLikes.GetValueOrDefault(like.Key) - load.DoubtfulLikes.GetValueOrDefault(like.Key)
                    )
                ),
            WrongHearts: await load.Visitors.CountWrongAsync(main),
            WrongTotals: copies.Values.Count(copy => copy.Likes != likes.GetValueOrDefault(copy.Id)),
            Different: products
                .Keys.Union(copies.Keys)
                .Count(id =>
                    !(products.TryGetValue(id, out var product) && copies.TryGetValue(id, out var copy) && product.Content == copy.Content)
                ),
            LostChanges: load.Acknowledged.Count(expected =>
                expected.Value != (products.TryGetValue(expected.Key, out var product) ? product.Content : null)
            ),
            RepeatedChanges: await CountRepeatedAsync(admin),
            StoredRefusals: (await admin.ProductHistory.Select(entry => entry.Title).ToListAsync()).Intersect(load.RefusedTitles).Count(),
            WronglyNotFound: load.WronglyNotFoundChanges,
            Pending: pending,
            PoisonMissing: tamperer.Poison.Missing,
            PoisonDuplicates: tamperer.Poison.Double,
            UnexpectedDeadLetters: tamperer.Poison.Unexpected,
            Foreign: ForeignLikes.From(foreign, products.Values)
        );
    }

    /// <summary>
    /// Returns the number of requests that were stored more than once. Each request has a different title, and each change has an entry in
    /// the history.
    /// </summary>
    private static Task<int> CountRepeatedAsync(AdminDbContext admin) =>
        admin
            .ProductHistory.Where(entry => entry.Kind != RevisionKind.Deleted && entry.Title.StartsWith(RequestLoad.TitlePrefix))
            .GroupBy(entry => entry.Title)
            .CountAsync(entries => entries.Count() > 1);

    internal void Describe(Report report, RequestLoad load, Tamperer tamperer)
    {
        report
            .Line("product changes accepted", load.AcceptedChanges)
            .Line("likes accepted", load.AcceptedLikes.Values.Sum())
            .Line("likes without a clear response", load.DoubtfulLikes.Values.Sum())
            .Line("likes stored", Stored)
            .Line("likes counted, without deleted products", Counted)
            .Line("likes lost", Lost)
            .Line("likes counted twice, or although the response was 503", Double)
            .Line("hearts of visitors in the wrong state", WrongHearts)
            .Line("wrong totals in the shop", WrongTotals)
            .Line("products different in the two databases", Different)
            .Line("accepted changes lost", LostChanges)
            .Line("product changes stored more than once", RepeatedChanges)
            .Line("product changes stored although the response was 503", StoredRefusals)
            .Line("product changes with a wrong 404 response", WronglyNotFound)
            .Line("messages still waiting", Pending.Values.Sum())
            .Lines(Pending)
            .Line("invalid messages sent", tamperer.Poison.Sent)
            .Line("invalid messages not in the dead-letter queues", PoisonMissing)
            .Line("messages of 8 MB rejected by the broker", tamperer.Poison.Refused)
            .Line("messages of 8 MB dead-lettered more than once", PoisonDuplicates)
            .Line("valid messages in the dead-letter queues", UnexpectedDeadLetters);
        Foreign.Describe(report);
        if (Visits is not null)
        {
            report
                .Line("reports of visits accepted", Visits.Accepted)
                .Line("visits lost by a process that wasn't killed", Visits.Lost)
                .Line("visits lost with a killed process, which is allowed", Visits.LostByKill)
                .Line("visits counted too often", Visits.TooMany);
        }

        report
            .Line("time from the last fault to consistent data", Report.Seconds(Converged))
            .Line("time from the last fault to the last acknowledgement", Report.Seconds(Settled));
    }
}
