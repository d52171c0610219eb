using Admin.Data.Uploads;
using Admin.Importing.Columns;
using Admin.Importing.Planning;
using Admin.Importing.Spreadsheets;

namespace Admin.Application.Spreadsheets;

/// <summary>An opened file, and all choices that apply to it.</summary>
/// <param name="Key">See <see cref="HeadingsKey"/>.</param>
public sealed record ImportSource(Spreadsheet File, ImportChoices Choices, string? Key)
{
    /// <summary>Whether some of the choices are those of an earlier file.</summary>
    public bool HasEarlierChoices { get; init; }
}

/// <summary>Opens the files of imports, and gives each the choices of the user's last file with the same headings.</summary>
public sealed class ImportSources(ImportChoiceStore store)
{
    /// <param name="addsEarlierChoices">False if the request already has them, as that of a preview's form does.</param>
    /// <exception cref="SpreadsheetException">The file can't be read.</exception>
    public async Task<ImportSource> OpenAsync(
        Actor actor,
        byte[] content,
        ImportChoices choices,
        bool addsEarlierChoices,
        CancellationToken cancellationToken
    )
    {
        var file = Spreadsheet.Open(content, choices.Encoding, cancellationToken);
        var sheet = choices.Sheet ?? TableLocation.FindSheet(file.Sheets);
        choices = choices.With(ImportChoices.SheetName, sheet.ToString(CultureInfo.InvariantCulture));
        var key = HeadingsKey.Find(file, sheet);
        if (!addsEarlierChoices || key is null || await store.FindAsync(actor.Id, key, cancellationToken) is not { } stored)
            return new ImportSource(file, choices, key);

        // A sender can change to UTF-8 or to a workbook, and keep the headings.
        var uncertain = file is TextFile { Decoded: { IsGuessed: true } text } ? text : null;
        var earlier = ImportChoices.FromJson(stored);
        if (earlier.Encoding is { } encoding && uncertain?.Resembles(encoding, earlier.Accents) == true)
            file = Spreadsheet.Open(content, encoding, cancellationToken);
        else
            earlier = earlier.Without(ImportChoices.EncodingName);
        earlier = earlier.Without(ImportChoices.AccentsName);
        return new ImportSource(file, earlier.With(choices), key) { HasEarlierChoices = !earlier.IsEmpty };
    }

    internal Task RememberAsync(Actor actor, string key, ProductTable table, CancellationToken cancellationToken) =>
        store.SaveAsync(actor.Id, key, table.ChooseForNextFile().ToJson(), cancellationToken);
}
