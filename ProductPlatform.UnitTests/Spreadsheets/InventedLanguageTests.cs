using System.Globalization;
using System.Text;
using Admin.Importing.Columns;
using Admin.Importing.Planning;
using Admin.Importing.Spreadsheets;
using CsCheck;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>
/// Writes a catalogue with invented headings and states, in each encoding. The owner only answers questions. If she isn't asked about
/// something, the import must have read it correctly.
/// </summary>
public sealed class InventedLanguageTests
{
    private const int Title = 0;
    private const int Price = 1;
    private const int Shown = 2;
    private const int Stock = 3;
    private const int Note = 4;

    private static readonly Gen<Script> Scripts = Gen.OneOf(
        new Script("bdfgkpqzaeiouäöüßéèçñå", "windows-1252"),
        new Script("bdfgkpqzaeiouéèàç", "macintosh"),
        new Script("bdfgkpqzaeiouąćęłńóśźżčř", "windows-1250"),
        new Script("бвгджзклмпрфцшаеиоуя", "windows-1251"),
        new Script("あいうえかきくさしすソタチ表湯能焼", "shift_jis")
    );

    private static readonly Gen<Sample> Samples =
        from script in Scripts
        from encoding in Gen.OneOf(script.Encoding, script.Encoding, "utf-8", "utf-8 with a mark", "utf-16")
        from words in Gen.Char[script.Letters].Array[5, 9].Select(letters => new string(letters)).ArrayUnique[60]
        from states in Gen.Select(Gen.Int[10, 400_000], Gen.Bool, Gen.OneOf(0, 1, 1, 7, 25)).Array[3, 20]
        from order in Gen.Shuffle(new[] { Title, Price, Shown, Stock, Note })
        from style in Gen.Select(Gen.Int[0, 3], Gen.Bool, Gen.OneOf("en-US", "de-DE"))
        select new Sample(encoding, words, states, order, style.Item1, style.Item2, CultureInfo.GetCultureInfo(style.Item3));

    [Fact]
    public void The_import_gives_the_catalogue_back_or_asks() =>
        Samples.ForAll(
            sample =>
            {
                var file = sample.Save();
                var plan = Plans.Create(file);
                for (var asked = 0; plan.Questions is [var question, ..]; asked++)
                {
                    var answer = question.Answers.FirstOrDefault(sample.IsTrue);
                    Assert.True(
                        answer is not null && asked < 8,
                        $"{sample}\nhas no true answer to: {question.Text} {question.DescribeAnswers()}"
                    );
                    plan = Plans.Create(file, new KnownProducts([]), Plans.Preview, plan.Submit(answer));
                }

                var imported = plan.Products.Select(draft =>
                    (draft.Content.Title, draft.Content.Details.Price, IsHidden: draft.IsHidden == true, draft.Content.Display.SoldOut)
                );
                Assert.True(sample.Catalogue.SequenceEqual(imported), $"{sample}\ngives {string.Join(", ", imported)}");
            },
            count: 500
        );

    private sealed record Script(string Letters, string Encoding);

    /// <param name="Order">The meaning of each column.</param>
    /// <param name="Switch">Which of four pairs of values says that a product is shown or hidden.</param>
    /// <param name="HasQuantities">Whether the stock is a number, and not one of two words.</param>
    private sealed record Sample(
        string Encoding,
        string[] Words,
        (int Cents, bool IsHidden, int Pieces)[] States,
        int[] Order,
        int Switch,
        bool HasQuantities,
        CultureInfo Culture
    )
    {
        /// <summary>A file in which all products have one invented state can't be told from one with the name of their maker.</summary>
        private (int Cents, bool IsHidden, int Pieces)[] Pieces { get; } = [.. States, (1990, true, 0), (250, false, 3)];

        internal IEnumerable<(string, decimal?, bool, bool)> Catalogue =>
            Pieces.Select((piece, index) => (GetTitle(index), (decimal?)piece.Cents / 100m, piece.IsHidden, piece.Pieces == 0));

        private (string Shown, string Hidden) Visibility =>
            new[] { (Words[5], Words[6]), ("", Words[6]), (Words[5], ""), ("2", "1") }[Switch];

        internal byte[] Save() =>
            Encoding switch
            {
                "utf-8 with a mark" => System.Text.Encoding.UTF8.GetBytes('\uFEFF' + Write(';')),
                "utf-16" => System.Text.Encoding.Unicode.GetBytes('\uFEFF' + Write('\t')),
                _ => TextEncodings.Find(Encoding)!.GetBytes(Write(';')),
            };

        internal bool IsTrue(Answer answer) =>
            answer.Choices.Encoding is { } encoding
                ? encoding.WebName == Encoding
                : answer.Choices.HeaderRow is null
                    && answer.Choices.Meanings.All(meaning => $"{meaning.Value}" == $"{GetTruth(Order[meaning.Key])}");

        public override string ToString() => $"{Encoding}:\n{Write(';')}";

        private ColumnUse GetTruth(int meaning) =>
            meaning switch
            {
                Title => new(Destination.Title),
                Price => new(Destination.Price),
                Shown => ColumnUse.Switch(Destination.Visible, Visibility.Shown, Visibility.Hidden),
                Stock => HasQuantities ? new(Destination.Quantity) : ColumnUse.Switch(Destination.Sold, Words[7], Words[8]),
                _ => ColumnUse.Unused,
            };

        private string GetTitle(int index) => $"{Words[10 + index]} {Words[9]}";

        private string Write(char separator)
        {
            var text = new StringBuilder().AppendJoin(separator, Order.Select(meaning => Words[meaning])).Append("\r\n");
            foreach (var (index, piece) in Pieces.Index())
            {
                string[] cells =
                [
                    GetTitle(index),
                    (piece.Cents / 100m).ToString("N2", Culture),
                    piece.IsHidden ? Visibility.Hidden : Visibility.Shown,
                    HasQuantities ? $"{piece.Pieces}" : Words[piece.Pieces == 0 ? 7 : 8],
                    Words[35 + index],
                ];
                text.AppendJoin(separator, Order.Select(meaning => cells[meaning])).Append("\r\n");
            }

            return text.ToString();
        }
    }
}
