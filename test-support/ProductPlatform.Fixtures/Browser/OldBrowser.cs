using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace ProductPlatform.Fixtures.Browser;

/// <summary>Removes browser features that did not exist in 2022.</summary>
internal static partial class OldBrowser
{
    /// <summary>Deletes the script functions that one of the major browsers has added since the beginning of 2022, except for dialogs.</summary>
    private const string RemoveScriptFeatures = """
        for (const [type, names] of [
            [Array, ['fromAsync']],
            [Array.prototype, ['at', 'findLast', 'findLastIndex', 'toReversed', 'toSorted', 'toSpliced', 'with']],
            [String.prototype, ['at', 'isWellFormed', 'toWellFormed']],
            [Object, ['groupBy', 'hasOwn']],
            [Map, ['groupBy']],
            [Map.prototype, ['getOrInsert', 'getOrInsertComputed']],
            [Set.prototype, ['union', 'intersection', 'difference', 'symmetricDifference', 'isSubsetOf', 'isSupersetOf', 'isDisjointFrom']],
            [Promise, ['withResolvers', 'try']],
            [URL, ['canParse', 'parse']],
            [AbortSignal, ['any', 'timeout']],
            [Iterator.prototype, ['map', 'filter', 'take', 'drop', 'flatMap', 'reduce', 'toArray', 'forEach', 'some', 'every', 'find']],
            [HTMLFormElement.prototype, ['requestSubmit']],
            [HTMLDialogElement.prototype, ['requestClose']],
            [HTMLElement.prototype, ['popover', 'showPopover', 'hidePopover', 'togglePopover', 'inert']],
            [Element.prototype, ['ariaLabel', 'checkVisibility', 'setHTML', 'setHTMLUnsafe']],
            [SubmitEvent.prototype, ['submitter']],
            [Document, ['parseHTMLUnsafe']],
            [Document.prototype, ['startViewTransition']],
            [window, ['navigation', 'structuredClone', 'scheduler', 'CloseWatcher']],
        ]) for (const name of names) delete type[name];
        """;

    internal static async Task UseAsync(IPage page)
    {
        await page.AddInitScriptAsync(RemoveScriptFeatures);
        await page.RouteAsync("**/*.css", async route =>
        {
            var answer = await route.FetchAsync();
            var styles = NewStyleFeatures().Replace(await answer.TextAsync(), match => match.Value.Insert(match.Length - 1, "-of-later"));
            await route.FulfillAsync(new RouteFulfillOptions { Response = answer, Body = styles });
        });
    }

    // Matches new functions, selectors, rules, properties and units in style sheets. The last character of a match is kept.
    [GeneratedRegex(
        @"(?:light-dark|color-mix|contrast-color|oklch|oklab|lch|lab|color|round|mod|sin|cos|if|attr-type|anchor|calc-size)\("
            + @"|:has\(|:(?:popover-open|user-invalid|user-valid|open|state)\b."
            + @"|@(?:container|layer|scope|starting-style|property|view-transition|position-try)\b."
            + @"|\b(?:text-wrap|field-sizing|interpolate-size|position-anchor|container-type|align-content|animation-timeline|inset-area)\s*:"
            + @"|\d(?:dvh|svh|lvh|dvw|svw|lvw|cqw|cqi|lh|rlh|cap)\b."
    )]
    private static partial Regex NewStyleFeatures();
}
