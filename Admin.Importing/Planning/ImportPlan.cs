using System.Buffers;
using System.Security.Cryptography;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <summary>The outcome of every filled row except the header, in the order of the file.</summary>
/// <param name="Existing">The number of rows whose products already exist.</param>
public sealed record ImportPlan(ProductTable Table, IReadOnlyList<ImportLine> Lines, int Existing)
{
    /// <summary>Whether the IDs of the file mean products here.</summary>
    public bool UsesIds { get; init; }

    /// <summary>What the user should check about the whole file.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>The number of similar products, if the rows are added again. It tells the first confirmation from a repeated one.</summary>
    public int Originals { get; init; }

    /// <summary>The number of products that have changed in the shop since the file was exported.</summary>
    public int ChangedSinceExport { get; init; }

    /// <summary>What the user must decide. Until then, the plan has the most likely meanings.</summary>
    public IReadOnlyList<Question> Questions { get; init; } = [];

    /// <summary>In the order in which new products are added.</summary>
    public IEnumerable<ImportedProduct> Products =>
        Table.Products.Join(Lines.Where(line => line.IsImported), row => row.Number, line => line.Number, (_, line) => line.After);

    /// <summary>Whether the user must choose the column with the titles. A file that changes products by their SKUs needs none.</summary>
    public bool NeedsTitles => !Table.HasTitles && Existing == 0;

    public int Wrong => Count(RowOutcome.Wrong);

    public int Warned => Lines.Count(line => line.Warnings.Count > 0);

    public int SoldOut => Products.Count(draft => draft.Content.Display.SoldOut);

    public int Featured => Products.Count(draft => draft.Content.Display.Featured is not null);

    public int Count(RowOutcome outcome) => Lines.Count(line => line.Outcome == outcome);

    /// <summary>Returns why the plan can't be saved; null if it can.</summary>
    /// <param name="isSeen">Whether a preview has shown the warnings.</param>
    /// <param name="skipsErrors">Whether the sender accepts that rows and values are left out.</param>
    public string? FindObstacle(bool isSeen, bool skipsErrors)
    {
        if (Questions is [var question, ..])
            return $"{question.Text} {question.DescribeAnswers()}";

        var reasons =
            from line in skipsErrors ? [] : Lines
            let reason = line.IsWrong ? line.Errors[0]
            : line.IsImported && !isSeen ? line.Doubt
            : null
            where reason is not null
            select $"{T("Line {0}: {1}", line.Number, reason)} {T("Correct the file, or send skip=true to import the rest as the preview shows it.")}";
        return reasons.FirstOrDefault();
    }

    /// <summary>Identifies how the file is read, whether a choice or a proposal has decided it.</summary>
    public string DescribeReading()
    {
        var (map, choices) = (Table.Map, Table.Choices);
        object?[] parts =
        [
            (Table.File as TextFile)?.Decoded.Encoding.WebName,
            choices.Sheet,
            map.Table.Header.Number,
            map.Format.Kind,
            map.HandleColumn,
            choices.Existing ?? ExistingProducts.Update,
            choices.Find(ImportChoices.LaterName) ?? ImportChoices.Keep,
            .. Table.Columns.Keys.Select(map.Uses.GetUse),
            .. choices.Answers,
        ];
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', parts))).AsSpan(0, 8));
    }

    /// <summary>
    /// Identifies what the plan saves: each new product, and the old and new values of each change. A plan is too large for a form, so the
    /// confirmation plans again and compares this value. It includes the omitted rows, so leaving out a row needs no new preview.
    /// </summary>
    public string GetFingerprint()
    {
        using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        var buffer = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(buffer);
        hash.AppendData(BitConverter.GetBytes(Originals));
        foreach (var line in Lines.Where(line => line.HasChanges))
        {
            var (before, after) = (line.Before?.Content, line.After.Content);
            object?[] values =
            [
                line.Number,
                line.After.Id,
                line.After.IsHidden,
                before is null ? line.After.InitialLikes : null,
                .. before is null ? [after] : ProductValue.ReduceToChanges(before, after),
            ];
            JsonSerializer.Serialize(json, values);
            hash.AppendData(buffer.WrittenSpan);
            buffer.ResetWrittenCount();
            json.Reset();
        }

        return Convert.ToHexStringLower(hash.GetHashAndReset().AsSpan(0, 16));
    }
}
