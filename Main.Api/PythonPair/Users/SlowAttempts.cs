using Polly.Timeout;

namespace Main.Api.PythonPair.Users;

/// <summary>
/// The unanswered attempts of one request to Admin. An attempt continues after its timeout, while the next one starts, and the first answer
/// is used. A busy Admin would otherwise begin each attempt and finish none.
/// </summary>
/// <remarks>
/// Hedging can't replace this class while <c>AdminUsers:Resilience</c> configures the standard pipeline. It has no delay after a failure and
/// at most ten further attempts, and a circuit breaker counts a slow attempt only if its timeout cancels it.
/// </remarks>
internal sealed class SlowAttempts(CancellationToken end)
{
    private static readonly HttpRequestOptionsKey<SlowAttempts> Key = new(nameof(SlowAttempts));

    private readonly List<Task<HttpResponseMessage>> _running = [];

    private CancellationToken End => end;

    private async Task<HttpResponseMessage> TakeFirstAsync(CancellationToken cancellationToken)
    {
        var first = await Task.WhenAny(_running).WaitAsync(cancellationToken);
        _running.Remove(first);
        return await first;
    }

    /// <summary>Precedes the resilience pipeline. After its last attempt, it waits for an answer until the total timeout.</summary>
    internal sealed class RequestHandler(TimeSpan totalTimeout) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            ending.CancelAfter(totalTimeout);
            var attempts = new SlowAttempts(ending.Token);
            request.Options.Set(Key, attempts);
            try
            {
                return await SendOrWaitAsync();
            }
            catch (OperationCanceledException exception) when (!cancellationToken.IsCancellationRequested)
            {
                throw new TimeoutRejectedException($"Admin has not answered within {totalTimeout}.", totalTimeout, exception);
            }
            finally
            {
                await ending.CancelAsync();
            }

            async Task<HttpResponseMessage> SendOrWaitAsync()
            {
                try
                {
                    return await base.SendAsync(request, cancellationToken);
                }
                catch (TimeoutRejectedException) when (attempts._running.Count > 0)
                {
                    return await attempts.TakeFirstAsync(ending.Token);
                }
            }
        }
    }

    /// <summary>Follows the resilience pipeline. It starts an attempt, and returns the first answer to any.</summary>
    internal sealed class AttemptHandler(int maxResponseBytes) : DelegatingHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (!request.Options.TryGetValue(Key, out var attempts))
                return base.SendAsync(request, cancellationToken);

            attempts._running.Add(SendCopyAsync(request, attempts.End));
            return attempts.TakeFirstAsync(cancellationToken);
        }

        /// <summary>Reads the whole answer, so that one that isn't used holds no connection.</summary>
        private async Task<HttpResponseMessage> SendCopyAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            using var copy = new HttpRequestMessage(request.Method, request.RequestUri);
            foreach (var (name, values) in request.Headers)
                copy.Headers.TryAddWithoutValidation(name, values);
            var response = await base.SendAsync(copy, cancellationToken);
            await response.Content.LoadIntoBufferAsync(maxResponseBytes, cancellationToken);
            return response;
        }
    }
}
