using Admin.Api.Dashboard.Products.Importing;
using Admin.Importing.Columns;
using Admin.Importing.Planning;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Plans a table again with the values that its preview sends.</summary>
internal static class Previews
{
    internal static ImportPlan Answer(this ImportPlan plan, string table, Answer answer, KnownProducts? known = null) =>
        Tables.Plan(table, known ?? new KnownProducts([]), plan.Table.Settings, plan.Submit(answer));

    /// <summary>Selects the answer with this label, in the only question that has it.</summary>
    internal static ImportPlan Answer(this ImportPlan plan, string table, string label, KnownProducts? known = null) =>
        plan.Answer(table, plan.Questions.SelectMany(question => question.Answers).Single(answer => answer.Label == label), known);

    internal static ImportPlan Choose(this ImportPlan plan, string table, int column, Destination destination) =>
        plan.Send(table, (ImportChoices.GetName(column), destination.Name));

    internal static ImportPlan Send(this ImportPlan plan, string table, (string Name, string Value) change, KnownProducts? known = null) =>
        Tables.Plan(table, known ?? new KnownProducts([]), plan.Table.Settings, plan.Submit(answer: null, change));

    /// <summary>Returns the choices that the form of a preview sends.</summary>
    internal static ImportChoices Submit(this ImportPlan plan, Answer? answer, params (string Name, string Value)[] changes)
    {
        var form = ChoiceSelect
            .ListForFile(plan)
            .Concat(ChoiceSelect.ListForExisting(plan))
            .Concat(ChoiceSelect.ListForColumns(plan))
            .ToDictionary(select => select.Name, select => new StringValues(select.CurrentValue));
        foreach (var (name, value) in plan.Table.Choices.Answers.Select(pair => (pair.Key, pair.Value)).Concat(changes))
            form[name] = value;

        var button = answer is { YieldsToChoices: true }
            ? new ImportForm { Fallback = answer.Choices.ToJson() }
            : new ImportForm { Answer = answer?.Choices.ToJson() };
        return button.ReadChoices(new FormCollection(form));
    }

    /// <summary>Returns the label of the destination that the preview shows for a column.</summary>
    internal static string GetDestination(this ImportPlan plan, string heading) =>
        ChoiceSelect.ListForColumns(plan).Single(select => select.Label == heading).Current.Label;
}
