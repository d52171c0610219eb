using System.Xml;

namespace Admin.Api.Spreadsheets;

/// <summary>Reads the XML of a part of a workbook from start to end. It ignores namespaces, because the Strict format has others.</summary>
internal sealed class PartReader(Stream part, CancellationToken cancellationToken) : IDisposable
{
    private readonly XmlReader _xml = XmlReader.Create(part, new XmlReaderSettings { CloseInput = true, CheckCharacters = false });

    private readonly char[] _buffer = new char[4096];
    private readonly StringBuilder _text = new();
    private long _characters;

    internal bool IsEmptyElement => _xml.IsEmptyElement;

    internal string? this[string attribute] => _xml.GetAttribute(attribute);

    internal string? RelationshipId =>
        _xml.GetAttribute("id", "http://schemas.openxmlformats.org/officeDocument/2006/relationships")
        ?? _xml.GetAttribute("id", "http://purl.oclc.org/ooxml/officeDocument/relationships");

    /// <summary>Moves to the next element with this name; false if there is none.</summary>
    internal bool MoveTo(string name)
    {
        while (Read())
        {
            if (_xml.NodeType == XmlNodeType.Element && _xml.LocalName == name)
                return true;
        }

        return false;
    }

    /// <summary>Moves to each child of the current element, and returns its name.</summary>
    internal IEnumerable<string> ReadChildren()
    {
        var depth = _xml.Depth;
        var hasContent = !_xml.IsEmptyElement;
        while (hasContent && Read() && _xml.Depth > depth)
        {
            if (_xml.NodeType == XmlNodeType.Element && _xml.Depth == depth + 1)
                yield return _xml.LocalName;
        }
    }

    internal string ReadText()
    {
        _text.Clear();
        AppendText();
        return _text.ToString();
    }

    /// <summary>Reads a string whose parts can have different fonts, without its phonetic hints.</summary>
    internal string ReadRichText()
    {
        _text.Clear();
        foreach (var child in ReadChildren())
        {
            if (child == "t" || (child == "r" && ReadChildren().Contains("t")))
                AppendText();
        }

        return WorkbookText.Unescape(_text.ToString());
    }

    public void Dispose() => _xml.Dispose();

    /// <summary>Reads in pieces, so that a text above the limit is refused before it is in memory.</summary>
    private void AppendText()
    {
        var depth = _xml.Depth;
        var hasContent = !_xml.IsEmptyElement;
        while (hasContent && Read() && _xml.Depth > depth)
        {
            while (_xml.HasValue && _xml.ReadValueChunk(_buffer, 0, _buffer.Length) is > 0 and var count)
            {
                _characters += count;
                SheetLimits.CheckCharacters(_characters);
                _text.Append(_buffer, 0, count);
            }
        }
    }

    private bool Read()
    {
        cancellationToken.ThrowIfCancellationRequested();
        return _xml.Read();
    }
}
