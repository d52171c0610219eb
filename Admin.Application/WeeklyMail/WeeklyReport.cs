using Admin.Application.Insights;
using Admin.Data.Insights;
using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Application.WeeklyMail;

internal sealed record ReportLine(string Text, string Value = "", string Note = "", string? Picture = null)
{
    /// <summary>The page of the product in the shop.</summary>
    internal string? Link { get; init; }
}

internal sealed record ReportSection(string Heading, IReadOnlyList<ReportLine> Lines);

/// <summary>What the weekly mail says, in the current language.</summary>
/// <param name="HasActivity">Whether a visitor has arrived, or has viewed, liked or clicked a product.</param>
internal sealed record WeeklyReport(ShopIdentity Shop, DayRange Week, IReadOnlyList<ReportSection> Sections, bool HasActivity)
{
    private const int Listed = 5;

    /// <summary>The address of the shop's logo.</summary>
    internal string? Logo { get; private init; }

    internal string Period => T("{0} to {1}", Week.From.ToString("d", PageCulture.Current), Week.To.ToString("d", PageCulture.Current));

    internal string Title => T("Your week at {0}", Shop.Name);

    internal static async Task<WeeklyReport> ReadAsync(
        AdminDbContext db,
        StorefrontOptions storefront,
        DayRange week,
        DateOnly today,
        CancellationToken cancellationToken
    )
    {
        var shop = (await StoredShop.ReadAsync(db, cancellationToken)).Identity;
        var report = new VisitReport(db, ShopCalendar.For(shop));
        var days = await ComparedDays.ReadAsync(report, week, today, cancellationToken);
        var products = await report.ByProductAsync(week, cancellationToken);
        var best = products.OrderByDescending(product => (product.Figures.Views, product.Figures.Likes)).Take(Listed);
        var top = await ObservedProduct.ReadAsync(db, [.. best], shop, cancellationToken);
        var findings = await WeekInsights.FindNotableAsync(db, shop, week, cancellationToken);
        var sites = await db.SumSitesAsync(week, Listed, cancellationToken);
        var campaigns = await db.SumCampaigns(week).Take(Listed).ToListAsync(cancellationToken);
        ReportSection[] sections =
        [
            new(T("The week in figures"), DescribeTotals(days, hasVisits: shop.CountsVisits || days.Total.Views > 0)),
            new(T("What stands out in 30 days"), findings.ConvertAll(finding => Describe(finding, storefront))),
            new(
                days.Total.Views > 0 ? T("Most viewed this week") : T("Top products this week"),
                top.ConvertAll(product => Describe(product, storefront))
            ),
            new(T("Where visitors come from"), sites.ConvertAll(Describe)),
            new(T("Campaigns"), campaigns.ConvertAll(Describe)),
        ];
        return new WeeklyReport(
            shop,
            week,
            [.. sections.Where(section => section.Lines.Count > 0)],
            days.Total != default || sites.Count > 0
        )
        {
            Logo = FindPicture(shop.Logo?.Picture, storefront),
        };
    }

    private static ReportLine[] DescribeTotals(ComparedDays days, bool hasVisits)
    {
        var likes = Create(T("Likes"), days.Total.Likes, days.Likes);
        return hasVisits
            ? [Create(T("Views"), days.Total.Views, days.Views), likes, Create(T("Clicks"), days.Total.Clicks, days.Clicks)]
            : [likes];

        static ReportLine Create(string name, long total, Trend trend) =>
            new(name, Numbers.Format(total), trend.Change is { } change ? $"{change} {T("on the week before")}" : trend.Explanation);
    }

    private static ReportLine Describe(Finding finding, StorefrontOptions storefront) =>
        finding.Product is { } id
            ? new(T(finding.Sentence, [finding.Subject, .. finding.Figures])) { Link = storefront.Find(id) }
            : new(T(finding.Sentence, [VisitorText.Defuse(finding.Subject), .. finding.Figures]));

    private static ReportLine Describe(ObservedProduct product, StorefrontOptions storefront)
    {
        var (views, likes, clicks) = product.Figures;
        string?[] figures =
        [
            views > 0 ? Counted(views, "{0} view", "{0} views") : null,
            likes > 0 ? Counted(likes, "{0} like", "{0} likes") : null,
            clicks > 0 ? Counted(clicks, "{0} click", "{0} clicks") : null,
        ];
        var picture = FindPicture(PictureName.FromAddress(product.Image), storefront);
        return new ReportLine(product.Product.Title, Note: string.Join(", ", figures.OfType<string>()), Picture: picture)
        {
            Link = product.IsHidden ? null : storefront.Find(product.Product.Id),
        };
    }

    private static ReportLine Describe(SourceSum sum)
    {
        var name = sum.Source switch
        {
            null => T("other"),
            "" => T("direct or unknown"),
            _ => sum.IsKnownSite ? sum.Source : VisitorText.Quote(sum.Source),
        };
        return new ReportLine(name, Numbers.Format(sum.Arrivals));
    }

    /// <summary>Only uploaded pictures are shown, because another site would learn who reads the mail. Not all mail programs show WebP.</summary>
    private static string? FindPicture(string? name, StorefrontOptions storefront) =>
        name is null ? null : storefront.Find($"{PictureName.Path}/{PictureName.PreviewFile(name)}");
}
