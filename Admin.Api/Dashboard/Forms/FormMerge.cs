using Microsoft.AspNetCore.Mvc.ViewFeatures;

namespace Admin.Api.Dashboard.Forms;

/// <summary>
/// Lets a form change only what the user has changed in it. Each input <c>x</c> has a hidden field <c>x-was</c> with the saved value that
/// the form showed. An input without that field applies as it was sent.
/// </summary>
internal sealed class FormMerge
{
    internal const string Suffix = "-was";

    private readonly IFormCollection _form;
    private readonly ViewDataDictionary _view;
    private readonly List<SentField> _fields;

    /// <param name="saved">The current values. Read them under the lock that lasts until the form is saved.</param>
    /// <param name="view">Gets the hidden fields, in case the form is shown again with the merged values.</param>
    internal FormMerge(IFormCollection form, IEnumerable<SavedField> saved, ViewDataDictionary view)
    {
        _form = form;
        _view = view;
        _fields =
        [
            .. from input in saved
            let was = form[input.Name + Suffix].FirstOrDefault()
            where was is not null
            select new SentField(input, was, input.Read(form) ?? was),
        ];

        // These inputs show the current value instead of the sent one.
        foreach (var sent in _fields.Where(sent => !IsChanged(sent)))
            view.ModelState.Remove(sent.Saved.Name);

        // A conflict keeps its earlier value until the user has been told, for example through a preview or a page with errors.
        Show(view, _fields.Select(sent => IsConflict(sent) ? sent.Saved with { Text = sent.Was } : sent.Saved));
    }

    /// <summary>False for a script that leaves out the hidden fields.</summary>
    internal bool HasShownValues => _fields.Count > 0;

    /// <summary>Whether any field has another saved value by now.</summary>
    internal bool IsOutdated => _fields.Exists(sent => sent.IsOutdated);

    /// <summary>Merges the form of the page's request.</summary>
    internal static FormMerge From(PageModel page, IEnumerable<SavedField> saved) =>
        new(page.Request.HasFormContentType ? page.Request.Form : FormCollection.Empty, saved, page.ViewData);

    /// <summary>Gives the inputs of a page their hidden fields, which <c>_Was</c> renders.</summary>
    internal static void Show(ViewDataDictionary view, IEnumerable<SavedField> saved) => view[nameof(FormMerge)] = saved.ToList();

    internal static SavedField? FindShown(ViewDataDictionary view, string name) =>
        (view[nameof(FormMerge)] as List<SavedField>)?.Find(saved => saved.Name == name);

    internal bool IsUnchanged(string name) => Find(name) is { } sent && !IsChanged(sent);

    /// <summary>Returns the sent value if the user has changed it, and otherwise the saved one.</summary>
    internal string? GetText(string name, string? sent) => IsUnchanged(name) ? Find(name)!.Saved.Text : sent;

    /// <inheritdoc cref="GetText"/>
    internal bool GetFlag(string name, bool sent) => IsUnchanged(name) ? Find(name)!.Saved.Text == SavedField.Ticked : sent;

    /// <summary>Returns the saved values, with those that the user has ticked and without those that the user has unticked.</summary>
    internal List<string> GetTicked(string name, List<string> sent)
    {
        if (Find(name) is not { } boxes)
            return sent;

        var shown = SavedField.Split(boxes.Was);
        return [.. SavedField.Split(boxes.Saved.Text).Except(shown.Except(sent)).Union(sent.Except(shown))];
    }

    /// <summary>Returns the form without its unchanged texts. A single box always has a value, because a missing one means no tick.</summary>
    internal FormCollection GetChanges()
    {
        var values = _form.ToDictionary(StringComparer.OrdinalIgnoreCase);
        foreach (var sent in _fields)
        {
            if (IsChanged(sent))
                values[sent.Saved.Name] = sent.Typed;
            else if (sent.Saved.Kind == InputKind.Box)
                values[sent.Saved.Name] = sent.Saved.Text;
            else
                values.Remove(sent.Saved.Name);
        }

        return new FormCollection(values);
    }

    /// <summary>Adds an error for each field that both sides have changed. If the user then saves again, the typed values apply.</summary>
    /// <returns>Whether there is such a field.</returns>
    internal bool ReportConflicts()
    {
        var conflicts = _fields.Where(IsConflict).GroupBy(sent => sent.Key, sent => sent.Saved).ToList();
        if (conflicts.Count == 0)
            return false;

        foreach (var conflict in conflicts)
        {
            var value = string.Join(", ", conflict.SelectMany(saved => saved.DescribeValues()).DefaultIfEmpty(T("not set")));
            _view.ModelState.AddModelError(
                "",
                T("The field “{0}” was changed after you opened this page. It is now: {1}", conflict.First().Label, value)
            );
        }

        _view.ModelState.AddModelError("", T("Your changes aren’t saved yet. Save again to keep yours."));
        Show(_view, _fields.Select(sent => sent.Saved));
        return true;
    }

    private SentField? Find(string name) => _fields.Find(sent => sent.Saved.Name == name);

    private bool IsChanged(SentField sent) => _fields.Exists(other => other.Key == sent.Key && other.IsTyped);

    private bool IsConflict(SentField sent)
    {
        var isOverwritten = _fields.Exists(other => other.IsTyped && !other.IsSaved && other.Saved.Overwrites.Contains(sent.Saved.Name));
        var group = _fields.FindAll(other => other.Key == sent.Key);
        var isReplaced = sent.Saved.Kind != InputKind.Boxes && IsChanged(sent) && !group.TrueForAll(other => other.IsSaved);
        return (isOverwritten || isReplaced) && group.Exists(other => other.IsOutdated);
    }

    private sealed record SentField(SavedField Saved, string Was, string Typed)
    {
        internal string Key => Saved.Group ?? Saved.Name;
        internal bool IsTyped { get; } = !Saved.AreSame(Typed, Was);
        internal bool IsOutdated { get; } = !Saved.AreSame(Saved.Text, Was);
        internal bool IsSaved { get; } = Saved.AreSame(Saved.Text, Typed);
    }
}
