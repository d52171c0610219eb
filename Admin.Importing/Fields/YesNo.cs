using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

public static class YesNo
{
    private static readonly Vocabulary Yes = new("true, yes, y, x, on, wahr, ja, j, verdadero, sí, vrai, oui, sim, vero, waar, tak, はい");
    private static readonly Vocabulary No = new("false, no, n, off, falsch, nein, falso, faux, non, não, nee, onwaar, nie, nej, いいえ");

    /// <summary>Returns whether a cell says yes; null for another text. Some programs write -1 for no, also after an apostrophe.</summary>
    public static bool? Parse(string text) =>
        PastedText.RemoveMarks(text).TrimStart('\'') switch
        {
            "" => null,
            "1" or "1.0" or "✓" or "✔" or "✔\uFE0F" or "✅" or "○" => true,
            "0" or "0.0" or "-1" or "✗" or "✘" or "❌" => false,
            _ when Yes.Contains(text) => true,
            _ when No.Contains(text) => false,
            _ => null,
        };
}
