namespace ProductPlatform.Operations;

/// <summary>Runs services as child processes, for a restore on a machine that has no supervisor for them.</summary>
/// <param name="getProgram">Returns the program of a service, with its address in <see cref="AddressVariable"/>.</param>
public sealed class ChildServices(Func<Service, Command> getProgram) : IAsyncDisposable
{
    public const string AddressVariable = "ASPNETCORE_URLS";

    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(3);

    private readonly Dictionary<Service, Task> _running = [];
    private CancellationTokenSource _stop = new();

    /// <inheritdoc cref="IPlatform.StartAsync"/>
    public async Task StartAsync(IReadOnlyList<Service> services, CancellationToken cancellationToken)
    {
        foreach (var service in services.Except(_running.Keys).ToList())
            _running[service] = getProgram(service).RunAsync(_stop.Token);

        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
        var started = TimeProvider.System.GetTimestamp();
        foreach (var (service, program) in _running)
        {
            while (!await IsHealthyAsync(http, getProgram(service).EnvironmentVariables[AddressVariable]!, cancellationToken))
            {
                if (program.IsCompleted || TimeProvider.System.GetElapsedTime(started) > StartTimeout)
                    throw new OperationException($"{service.Program} doesn't start. {program.Exception?.InnerException?.Message}");
                await Task.Delay(TimeSpan.FromMilliseconds(200), cancellationToken);
            }
        }
    }

    /// <summary>Kills the services, which lose nothing by it.</summary>
    public async Task StopAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_running.Values).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _running.Clear();
        _stop.Dispose();
        _stop = new CancellationTokenSource();
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _stop.Dispose();
    }

    private static async Task<bool> IsHealthyAsync(HttpClient http, string address, CancellationToken cancellationToken)
    {
        try
        {
            using var response = await http.GetAsync($"{address}/health", cancellationToken);
            return response.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
