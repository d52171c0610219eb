using System.Runtime.ExceptionServices;

namespace Admin.Importing.Spreadsheets;

/// <summary>The texts that the cells of a workbook refer to by number. The list is read only as far as cells need it.</summary>
internal sealed class SharedStrings(ArchivePart? part) : IDisposable
{
    private readonly PartReader? _reader = part?.Open();
    private readonly List<string> _texts = [];
    private ExceptionDispatchInfo? _failure;

    internal string Get(int index)
    {
        if (index >= _texts.Count)
            ReadThrough(index);

        return _texts[index];
    }

    public void Dispose() => _reader?.Dispose();

    private void ReadThrough(int index)
    {
        // To continue after a text that failed would give all later texts wrong numbers.
        _failure?.Throw();
        try
        {
            while (_texts.Count <= index && _reader?.MoveTo("si") == true)
                _texts.Add(part!.Limits.Keep(_reader.ReadRichText()));
        }
        catch (Exception exception)
        {
            _failure = ExceptionDispatchInfo.Capture(exception);
            throw;
        }
    }
}
