using System.Diagnostics;
using System.Text;
using ProductPlatform.Load.Bench.Measuring;

namespace ProductPlatform.Load.Bench.Limits;

/// <summary>Limit L5. Uses only HttpClient to post the lines of a file, one after another.</summary>
internal static class PostLimit
{
    internal static async Task<Sample> RunAsync(Uri address, string file)
    {
        var bodies = Array.ConvertAll(await File.ReadAllLinesAsync(file), Encoding.UTF8.GetBytes);
        using var http = new HttpClient();
        // In the first pass, .NET optimizes the code.
        await PostAsync(http, address, bodies);
        return await PostAsync(http, address, bodies);
    }

    private static async Task<Sample> PostAsync(HttpClient http, Uri address, byte[][] bodies)
    {
        var cpu = ProcessUsage.OwnCpuSeconds();
        var started = Stopwatch.GetTimestamp();
        foreach (var body in bodies)
        {
            using var content = new ByteArrayContent(body);
            using var response = await http.PostAsync(address, content);
            response.EnsureSuccessStatusCode();
        }

        return new Sample(bodies.Length, Stopwatch.GetElapsedTime(started).TotalSeconds)
        {
            CpuSeconds = ProcessUsage.OwnCpuSeconds() - cpu,
        };
    }
}
