using Admin.Api.Dashboard.Audit;
using CsCheck;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Pages;

public sealed class ShownNameTests
{
    [Fact]
    public void Each_word_of_a_name_finds_its_user_however_it_is_entered()
    {
        var names =
            from words in Words.Any.Array[1, 3]
            from word in Gen.OneOf(words)
            from entered in Gen.Const(word).AsEntered()
            select (Name: string.Join(' ', words), Entered: entered);

        names.ForAll(sample => Assert.Equal(["user"], new ShownNames([("user", sample.Name), ("other", "#")]).Find(sample.Entered)));
    }
}
