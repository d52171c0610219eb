namespace ProductPlatform.Server.Monitoring;

/// <summary>Tells an outside service that all is well. That service warns the owner when the requests stop, as those of a dead machine do.</summary>
internal static class Heartbeat
{
    private const string Subject = "Heartbeat";

    /// <summary>Has the reason while the requests fail.</summary>
    private const string FailureFile = $"{Paths.Runtime}/heartbeat-failure";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(20);

    public static async Task SendAsync(ServerOptions options, CancellationToken cancellationToken)
    {
        if (options.HeartbeatUrl is not { Length: > 0 } address)
            return;

        Disk.CreatePrivateFolder(Paths.Runtime);
        AtomicFile.Write(FailureFile, await RequestAsync(address, cancellationToken) ?? "");
    }

    /// <summary>A failure is only a note, because a problem would stop the requests.</summary>
    public static Finding Describe(ServerOptions options, bool hasProblem)
    {
        if (string.IsNullOrEmpty(options.HeartbeatUrl))
            return Finding.Ok(Subject, "off; with Server__HeartbeatUrl, an outside service reports a dead server");
        if (hasProblem)
            return Finding.Ok(Subject, "NOT sent until the problems are solved, so that your monitor warns you");
        return Files.Read(FailureFile) is [_, ..] reason
            ? DescribeFailure(reason)
            : Finding.Ok(Subject, "sent each minute while all is well");
    }

    internal static Finding DescribeFailure(string reason) =>
        Finding.Note(
            Subject,
            $"The request has failed ({reason}).",
            new Remedy("sudo productplatform watch").After($"Check Server__HeartbeatUrl in {Paths.Settings}")
        );

    /// <returns>The reason of a failure, without the path of the address, which is a secret. Null after a success.</returns>
    internal static async Task<string?> RequestAsync(string address, CancellationToken cancellationToken)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out var url))
            return "it is not an address";

        try
        {
            using var http = new HttpClient { Timeout = Timeout };
            using var response = await http.GetAsync(url, HttpCompletionOption.ResponseHeadersRead, cancellationToken);
            return response.IsSuccessStatusCode ? null : $"status {(int)response.StatusCode}";
        }
        catch (HttpRequestException exception)
        {
            return exception.GetBaseException().Message;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            return "no answer";
        }
    }
}
