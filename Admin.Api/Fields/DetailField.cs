namespace Admin.Api.Fields;

/// <summary>An optional field, which is a member of <c>ProductDetails</c>.</summary>
internal abstract class DetailField : ContentField
{
    /// <summary>An empty cell removes the value only in an export. The file of another program must not erase what staff have added.</summary>
    internal sealed override ProductDraft Import(FieldInput input, ProductDraft draft)
    {
        var text = Interpret(input);
        return text is null || (text.Length == 0 && !input.Row.IsExport) ? draft : base.Import(input with { Text = text }, draft);
    }

    /// <summary>Returns a cell as the user would type it into the form; null to leave the field as it is.</summary>
    protected virtual string? Interpret(FieldInput input) => input.Text;
}
