using System.Net;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace ProductPlatform.Bench.Limits;

/// <summary>Limit L1. Uses only Kestrel to send the same response to every request.</summary>
internal static class HttpLimit
{
    /// <param name="port">The port on the loopback interface.</param>
    /// <param name="answerFile">The path of a <see cref="FixedAnswer"/> as JSON.</param>
    internal static async Task RunAsync(int port, string answerFile, CancellationToken cancellationToken)
    {
        var answer = JsonSerializer.Deserialize<FixedAnswer>(await File.ReadAllBytesAsync(answerFile, cancellationToken))!;
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore();
        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Listen(IPAddress.Loopback, port);
        });
        var app = builder.Build();
        app.Run(context => AnswerAsync(context, answer));
        await app.StartAsync(cancellationToken);
        await Task.Delay(Timeout.Infinite, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static Task AnswerAsync(HttpContext context, FixedAnswer answer)
    {
        var response = context.Response;
        foreach (var (name, value) in answer.Headers)
            response.Headers[name] = value;
        response.ContentLength = answer.Body.Length;
        return response.BodyWriter.WriteAsync(answer.Body).AsTask();
    }
}
