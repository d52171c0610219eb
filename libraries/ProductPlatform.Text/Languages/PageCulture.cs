namespace ProductPlatform.Text.Languages;

/// <summary>
/// The formats of the numbers and dates that a page shows. <see cref="CultureInfo.CurrentCulture"/> stays invariant, because a request
/// also writes URLs, form values, SQL, messages and logs.
/// </summary>
public static class PageCulture
{
    private static readonly AsyncLocal<CultureInfo?> OfRequest = new();

    public static CultureInfo Current
    {
        get => OfRequest.Value ?? CultureInfo.InvariantCulture;
        set => OfRequest.Value = value;
    }
}
