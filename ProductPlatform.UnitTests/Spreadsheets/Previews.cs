using Admin.Api.Dashboard.Products.Importing;
using Admin.Importing.Fields;
using Admin.Importing.Planning;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Plans a table again with the values that its preview sends.</summary>
internal static class Previews
{
    internal static ImportPlan Answer(this ImportPlan plan, string table, Answer answer, KnownProducts? known = null) =>
        plan.Send(table, (ImportForm.AnswerName, ImportForm.GetValue(answer)), known);

    internal static ImportPlan Choose(this ImportPlan plan, string table, ProductField field, int column, KnownProducts? known = null) =>
        plan.Send(table, (ImportForm.GetName(field), $"{column}"), known);

    internal static ImportPlan Send(this ImportPlan plan, string table, (string Name, string Value) change, KnownProducts? known = null)
    {
        var map = plan.Table.Map;
        var form = ColumnSelect
            .List(plan)
            .ToDictionary(select => select.Name, select => new StringValues(select.Columns is [var first, ..] ? $"{first}" : ""));
        foreach (var reading in map.Readings)
            form[ImportForm.GetName(reading.Column)] = ColumnSelect.ListMeanings(reading).Single(option => option.IsSelected).Value;
        foreach (var column in map.Confirmed)
            form[ImportForm.GetName(column)] = "confirmed";

        form[change.Name] = change.Value;
        return Tables.Plan(table, known ?? new KnownProducts([]), Plans.Preview, new ImportForm().ReadChoices(new FormCollection(form)));
    }
}
