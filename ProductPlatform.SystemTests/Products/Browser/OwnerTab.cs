using Microsoft.Playwright;

namespace ProductPlatform.SystemTests.Products.Browser;

/// <summary>A tab in which the owner opens, sends and leaves forms with drafts.</summary>
internal sealed class OwnerTab(IPage page)
{
    private string _address = "";

    internal IPage Page => page;

    /// <summary>The index of the form that was opened last.</summary>
    internal int Form { get; private set; }

    internal bool IsOpen { get; private set; }

    private ILocator SaveButton => page.Locator(":is([data-draft], [data-photos]) .actions button.primary");

    /// <summary>Returns false if the tab stays on the form that it shows.</summary>
    internal async Task<bool> OpenAsync(int form, string[] addresses)
    {
        if (IsOpen)
            return false;

        Form = form;
        IsOpen = true;
        _address = addresses[form];
        await page.GotoAsync(_address);
        return true;
    }

    /// <summary>Returns the value of a field, and a whole price without its decimals.</summary>
    internal async Task<string> ReadAsync(string name) => (await page.InputValueAsync($"[name={name}]")).Split('.')[0];

    internal async Task LeaveAsync()
    {
        await page.GotoAsync("/admin/products");
        IsOpen = false;
    }

    /// <summary>A form without Cancel has a button in the note about its draft.</summary>
    internal async Task CancelAsync()
    {
        var cancel = page.Locator("main a:text-is('Cancel'), main a:text-is('Take theirs')").First;
        if (await cancel.IsVisibleAsync())
        {
            await PressAsync(cancel);
        }
        else
        {
            await page.GotoAsync(_address);
            await page.Locator(".draft button:has-text('Discard')").ClickAsync();
        }

        await LeaveAsync();
    }

    internal async Task SaveAsync()
    {
        await PressAsync(SaveButton);
        IsOpen = await SaveButton.IsVisibleAsync();
    }

    internal async Task LoseAnswerAsync()
    {
        await LostAnswers.PressAsync(page, SaveButton);
        IsOpen = await SaveButton.IsVisibleAsync();
    }

    /// <summary>Waits for the next page, or for the refusal of photos, which moves the focus to its link.</summary>
    private async Task PressAsync(ILocator control)
    {
        await page.EvaluateAsync("window.isEarlierPage = true");
        await control.ClickAsync();
        await page.WaitForFunctionAsync(
            "() => window.isEarlierPage ? document.activeElement.matches('.draft p a') : document.readyState === 'complete'"
        );
    }
}
