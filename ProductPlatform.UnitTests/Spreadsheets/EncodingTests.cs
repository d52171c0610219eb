using System.Text;
using Admin.Importing.Planning;
using Admin.Importing.Spreadsheets;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Tests the files that Excel saves as "CSV", "CSV UTF-8" and "Unicode Text".</summary>
public sealed class EncodingTests
{
    /// <summary>For each language of the shop, and Russian: a title, Excel's TRUE and FALSE, and the encoding of its plain CSV.</summary>
    public static TheoryData<string, string, string, string> Languages =>
        new()
        {
            { "The potter’s mug", "TRUE", "FALSE", "windows-1252" },
            { "Käsebrett", "WAHR", "FALSCH", "windows-1252" },
            { "Taza pequeña", "VERDADERO", "FALSO", "windows-1252" },
            { "Bol à crème, œuf", "VRAI", "FAUX", "windows-1252" },
            { "Tazza da caffè", "VERO", "FALSO", "windows-1252" },
            { "有田焼の湯のみ", "TRUE", "FALSE", "shift_jis" },
            { "Schaal België", "WAAR", "ONWAAR", "windows-1252" },
            { "Łyżka żółta, śliwa", "PRAWDA", "FAŁSZ", "windows-1250" },
            { "Caneca coração", "VERDADEIRO", "FALSO", "windows-1252" },
            { "Blå kopp", "SANT", "FALSKT", "windows-1252" },
            { "Чашка синяя", "ИСТИНА", "ЛОЖЬ", "windows-1251" },
        };

    [Theory]
    [MemberData(nameof(Languages))]
    public void Unicode_gives_the_clean_result_and_a_plain_CSV_a_question_that_shows_it(string title, string yes, string no, string name)
    {
        var text = $"Title;Visible;Sold out\r\n{title};{yes};{no}\r\nPlate;{no};{yes}\r\n";
        var plain = TextEncodings.Find(name)!.GetBytes(text);
        byte[][] unicode =
        [
            Encoding.UTF8.GetBytes(text),
            Encoding.UTF8.GetBytes('\uFEFF' + text),
            Encoding.Unicode.GetBytes('\uFEFF' + text.Replace(';', '\t')),
        ];

        var question = Assert.Single(Plans.Create(plain).Questions);

        Assert.Contains("encoding", question.Text, StringComparison.Ordinal);
        var answer = question.Answers.Single(offered => offered.Choices.Encoding!.WebName == name);
        Assert.Contains(title.Split(' ', ',').First(word => !Ascii.IsValid(word)), answer.Label, StringComparison.Ordinal);
        var answered = Plans.Create(plain, new KnownProducts([]), Plans.Preview, answer.Choices);
        Assert.All([answered, .. unicode.Select(file => Plans.Create(file))], plan =>
        {
            Assert.Equal(0, plan.Questions.Count + plan.Warnings.Count + plan.Warned);
            Assert.Equal(
                [(title, false, false), ("Plate", true, true)],
                plan.Products.Select(draft => (draft.Content.Title, draft.IsHidden == true, draft.Content.Display.SoldOut))
            );
        });
    }

    [Theory]
    [InlineData("", "")]
    [InlineData("\uFEFF", "")]
    [InlineData("", "utf-8")]
    public void One_foreign_byte_in_UTF_8_is_a_question(string mark, string chosen)
    {
        byte[] file = [.. Encoding.UTF8.GetBytes($"{mark}Title\nKäsebrett\nCaf"), 0xE9, .. "\n"u8];

        var plan = Plans.Create(file, new KnownProducts([]), Plans.Preview, Choices(("encoding", chosen)));

        Assert.Contains(
            mark + chosen == "" ? "isn’t saved as UTF-8" : "Line 3",
            Assert.Single(plan.Questions).Text,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void A_chosen_encoding_that_would_garble_a_stored_title_is_a_question()
    {
        var known = new KnownProducts([Stored(1, "Crème brûlée", "E2").ToSnapshot()]);

        var plan = Plans.Create(
            Encoding.Latin1.GetBytes("SKU;Title\nE2;Crème brûlée"),
            known,
            Plans.Preview,
            Choices(("encoding", "windows-1250"))
        );

        Assert.Equal("windows-1252", Assert.Single(plan.Questions).Answers[0].Choices.Encoding!.WebName);
    }

    [Theory]
    [InlineData("Чашка синяя", "????? ?????", "Чашка синяя", 0)]
    [InlineData("Żółta filiżanka", "?ó?ta fili?anka", "Żółta filiżanka", 0)]
    [InlineData("Mug 😀", "Mug ??", "Mug 😀", 0)]
    [InlineData("Café mug", "Caf? mug, large", "Café mug", 1)]
    [InlineData("Café mug", "Coffee or tea?", "Coffee or tea?", 0)]
    [InlineData("Tasse à thé", "Une tasse à thé ?", "Une tasse à thé ?", 0)]
    public void Question_marks_never_replace_stored_letters(string stored, string cell, string title, int warned)
    {
        var plan = Plan($"SKU|Title|Price\nM|{cell}|45", Stored(1, stored, "M", 40));

        var content = Assert.Single(plan.Products).Content;
        Assert.Equal((title, 45m, warned), (content.Title, content.Details.Price, plan.Warned));
        Assert.Equal((title == cell ? 0 : 1, 0), (plan.Warnings.Count, plan.Questions.Count));
    }

    [Theory]
    [InlineData("????? ?????", 1)]
    [InlineData("?ó?ta fili?anka", 1)]
    [InlineData("Tea? Really??", 0)]
    [InlineData("See https://a.example/b?c=d", 0)]
    public void A_new_text_with_lost_letters_is_a_question(string title, int questions)
    {
        var table = $"Title\n{title}";
        var plan = Plan(table);

        Assert.Equal(questions, plan.Questions.Count);
        Assert.All(plan.Questions, question => Assert.Empty(plan.Answer(table, question.Answers[0]).Questions));
    }
}
