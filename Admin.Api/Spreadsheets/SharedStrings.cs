namespace Admin.Api.Spreadsheets;

/// <summary>The texts that the cells of a workbook refer to by number. The list is read only as far as cells need it.</summary>
internal sealed class SharedStrings(ArchivePart? part) : IDisposable
{
    private readonly PartReader? _reader = part?.Open();
    private readonly List<string> _texts = [];

    internal string Get(int index)
    {
        while (_texts.Count <= index && _reader?.MoveTo("si") == true)
            _texts.Add(_reader.ReadRichText());

        return _texts[index];
    }

    public void Dispose() => _reader?.Dispose();
}
