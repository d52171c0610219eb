using Admin.Application.Access;
using Admin.Application.Users;
using Admin.Data.Auth;
using Admin.Data.Users;
using CsCheck;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Users;

public sealed class TypedAccountPropertyTests
{
    [Fact]
    public void A_user_gets_the_email_address_that_the_form_shows() =>
        Addresses
            .Mail.InAnyCase()
            .With(address => address.InAnyForm().Typeset().Pasted())
            .ForAll(address =>
            {
                var errors = new InputErrors();

                Assert.Equal(address.Meant, Check(address.Entered, errors).Email);
                Assert.True(errors.IsEmpty);
            });

    [Fact]
    public void An_email_address_with_a_slip_is_refused() =>
        Addresses
            .Mail.SelectMany(address => Gen.OneOf(address + ",", address + ">", "mailto:" + address, address.Replace('.', ',')))
            .ForAll(address =>
            {
                var errors = new InputErrors();

                Check(address, errors);

                Assert.True(errors.Has("email"));
            });

    [Fact]
    public void The_name_of_a_user_is_no_password_in_any_form() =>
        Words
            .Alphabet.SelectMany(alphabet => Words.From(alphabet, 8))
            .With(name => name.InAnyCase().InAnyForm())
            .ForAll(name =>
                Assert.Contains(
                    "The password is too similar to the name.",
                    PasswordRules.FindErrors(new User { Name = name.Meant }, name.Entered)
                )
            );

    [Fact]
    public void A_code_of_the_second_factor_can_be_pasted_in_groups() =>
        Words
            .From(Words.English + Words.Digits, 6)
            .With(codes => Gen.Select(codes, Gen.OneOf("", " ", "-"), (code, gap) => code.Insert(3, gap)).Typeset().AsEntered())
            .ForAll(code => Assert.Equal(code.Meant.ToUpperInvariant(), SecondFactors.Normalize(code.Entered)));

    private static UserDetails Check(string email, InputErrors errors) => new UserDetails("kaethe", "Käthe Groß", email).Check(errors);
}
