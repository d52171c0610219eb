using System.IO.Compression;
using System.Text;

namespace ProductPlatform.Fixtures.Products;

/// <summary>Unpacks, edits and packs the ZIP of a shop.</summary>
internal static class Zips
{
    internal const string Origin = "https://old.example";

    /// <summary>Returns the files of a shop with one product.</summary>
    internal static Dictionary<string, byte[]> CreateSmallShop(string title = "Mug") =>
        new()
        {
            ["shop.json"] = Encoding.UTF8.GetBytes(
                $$"""
                {"format":1,"release":"1.5.0","origin":"{{Origin}}","settings":{"name":"Pottery","currency":"EUR"},
                 "pages":[{"slug":"about","title":"About","text":"Since 1990","footerOnly":false,"formerSlugs":[]}],"renamedCategories":[]}
                """
            ),
            ["products.csv"] = Encoding.UTF8.GetBytes(
                $"id,title,image,visible,price,revision\n7,{title},/pictures/mug.svg,True,12.50,r1-00aa11\n"
            ),
        };

    internal static Dictionary<string, byte[]> Replace(this Dictionary<string, byte[]> files, string file, string old, string text)
    {
        var content = Encoding.UTF8.GetString(files[file]);
        Assert.Contains(old, content, StringComparison.Ordinal);
        files[file] = Encoding.UTF8.GetBytes(content.Replace(old, text, StringComparison.Ordinal));
        return files;
    }

    internal static Dictionary<string, byte[]> Unpack(byte[] file)
    {
        using var zip = new ZipArchive(new MemoryStream(file));
        return zip.Entries.ToDictionary(entry => entry.FullName, Read);

        static byte[] Read(ZipArchiveEntry entry)
        {
            using var stream = entry.Open();
            var content = new byte[entry.Length];
            stream.ReadExactly(content);
            return content;
        }
    }

    internal static byte[] Pack(IEnumerable<KeyValuePair<string, byte[]>> files, CompressionLevel level = CompressionLevel.Fastest)
    {
        using var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create))
        {
            foreach (var (name, content) in files)
            {
                using var entry = zip.CreateEntry(name, level).Open();
                entry.Write(content);
            }
        }

        return file.ToArray();
    }
}
