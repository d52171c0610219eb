using Admin.Importing.Planning;

namespace Admin.Api.Dashboard.Products.Importing;

/// <summary>Selects the questions above a preview. A program's export can have dozens of switches, which get one question together.</summary>
internal static class PreviewQuestions
{
    private const int MaxSingleColumns = 3;

    internal static IEnumerable<Question> Select(ImportPlan plan)
    {
        var map = plan.Table.Map;
        var unused = plan.Questions.Where(question => question.Column is { } column && !map.Uses.IsUsed(column)).ToList();
        if (unused.Count <= MaxSingleColumns)
            return plan.Questions;

        var columns = unused.ConvertAll(question => question.Column!.Value);
        var text = T(
            "These columns can be a price, or say that a product is hidden or sold: {0}. If one of them does, choose its meaning under “Columns of your file” first.",
            string.Join(", ", columns.Select(column => T("“{0}”", map.Table.GetHeading(column))))
        );
        return
        [
            .. plan.Questions.Except(unused),
            new Question(text, [Answer.Ignore(columns, T("Don’t use the others")) with { YieldsToChoices = true }]),
        ];
    }
}
