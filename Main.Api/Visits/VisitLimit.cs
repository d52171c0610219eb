namespace Main.Api.Visits;

/// <summary>
/// Limits the reports that count from one client address. It keeps no address, and its size is fixed: a hash with a random seed selects a
/// counter, which other addresses can share. All counters start again each hour.
/// </summary>
internal sealed class VisitLimit(IOptions<VisitOptions> options, TimeProvider time)
{
    private const int Counters = 1 << 20;

    private static readonly TimeSpan Period = TimeSpan.FromHours(1);

    private readonly ushort[] _counts = new ushort[Counters];
    private readonly Lock _lock = new();
    private long _started = time.GetTimestamp();

    /// <summary>Counts a report, unless a limit is reached. An address has one count for its searches and one for its arrivals.</summary>
    internal bool TryAdd(string address, Visit visit)
    {
        var limits = options.Value;
        ref var all = ref _counts[HashCode.Combine(address) & (Counters - 1)];
        ref var same = ref _counts[HashCode.Combine(address, visit.Kind, visit.Product) & (Counters - 1)];
        lock (_lock)
        {
            if (time.GetElapsedTime(_started) >= Period)
            {
                Array.Clear(_counts);
                _started = time.GetTimestamp();
            }

            if (IsReached(all, limits.AllPerHour) || IsReached(same, limits.SamePerHour))
                return false;

            // A counter without a limit stays unused, because it would raise those that share its place.
            if (limits.AllPerHour > 0)
                all++;
            if (limits.SamePerHour > 0)
                same++;
            return true;
        }
    }

    private static bool IsReached(int count, int limit) => limit > 0 && count >= limit;
}
