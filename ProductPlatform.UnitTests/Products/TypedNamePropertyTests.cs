using System.Text;
using Admin.Api.Dashboard.Products.Uploading;
using Admin.Api.Dashboard.TextPages;
using CsCheck;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Products;

public sealed class TypedNamePropertyTests
{
    private static readonly Gen<string> Name = Words.Any.Joined(" ", 1, 3);

    [Fact]
    public void The_title_of_a_photo_has_the_words_of_its_file_name()
    {
        var photos =
            from name in Name
            from separator in Gen.Char[" -_\u202F"]
            from ending in Gen.OneOf(".jpg", ".JPEG", ".HEIC")
            from stem in Gen.Const(name.Replace(' ', separator)).InAnyForm().Pasted()
            select (Title: char.ToUpperInvariant(name[0]) + name[1..], File: stem + ending);

        photos.ForAll(photo => Assert.Equal(photo.Title, PhotoTitle.From(photo.File)));
    }

    [Fact]
    public void The_address_of_a_page_has_the_words_of_its_title_without_accents() =>
        Words
            .From(Words.English + "áçéñåžệ")
            .Joined(" ", 1, 3)
            .With(Words.AsEntered)
            .ForAll(title =>
            {
                var letters = title.Meant.Normalize(NormalizationForm.FormD).Where(char.IsAscii);

                Assert.Equal(string.Concat(letters).Replace(' ', '-'), Slugs.Create(title.Entered.Insert(1, "\u00AD")));
            });

    [Fact]
    public void The_address_of_a_page_is_the_same_for_each_form_of_its_title() =>
        Name.With(Words.AsEntered).ForAll(title => Assert.Equal(Slugs.Create(title.Meant), Slugs.Create(title.Entered)));

    [Fact]
    public void A_category_and_a_SKU_are_the_same_in_any_case_and_form() =>
        Name.With(name => name.InAnyCase().InAnyForm())
            .ForAll(name =>
            {
                Assert.True(Category.Empty(name.Meant).HasName(name.Entered));
                Assert.False(Category.Empty(name.Meant).HasName(name.Entered + "\u0301"));
                Assert.Equal(SkuKeys.From(name.Meant), SkuKeys.From(name.Entered));
            });
}
