using Admin.Api.PythonPair.Input;

namespace ProductPlatform.UnitTests.DjangoApi;

public sealed class PythonTextTests
{
    [Theory]
    [InlineData("12", "12")]
    [InlineData("-0", "0")]
    [InlineData("0", "0")]
    [InlineData("123456789012345678901234567890", "123456789012345678901234567890")]
    [InlineData("1.5", "1.5")]
    [InlineData("1.0", "1.0")]
    [InlineData("-0.0", "-0.0")]
    [InlineData("0.1", "0.1")]
    [InlineData("1e2", "100.0")]
    [InlineData("1E+2", "100.0")]
    [InlineData("12345.678", "12345.678")]
    [InlineData("0.0001", "0.0001")]
    [InlineData("0.00012", "0.00012")]
    [InlineData("0.00001", "1e-05")]
    [InlineData("0.000012", "1.2e-05")]
    [InlineData("1e15", "1000000000000000.0")]
    [InlineData("123456789012345680.0", "1.2345678901234568e+17")]
    [InlineData("1e16", "1e+16")]
    [InlineData("1e22", "1e+22")]
    [InlineData("1e23", "1e+23")]
    [InlineData("9007199254740993.0", "9007199254740992.0")]
    [InlineData("5e-324", "5e-324")]
    [InlineData("1.7976931348623157e308", "1.7976931348623157e+308")]
    [InlineData("1e400", "inf")]
    [InlineData("-1e400", "-inf")]
    public void A_JSON_number_has_the_same_text_as_in_Python(string json, string expected) =>
        Assert.Equal(expected, PythonText.FromNumber(json));
}
