using CsCheck;
using PhoneNumbers;

namespace ProductPlatform.Fixtures.Typing;

/// <param name="Dialed">A plus and the digits that a caller from abroad dials.</param>
internal sealed record Phone(string Dialed, string International, string National, string Country);

/// <summary>Generates valid phone numbers of all countries, as people there write them. Tests only read them.</summary>
internal static class Phones
{
    private static readonly PhoneNumberUtil Plans = PhoneNumberUtil.GetInstance();

    internal static readonly Gen<Phone> Any =
        from country in Gen.OneOf<string>([.. Plans.GetSupportedRegions().Order(StringComparer.Ordinal)])
        from type in Gen.OneOf(PhoneNumberType.FIXED_LINE, PhoneNumberType.MOBILE)
        from ending in Gen.ULong[0, 999]
        let example = Plans.GetExampleNumberForType(country, type) ?? Plans.GetExampleNumber(country)
        let number = example.ToBuilder().SetNationalNumber(example.NationalNumber / 1000 * 1000 + ending).Build()
        where Plans.IsValidNumber(number)
        select new Phone(
            $"+{number.CountryCode}{Plans.GetNationalSignificantNumber(number)}",
            Plans.Format(number, PhoneNumberFormat.INTERNATIONAL),
            Plans.Format(number, PhoneNumberFormat.NATIONAL),
            country
        );
}
