using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using OpenQA.Selenium;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.WebKit;

/// <summary>Follows an owner with Safari's engine.</summary>
public sealed class WebKitOwnerTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private readonly ImportGate _gate = new();
    private readonly string _word = BrowserFixture.Word();

    [Fact]
    public async Task An_owner_adds_changes_and_imports_products_and_loses_nothing_on_the_way()
    {
        var owner = await dashboard.AddUserAsync(user => user.IsSuperuser = true);
        await using var app = AdminApp.Start(dashboard.Database, dashboard.Broker, services =>
            services.AddSingleton<IStartupFilter>(_gate)
        );
        await using var browser = await WebKitBrowser.StartAsync(app.ClientOptions.BaseAddress);
        await browser.GoAsync("/admin/login");
        await browser.TypeAsync("[name=username]", owner.UserName!);
        await browser.TypeAsync("[name=password]", TestPassword.Text + Keys.Enter);

        await browser.ClickAsync(".open-side");
        await browser.ExpectReachableAsync(".side .home");
        await browser.ClickAsync(".close-side");
        await browser.ExpectReachableAsync(".side .home", isReachable: false);

        await AddFromPhotoAsync(browser);
        await ChangeAsync(browser);
        await ImportAsync(browser);
    }

    private async Task AddFromPhotoAsync(WebKitBrowser browser)
    {
        var photo = Path.Combine(browser.Folder, "image.png");
        await File.WriteAllBytesAsync(photo, TestPictures.Png(300, 200, 0x2080C0));
        await browser.GoAsync("/admin/products/photos");
        await browser.ChooseFilesAsync("#id_files", photo);
        await browser.ExpectTextAsync("[data-photo-progress]", "Uploaded: 1 of 1.");
        await browser.TypeAsync("[data-title]", _word);
        await browser.ClickAsync(".top .brand");
        await browser.ExpectTextAsync("h1", "Overview");
        await browser.BackAsync();
        await browser.ExpectValueAsync("[data-title]", _word);
        await browser.ReloadAsync();
        await browser.ExpectValueAsync("[data-title]", _word);
        await browser.ClickAsync("[name=hidden][value=false]");
        await browser.ExpectTextAsync(".flashes", "1 product was added.");
    }

    private async Task ChangeAsync(WebKitBrowser browser)
    {
        var added = await dashboard.QueryAsync(db => db.Products.SingleAsync(product => product.Title == _word));
        await browser.GoAsync($"/admin/products/{added.Id}");
        await browser.TypeAsync("#id_title", Keys.End + " vase");
        await browser.TypeAsync("#id_description", "speckled");
        await browser.ClickAsync(".top .brand");
        await browser.ExpectTextAsync("h1", "Overview");
        await browser.BackAsync();
        await browser.ExpectValueAsync("#id_title", $"{_word} vase");
        await browser.ExpectValueAsync("#id_description", "speckled");
        await browser.ClickAsync(".actions .primary");
        await browser.ExpectTextAsync(".flashes", $"{_word} vase was changed.");
    }

    private async Task ImportAsync(WebKitBrowser browser)
    {
        var file = Path.Combine(browser.Folder, "products.csv");
        await File.WriteAllLinesAsync(file, ["Title,Price", $"{_word} cup,12"]);
        await browser.GoAsync("/admin/products/import");
        await browser.ChooseFilesAsync("#id_file", file);
        await browser.ClickAsync("[data-guard] .primary");
        await browser.ExpectTextAsync("#import .primary", "Import");
        _gate.IsClosed = true;
        await browser.ClickAsync("#import .primary");
        await browser.ExpectTextAsync(".flashes", "1 product added");
    }

    /// <summary>While it is closed, a form waits until the browser has asked for the progress of its import.</summary>
    private sealed class ImportGate : IStartupFilter
    {
        private readonly TaskCompletionSource _asked = new(TaskCreationOptions.RunContinuationsAsynchronously);

        internal bool IsClosed { get; set; }

        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
            app =>
            {
                app.Use(PassAsync);
                next(app);
            };

        private async Task PassAsync(HttpContext context, RequestDelegate next)
        {
            if (context.Request.Path == "/admin/progress/form")
                _asked.TrySetResult();
            else if (IsClosed && HttpMethods.IsPost(context.Request.Method))
                await _asked.Task.WaitAsync(Eventually.Timeout, context.RequestAborted);

            await next(context);
        }
    }
}
