using System.Globalization;
using System.Text.Encodings.Web;
using Admin.Importing.Descriptions;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;
using CsCheck;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Writes values as people and the framework do, and expects the readers of cells and fields to return them.</summary>
public sealed class TypedCellPropertyTests
{
    private static readonly Gen<NumberFormatInfo> Region = Gen.OneOf<string>(
            "en-US en-GB en-IN en-AU en-ZA de-DE de-AT de-CH fr-FR fr-CA es-ES es-MX it-IT nl-NL pt-BR da-DK sv-SE nb-NO pl-PL cs-CZ tr-TR uk-UA he-IL ja-JP".Split(
                ' '
            )
        )
        .Select(name => CultureInfo.GetCultureInfo(name).NumberFormat);

    private static readonly Gen<string> Sentence = Words.Any.InAnyCase().InAnyForm().Joined(" ", 1, 4);

    [Fact]
    public void A_price_in_the_format_of_a_region_keeps_its_value()
    {
        var prices =
            from price in Gen.Int[0, 99_999_999].Select(cents => cents / 100m)
            from region in Region
            from format in Gen.OneOf("C2", "N2", "F2")
            from text in Gen.Const(price.ToString(format, region)).InAnyForm().Pasted()
            select (price, text);

        prices.ForAll(sample => Assert.Equal(sample.price, PriceText.Parse(sample.text).GetValue(separator: null)));
    }

    [Fact]
    public void Likes_in_the_format_of_a_region_keep_their_value()
    {
        var counts =
            from likes in Gen.Int[0, 999_999]
            from region in Region
            from text in Gen.Const(likes.ToString("N0", region)).Pasted()
            select (likes, text);

        counts.ForAll(sample => Assert.Equal($"{sample.likes}", LikesCells.Read(Enter(sample.text), isNew: true).Text));
    }

    [Fact]
    public void The_first_number_decides_about_the_stock()
    {
        var stocks =
            from amount in Gen.OneOf(Gen.OneOf(0m, 0.5m, -2m), Gen.Int[1, 20_000].Select(pieces => (decimal)pieces))
            from region in Region
            from format in Gen.OneOf("G", "N2")
            from words in Sentence
            from other in Gen.Int[0, 50]
            from remark in Gen.OneOf("", $" {words}", $" ({words} {other})", $" {words} {other}", $"/{other}", $", {other} {words}")
            from text in Gen.Const(amount.ToString(format, region) + remark).Pasted()
            select (amount, text);

        stocks.ForAll(sample => Assert.Equal(sample.amount <= 0, StockCells.IsNoneLeft(sample.text)));
    }

    [Theory]
    [InlineData("sold out|nicht vorrätig|épuisé|agotado", true)]
    [InlineData("in stock|verfügbar|précommande|Lieferrückstand", false)]
    public void A_word_about_the_stock_is_read_in_any_form(string words, bool isSoldOut) =>
        Gen.OneOf(words.Split('|')).AsEntered().ForAll(text => Assert.Equal(isSoldOut, StockCells.IsNoneLeft(text)));

    [Theory]
    [InlineData("yes ja sí oui 1 ✓ ✔\uFE0F", true)]
    [InlineData("no nein non 0 -1", false)]
    public void Yes_and_no_are_read_in_any_form(string words, bool expected) =>
        Gen.OneOf(words.Split(' ')).AsEntered().ForAll(text => Assert.Equal(expected, YesNo.Parse(text)));

    [Fact]
    public void A_heading_is_recognized_in_any_form() =>
        Words
            .Any.Joined(" ", 1, 3)
            .With(Words.AsEntered)
            .ForAll(heading => Assert.True(new Vocabulary(heading.Meant).Contains(heading.Entered)));

    [Fact]
    public void A_heading_in_camel_case_is_divided_into_its_words() =>
        Words
            .From(Words.English + "äéñå")
            .Select(word => char.ToUpperInvariant(word[0]) + word[1..])
            .InAnyForm()
            .Array[1, 3]
            .ForAll(words => Assert.Equal(words, Vocabulary.GetWords(string.Concat(words))));

    [Fact]
    public void A_path_of_categories_is_divided_into_its_names() =>
        Gen.Select(Sentence.Array[1, 4], Gen.OneOf(">", " > ").Typeset(), (names, separator) =>
                (names, text: string.Join(separator, names))
            )
            .ForAll(path => Assert.Equal(path.names, CellLists.GetPath(path.text)));

    [Fact]
    public void A_list_of_pictures_is_divided_after_the_first_address()
    {
        var picture = Gen.Select(Addresses.Host, Addresses.Path, (host, path) => $"https://{host}{path}.jpg").InAnyCase().InAnyForm();

        Gen.Select(picture.Array[2], Gen.OneOf(",", ";", "|", " ", "\n"), (pictures, separator) =>
                (pictures, text: string.Join(separator, pictures))
            )
            .ForAll(list =>
            {
                Assert.Equal(list.pictures, CellLists.SplitPictures(list.text));
                Assert.Equal(list.pictures, CellLists.SplitAddresses(list.text));
            });
    }

    [Fact]
    public void A_SKU_stays_as_it_is() =>
        Gen.OneOf(Words.Any, Words.From(Words.Digits + "e"))
            .Joined("-", 1, 3)
            .InAnyCase()
            .ForAll(sku => Assert.Equal(sku, SkuCells.Read(Enter(sku)).Text));

    [Fact]
    public void A_barcode_is_recognized_after_a_spreadsheet_has_made_it_a_number() =>
        Gen.Select(Gen.Long[100_000_000_000, 999_999_999_999], Gen.Char[".,"], (code, separator) =>
                (Sku: $"0{code}", Cell: ((double)code).ToString("0.#####E+0", CultureInfo.InvariantCulture).Replace('.', separator))
            )
            .ForAll(sample => Assert.True(SkuCells.CanBecome(sample.Sku, sample.Cell)));

    [Fact]
    public void A_description_keeps_its_words_without_tags_and_shortcodes() =>
        Gen.Select(Sentence, Words.From(Words.English), (text, name) => (text, name: "vc_" + name))
            .ForAll(sample =>
            {
                var html = $"[{sample.name} width=\"1/2\"]<p><b>{HtmlEncoder.Default.Encode(sample.text)}</b></p>[/{sample.name}]";

                Assert.Equal(sample.text, HtmlText.ToPlainText(Shortcodes.Remove(html)));
            });

    private static CellInput Enter(string text) => new("Heading", new Cell(0, text), text);
}
