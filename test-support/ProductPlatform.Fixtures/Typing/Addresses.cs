using CsCheck;

namespace ProductPlatform.Fixtures.Typing;

/// <summary>Generates valid addresses in small letters. Tests only read them, and never call them.</summary>
internal static class Addresses
{
    internal static readonly Gen<string> Ending = Gen.OneOf(
        "com org net de at ch fr es it nl uk co.uk dk se no fi pl cz sk ee ie ca com.au co.nz com.br eu io me shop store art studio".Split(
            ' '
        )
    );

    internal static readonly Gen<string> Host = Words.Alphabet.SelectMany(HostFrom);

    internal static readonly Gen<string> Mail = Words.Alphabet.SelectMany(MailFrom);

    internal static readonly Gen<string> Path = Words.Any.Joined("-", 1, 2).Joined("/", 1, 3).Select(path => "/" + path);

    internal static Gen<string> HostFrom(string alphabet) =>
        Gen.Select(Words.From(alphabet, 4).Joined("-", 1, 2).Joined(".", 1, 2), Ending, (name, ending) => $"{name}.{ending}");

    internal static Gen<string> MailFrom(string alphabet) =>
        from separator in Gen.OneOf(".", "-", "_", "+", "'")
        from name in Words.From(alphabet + Words.Digits, 1).Joined(separator, 1, 3)
        from host in HostFrom(alphabet)
        select $"{name}@{host}";
}
