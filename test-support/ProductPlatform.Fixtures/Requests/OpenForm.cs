using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Requests;

/// <summary>A tab with a form. After a refusal, it continues with the form of the response.</summary>
internal sealed class OpenForm(Visitor visitor, PageForm form, string selector)
{
    /// <summary>The errors above the form.</summary>
    internal string Message { get; private set; } = "";

    /// <param name="input">The name of any input of the form.</param>
    internal static async Task<OpenForm> OpenAsync(Visitor visitor, string address, string input)
    {
        var selector = $":has([name='{input}'])";
        return new OpenForm(visitor, await PageForm.OpenAsync(visitor, address, selector), selector);
    }

    /// <summary>Returns null for a missing input, or for a box without a tick.</summary>
    internal string? Read(string name) => form.Fields.FirstOrDefault(input => input.Name == name).Value;

    internal OpenForm Type(string name, string value)
    {
        form = form.With((name, value));
        return this;
    }

    internal OpenForm Tick(string name, string value = "true")
    {
        form = form with { Fields = [(name, value), .. form.Fields.Where(input => input != (name, value))] };
        return this;
    }

    internal OpenForm Untick(string name, string value = "true")
    {
        form = form with { Fields = [.. form.Fields.Where(input => input != (name, value))] };
        return this;
    }

    /// <summary>Sends the form with the line breaks of a browser, and returns whether it was saved.</summary>
    internal async Task<bool> SendAsync()
    {
        var sent = form with { Fields = [.. form.Fields.Select(input => (input.Name, input.Value.ReplaceLineEndings("\r\n")))] };
        var answer = await sent.SendAsync(visitor);
        if (answer.Status == 302)
            return true;

        Assert.Equal(200, answer.Status);
        Message = string.Join('\n', PageForm.ReadTexts(answer.Page, ".flash.error p"));
        form = PageForm.Find(answer.Page, form.Action, selector)!;
        return false;
    }

    internal async Task SaveAsync() => Assert.True(await SendAsync(), Message);

    internal async Task AssertRefusedAsync(params string[] texts)
    {
        Assert.False(await SendAsync(), "The form was saved.");
        Assert.All(texts, text => Assert.Contains(text, Message, StringComparison.Ordinal));
    }
}
