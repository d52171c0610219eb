namespace Admin.Api.PythonPair.Input;

/// <summary>Writes numbers as Python does where .NET behaves differently.</summary>
internal static class PythonText
{
    /// <summary>Formats a JSON number as Python's <c>str()</c> does.</summary>
    internal static string FromNumber(string json)
    {
        if (json.AsSpan().IndexOfAny('.', 'e', 'E') < 0)
            return json == "-0" ? "0" : json;

        var value = double.Parse(json, NumberStyles.Float, CultureInfo.InvariantCulture);
        if (double.IsInfinity(value))
            return value > 0 ? "inf" : "-inf";

        var text = value.ToString("R", CultureInfo.InvariantCulture);
        // Python writes an exponent from 1e16. In .NET, the limit depends on the number of digits.
        if (Math.Abs(value) is >= 1e15 and < 1e17)
        {
            text = decimal.Parse(text, NumberStyles.Float, CultureInfo.InvariantCulture)
                .ToString(Math.Abs(value) < 1e16 ? "G" : "0.################e+00", CultureInfo.InvariantCulture);
        }

        return text.AsSpan().ContainsAny('.', 'E', 'e') ? text.ToLowerInvariant() : text + ".0";
    }
}
