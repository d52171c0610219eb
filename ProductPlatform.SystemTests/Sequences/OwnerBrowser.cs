using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Sequences;

/// <summary>What happens to the request that confirms an action. None of these may change its effect.</summary>
internal enum Delivery
{
    Once,
    Twice,

    /// <summary>The button is pressed again while the first request saves.</summary>
    DoubleClick,

    /// <summary>The browser's connection ends before the commit, and the owner sends the form again.</summary>
    Aborted,

    /// <summary>The connection to the database ends before the commit, and the owner sends the form again.</summary>
    Killed,
}

/// <summary>Opens and sends the dashboard's forms over an unreliable connection.</summary>
internal sealed class OwnerBrowser(Visitor visitor, string database)
{
    internal Visitor Visitor => visitor;

    internal Delivery Delivery { get; set; }

    /// <summary>The forms that the dashboard has accepted, with the addresses to which they led.</summary>
    internal List<(PageForm Form, string Location)> Accepted { get; } = [];

    internal async Task<PageForm?> FindAsync(string address, string selector) =>
        PageForm.Find(await visitor.ReadAsync(address), address, selector);

    internal async Task<PageForm> OpenAsync(string address, string selector = "") =>
        await FindAsync(address, selector) ?? throw new InvalidOperationException($"{address} has no form{selector}.");

    /// <summary>Returns the form of the list with ticked products, as the button for this address sends it.</summary>
    internal async Task<PageForm> SelectAsync(string action, IEnumerable<int> ids) =>
        (await OpenAsync($"/admin/products?q={ids.First()}", "#bulk") with { Action = action }).With([
            .. ids.Select(id => ("id", $"{id}")),
        ]);

    /// <summary>Sends a form that saves nothing, and returns a form of the page that follows.</summary>
    internal async Task<PageForm?> ContinueAsync(PageForm form, string selector) =>
        PageForm.Find((await form.SendAsync(visitor)).Page, form.Action, selector);

    internal async Task<FormAnswer> ConfirmAsync(PageForm form)
    {
        var first = Delivery switch
        {
            Delivery.Once => null,
            Delivery.Twice => await form.SendAsync(visitor),
            _ => await InterruptAsync(form),
        };
        var answer = await form.SendAsync(visitor);
        Assert.True(answer.Status is 200 or 302, $"{form.Action} returned status {answer.Status}.");
        if (first is { Status: 302 })
            Assert.Equal(first.Location, answer.Location);
        if (answer.Location is { } location)
            Accepted.Add((form, location));
        return answer;
    }

    /// <summary>Returns null if the browser got no answer.</summary>
    private async Task<FormAnswer?> InterruptAsync(PageForm form)
    {
        using var abort = new CancellationTokenSource();
        List<Task<FormAnswer>> requests = [];
        await using (var held = await HeldLock.TakeCounterAsync(database))
        {
            requests.Add(form.SendAsync(visitor, abort.Token));
            var connection = await held.WaitAtCounterAsync(requests[0]);
            if (Delivery == Delivery.DoubleClick)
                requests.Add(form.SendAsync(visitor));
            else if (Delivery == Delivery.Aborted)
                await abort.CancelAsync();
            else if (connection is { } id)
                await held.KillAsync(id);
        }

        try
        {
            return (await Task.WhenAll(requests))[^1];
        }
        catch (OperationCanceledException) when (abort.IsCancellationRequested)
        {
            return null;
        }
    }
}
