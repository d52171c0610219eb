using System.Globalization;
using System.Text;
using System.Text.Json;
using Admin.Api.Http;
using Admin.Api.PythonPair.Input;
using CsCheck;

namespace ProductPlatform.UnitTests.DjangoApi;

/// <summary>Compares the reader of request bodies with <see cref="JsonDocument"/>.</summary>
public sealed class JsonBodyPropertyTests
{
    private static readonly Gen<string> Strings = Gen.OneOf<string>(
            Gen.OneOf<string>("""a b u x 0 41 é 😀 $ # ( [ { / \\ \" \/ \b \f \n \r \t \ud83d\ude00""".Split(' ')),
            Gen.Int[0, 0xD7FF].Select(code => $"\\u{code:X4}")
        )
        .Array[0, 8]
        .Select(parts => $"\"{string.Concat(parts)}\"");

    private static readonly Gen<string> Values = Gen.OneOf<string>(
        Strings,
        Gen.Long.Select(number => number.ToString(CultureInfo.InvariantCulture)),
        Gen.Select(Gen.Int, Gen.Int[0, 999], Gen.Int[-30, 30], (whole, fraction, exponent) => $"{whole}.{fraction}e{exponent}"),
        Gen.OneOf<string>("null", "true", "false", "[]", "{}"),
        Strings.Select(text => $$"""[{"title": {{text}}}]""")
    );

    private static readonly Gen<string> Objects = Gen.Select(Gen.OneOf<string>(Strings, Gen.Const("\"title\"")), Values, (name, value) =>
            $"{name}: {value}"
        )
        .Array[0, 6]
        .Select(members => $"{{{string.Join(",\n", members)}}}");

    [Fact]
    public void Both_read_the_same_values() => Assert.All(Generate(Objects), json =>
        {
            using var document = JsonDocument.Parse(json);
            var data = JsonBody.Read(Encoding.UTF8.GetBytes(json));
            foreach (var member in document.RootElement.EnumerateObject())
            {
                AssertSame(document.RootElement.GetProperty(member.Name), data[member.Name]);
            }
        });

    [Fact]
    public void Both_refuse_the_same_bodies()
    {
        var damaged =
            from json in Objects
            from place in Gen.Int[0, json.Length - 1]
            from replacement in Gen.OneOf<string>("", "\"", "\\", ",", "}", "]", "0", "\n", "} {")
            select json[..place] + replacement + json[(place + 1)..];

        Assert.All(Generate(damaged), json =>
        {
            var bytes = Encoding.UTF8.GetBytes(json);
            var isValid = Record.Exception(() => JsonDocument.Parse(bytes).Dispose()) is null;
            Assert.Equal(isValid ? null : typeof(ApiException), Record.Exception(() => JsonBody.Read(bytes))?.GetType());
        });
    }

    // The seed of Check.Sample fixes only the first case.
    private static List<string> Generate(Gen<string> bodies)
    {
        var random = new PCG(1, 1);
        return [.. Enumerable.Range(0, 2000).Select(index => bodies.Generate(random, null, out _))];
    }

    private static void AssertSame(JsonElement expected, FieldValue actual)
    {
        switch (expected.ValueKind)
        {
            case JsonValueKind.String:
                Assert.Equal(new FieldValue(FieldKind.Text, expected.GetString()!), actual);
                break;
            case JsonValueKind.Number:
                Assert.Equal(FieldKind.Number, actual.Kind);
                Assert.Equal(expected.GetDouble(), double.Parse(actual.Text, CultureInfo.InvariantCulture));
                break;
            default:
                Assert.Equal(expected.ValueKind == JsonValueKind.Null ? FieldKind.Null : FieldKind.Other, actual.Kind);
                break;
        }
    }
}
