using Admin.Importing.Planning;

namespace Admin.Api.Dashboard.Products.Importing;

/// <summary>The arguments of the import page, besides its <see cref="ImportChoices"/>.</summary>
internal sealed class ImportForm
{
    public IFormFile? File { get; set; }

    public string? Text { get; set; }

    /// <summary>See <see cref="PreviewToken"/>.</summary>
    public string? Previewed { get; set; }

    /// <summary>Whether the user has confirmed the preview, or a program imports without one.</summary>
    public bool Apply { get; set; }

    /// <summary>Whether to skip lines with errors. Otherwise a single error prevents the import.</summary>
    public bool Skip { get; set; }

    /// <summary>Whether the pictures on other sites are copied to this shop after the import.</summary>
    public bool Copy { get; set; }

    /// <summary>Whether the request comes from the form of a preview, which has a control for each choice.</summary>
    public bool Shown { get; set; }

    /// <summary>The choices of the answer that the user has selected, as JSON.</summary>
    public string? Answer { get; set; }

    /// <summary>Like <see cref="Answer"/>, but the choices of the form win over it.</summary>
    public string? Fallback { get; set; }

    /// <summary>Whether the user wants to begin again without any choice.</summary>
    public bool Reset { get; set; }

    /// <exception cref="Admin.Importing.Spreadsheets.SpreadsheetException">A choice is invalid.</exception>
    internal ImportChoices ReadChoices(IFormCollection form)
    {
        var arguments = form.Where(argument => !Reset || argument.Key == ImportChoices.SheetName);
        var choices = ImportChoices.Parse(arguments.Select(argument => KeyValuePair.Create(argument.Key, argument.Value.ToString())));
        return ImportChoices.FromJson(Fallback ?? "{}").With(choices).With(ImportChoices.FromJson(Answer ?? "{}"));
    }
}
