using System.Globalization;
using CsCheck;
using Main.Api.Visits;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Web.Visits;

namespace ProductPlatform.UnitTests.Visits;

public sealed class ReportedTextPropertyTests
{
    [Fact]
    public void All_forms_of_a_search_count_as_one() =>
        Words
            .Any.Joined(" ", 1, 4)
            .With(text => text.Typeset().AsEntered())
            .ForAll(search => Assert.Equal(search.Meant, SearchedText.Normalize(search.Entered)));

    [Fact]
    public void A_search_with_an_email_address_or_a_phone_number_is_not_kept()
    {
        var numbers = Phones
            .Any.SelectMany(phone => Gen.OneOf(phone.International, phone.National))
            .Where(number => number[0] is '+' or '0' or '(' && number.Count(char.IsDigit) >= 7);

        Gen.Select(Words.Any, Gen.OneOf(Addresses.Mail, numbers).Typeset().AsEntered(), (word, contact) => $"{word} {contact}")
            .ForAll(search => Assert.Null(SearchedText.Normalize(search)));
    }

    [Fact]
    public void A_date_is_no_phone_number_and_hides_none()
    {
        var names =
            from word in Words.Any
            from day in Gen.Int[0, 7000].Select(new DateOnly(2020, 1, 1).AddDays)
            from format in Gen.OneOf("yyyy-MM-dd", "dd.MM.yyyy", "d.M.yyyy", "d. M. yyyy", "M/d/yyyy", "dd/MM/yyyy", "yyyy/M/d", "yyyyMMdd")
            select $"{word} {day.ToString(format, CultureInfo.InvariantCulture)}";

        names.ForAll(name =>
        {
            Assert.Equal(name, SearchedText.Normalize(name));
            Assert.Null(SearchedText.Normalize($"{name} 020 7946 0000"));
        });
    }

    [Fact]
    public void An_arrival_keeps_only_its_host()
    {
        var arrivals =
            from host in Addresses.Host
            from path in Addresses.Path
            from text in Gen.OneOf(host, $"www.{host}", $"https://{host}{path}").InAnyCase().InAnyForm()
            select (host, text);

        arrivals.ForAll(arrival => Assert.Equal(new IdnMapping().GetAscii(arrival.host), ArrivalSource.Normalize(arrival.text)));
    }
}
