using ProductPlatform.Catalogue;

namespace Admin.Importing.Fields;

public static class YesNo
{
    // The first line of each has the words that Excel writes for TRUE and FALSE.
    private static readonly Vocabulary Yes = new(
        "true, wahr, verdadero, vrai, vero, verdadeiro, waar, prawda, sant, истина",
        "yes, y, x, on, ja, j, sí, oui, sim, tak, да, はい"
    );
    private static readonly Vocabulary No = new(
        "false, falsch, falso, faux, onwaar, fałsz, falskt, ложь",
        "no, n, off, nein, non, não, nee, nie, nej, нет, いいえ"
    );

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
