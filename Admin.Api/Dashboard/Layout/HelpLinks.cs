namespace Admin.Api.Dashboard.Layout;

/// <summary>Leads from each page of the dashboard to its task in <c>docs/guide</c>.</summary>
internal static class HelpLinks
{
    internal const string Root = Addresses.Root + "/help";

    internal const string Server = "~" + Root + "/server";
    internal const string ServerCopies = Server + "#keep-a-copy-in-another-place";
    internal const string ServerProblems = Server + "#act-on-a-warning";

    /// <param name="page">The name of a Razor page, such as <c>/Products/Index</c>. Without a task, it gets the contents.</param>
    internal static string For(string? page) => FindTask(page?.Split('/')[1..] ?? []) is { } task ? $"{Root}/{task}" : Root;

    private static string? FindTask(string[] page) =>
        page switch
        {
            ["Index"] => "start",
            ["RemoveSamples"] => "start#remove-the-sample-products",
            ["DeadLetters", ..] or ["Error"] => "start#get-help-when-something-is-wrong",
            ["Shop", "Region"] => "start#choose-language-country-and-currency",
            ["Shop", "Contact"] => "start#tell-visitors-how-to-buy-or-ask",
            ["Shop", "Front"] => "settings#welcome-visitors-on-your-home-page",
            ["Shop", "Categories"] => "settings#put-the-categories-in-order",
            ["Shop", ..] => "settings#set-your-name-logo-and-colour",
            ["Archives", "Download"] => "settings#download-your-shop",
            ["Archives", "Import"] => "settings#import-a-downloaded-shop",
            ["TextPages", ..] => "settings#write-a-page",
            ["Products", "Uploading", _] or ["Products", _, "Add"] => "products#add-products-from-photos",
            ["Products", _, "Change" or "EditList"] => "products#change-a-product",
            ["Products", _, "ChangeSelected"] => "products#raise-or-lower-many-prices",
            ["Products", _, "EndSale"] => "products#end-a-sale",
            ["Products", _, "RenameCategory"] => "products#sort-products-into-categories",
            ["Products", _, "Attributes"] => "products#choose-the-filters-of-your-shop",
            ["Products", _, "RenameAttribute"] => "products#rename-or-remove-an-attribute",
            ["Products", _, "Featured"] => "products#show-your-best-products-first",
            ["Products", _, "Delete" or "DeleteSelected"] => "products#hide-or-delete-a-product",
            ["Products", "Deals", _] => "products#note-who-has-reserved-or-bought-a-piece",
            ["Products", "Revisions", _] => "products#undo-a-mistake",
            ["Products", "Importing", _] => "spreadsheets#add-products-from-a-spreadsheet",
            ["Products", "Copying", _] => "spreadsheets#move-from-shopify-or-woocommerce",
            ["Products", ..] => "products",
            ["Insights", ..] => "insights#see-what-visitors-like",
            ["WeeklyMail", ..] => "insights#get-the-figures-by-email-each-week",
            ["Sharing", "Send"] => "insights#send-a-selection-of-products",
            ["Sharing", ..] => "insights#make-a-link-and-a-qr-code",
            ["Users", "Change" or "Delete"] => "colleagues#change-or-end-a-colleagues-access",
            ["Users", "Password"] => "colleagues#replace-a-forgotten-password",
            ["Users" or "Groups", ..] => "colleagues#invite-a-colleague",
            ["Account" or "SignIn", ..] => "colleagues#change-your-language-or-password",
            ["SecondFactor", ..] => "colleagues#protect-your-account-with-your-phone",
            ["Audit", ..] => "colleagues#see-who-changed-what",
            ["Tokens" or "Webhooks", ..] => "colleagues#let-another-program-work-with-your-shop",
            _ => null,
        };
}
