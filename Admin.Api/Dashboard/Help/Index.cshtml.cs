using Microsoft.Net.Http.Headers;

namespace Admin.Api.Dashboard.Help;

/// <summary>Shows the owner's guide to every user who is signed in.</summary>
internal sealed class IndexModel : PageModel
{
    internal string Root => Request.PathBase + HelpLinks.Root;

    /// <summary>Null for the contents.</summary>
    internal GuidePage? Current { get; private set; }

    internal IReadOnlyList<GuidePage> Contents { get; private set; } = [];

    public IActionResult OnGet([FromRoute] string? topic)
    {
        var guide = new Guide(Root);
        if (topic is null)
            Contents = [.. Guide.Topics.Select(guide.Read)];
        else if (Guide.Topics.Contains(topic, StringComparer.Ordinal))
            Current = guide.Read(topic);
        else
            return NotFound();
        return Page();
    }

    public IActionResult OnGetPicture(string? name)
    {
        if (Guide.OpenPicture(name ?? "") is not { } picture)
            return NotFound();

        // The ID of the module changes with any embedded file.
        var tag = new EntityTagHeaderValue($"\"{typeof(Guide).Module.ModuleVersionId:N}\"");
        Response.Headers.CacheControl = "private, no-cache";
        return new FileStreamResult(picture, "image/webp") { EntityTag = tag };
    }
}
