using System.IO.Compression;
using System.Xml;

namespace Admin.Importing.Spreadsheets;

/// <summary>Reads the XML of a part of a workbook from start to end. It ignores namespaces, because the Strict format has others.</summary>
internal sealed class PartReader : IDisposable
{
    private readonly ZipArchiveEntry _entry;
    private readonly WorkbookLimits _limits;
    private readonly PartStream _stream;
    private readonly XmlReader _xml;
    private readonly char[] _buffer = new char[4096];
    private readonly StringBuilder _text = new();
    private long _characters;
    private bool _isAccepted;

    internal PartReader(ZipArchiveEntry entry, WorkbookLimits limits)
    {
        _entry = entry;
        _limits = limits;
        _stream = new PartStream(limits.Open(entry), limits);
        _xml = XmlReader.Create(_stream, new XmlReaderSettings { CheckCharacters = false, NameTable = new LimitedNameTable() });
    }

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

            // A long text would otherwise count as one large node.
            while (_xml.NodeType == XmlNodeType.Text && _xml.ReadValueChunk(_buffer, 0, _buffer.Length) > 0)
                _stream.StartNode();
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

    public void Dispose()
    {
        _xml.Dispose();
        _stream.Dispose();
    }

    /// <summary>Reads in pieces, so that a text above the limit is refused before it is in memory.</summary>
    private void AppendText()
    {
        var depth = _xml.Depth;
        var hasContent = !_xml.IsEmptyElement;
        while (hasContent && Read() && _xml.Depth > depth)
        {
            while (_xml.HasValue && _xml.ReadValueChunk(_buffer, 0, _buffer.Length) is > 0 and var count)
            {
                _stream.StartNode();
                _characters += count;
                SheetLimits.CheckCellLength(_text.Length + count);
                SheetLimits.CheckCharacters(_characters);
                _text.Append(_buffer, 0, count);
            }
        }
    }

    private bool Read()
    {
        _stream.StartNode();
        if (!_xml.Read())
            return false;

        var attributes = _xml.AttributeCount;
        WorkbookLimits.Check(attributes, WorkbookLimits.MaxAttributes);
        WorkbookLimits.Check(_xml.Depth, WorkbookLimits.MaxDepth);
        _isAccepted = _isAccepted || _limits.Count(_entry, 1 + attributes);
        return true;
    }

    /// <summary>The parser keeps each different name until the end of the part.</summary>
    private sealed class LimitedNameTable : NameTable
    {
        private int _characters;

        public override string Add(char[] key, int start, int len) => Get(key, start, len) ?? Count(base.Add(key, start, len));

        public override string Add(string key) => Get(key) ?? Count(base.Add(key));

        private string Count(string name)
        {
            _characters += name.Length;
            WorkbookLimits.Check(_characters, WorkbookLimits.MaxNameCharacters);
            return name;
        }
    }
}
