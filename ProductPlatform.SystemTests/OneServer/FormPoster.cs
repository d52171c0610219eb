using System.Net;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>Posts forms to the dashboard and to the shop without a pause for the restart of a service. No request is repeated.</summary>
internal static class FormPoster
{
    /// <summary>Keeps the likes below the shop's limit of 600 in a minute.</summary>
    private static readonly TimeSpan Pace = TimeSpan.FromMilliseconds(150);

    /// <summary>Runs a command on the server while the forms are posted, and returns its output.</summary>
    public static async Task<string> RunWhilePostingAsync(this TestHost host, string command, PublicShop shop)
    {
        using var staff = await shop.SignInAsync();
        using var visitor = new Visitor(shop.Address);
        // A browser repeats a request if the web server has just closed a kept connection, but HttpClient doesn't.
        staff.Http.DefaultRequestHeaders.ConnectionClose = true;
        visitor.Http.DefaultRequestHeaders.ConnectionClose = true;
        visitor.Http.DefaultRequestHeaders.Accept.ParseAdd("application/json");
        var token = await staff.TokenAsync();

        var running = host.RunAsync(command);
        var adding = RepeatAsync(AddProductAsync, HttpStatusCode.Redirect, running);
        var liking = RepeatAsync(
            () => visitor.PostWithoutTokenAsync($"/products/{shop.ProductId}/like", ("from", "form")),
            HttpStatusCode.OK,
            running
        );
        await Task.WhenAll(running, adding, liking);

        // One visitor has one like, however often they send it.
        shop.Likes++;
        shop.Products += await adding;
        return await running;

        async Task<HttpResponseMessage> AddProductAsync()
        {
            var response = await staff.PostWithoutTokenAsync(
                "/admin/products/add",
                ("title", $"Mug {Guid.NewGuid():n}"),
                ("image", "/pictures/mug.svg"),
                ("__RequestVerificationToken", token)
            );
            // The next page removes the cookie with the message.
            if (response.Headers.Location is { } next)
                await staff.ReadAsync(next.OriginalString);
            return response;
        }
    }

    private static async Task<int> RepeatAsync(Func<Task<HttpResponseMessage>> postAsync, HttpStatusCode expected, Task until)
    {
        using var timer = new PeriodicTimer(Pace);
        var count = 0;
        do
        {
            using var response = await postAsync();
            Assert.True(
                response.StatusCode == expected,
                $"{DateTime.UtcNow:HH:mm:ss} {response.RequestMessage!.RequestUri}: {response.StatusCode}"
            );
            count++;
        } while (!until.IsCompleted && await timer.WaitForNextTickAsync());

        return count;
    }
}
