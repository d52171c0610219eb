using System.Text.Json;
using Admin.Api.Dashboard.Settings;
using Admin.Application.Shop;
using CsCheck;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.Extensions.Primitives;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Pages;

public sealed class ShopSettingTests
{
    [Fact]
    public void Each_setting_has_one_rule_and_all_but_the_orders_have_a_field()
    {
        var members = typeof(ShopIdentity).GetProperties().Select(property => JsonNamingPolicy.CamelCase.ConvertName(property.Name));

        Assert.Equal(members.Order(StringComparer.Ordinal), ShopRules.All.Select(rule => rule.Name).Order(StringComparer.Ordinal));
        Assert.Equal(
            [ShopRules.CategoryOrder, ShopRules.Attributes, ShopRules.PageOrder],
            ShopRules.All.Except(ShopSetting.All.Select(setting => setting.Rule))
        );
    }

    [Theory]
    [InlineData(100, null)]
    [InlineData(101, "Note on prices is too long: 101 of 100 characters.")]
    public void An_emoji_counts_as_one_character(int count, string? error)
    {
        ModelStateDictionary state = new();
        var form = new FormCollection(new() { ["priceNote"] = string.Concat(Enumerable.Repeat("🫖", count)) });

        new ShopForm(form, state).ApplyTo(ShopIdentity.Default);

        Assert.Equal(error, state["priceNote"]!.Errors.SingleOrDefault()?.ErrorMessage);
    }

    [Fact]
    public void What_the_form_accepts_is_valid_in_a_message_and_each_change_is_named()
    {
        string[] names = [.. ShopRules.All.OfType<TextSettingRule>().Select(rule => rule.Name), "countsVisits", "showsName"];
        var texts = Gen.OneOf(
            Gen.OneOf("", " ", "de", "DE", "EUR", "true", "false", "#00695C", "portrait", "kai@ton.example", "+44 20 7946 0000", "a\r\nb"),
            Gen.Select(Gen.OneOf("a", "ß", "🫖", "https://a.example/"), Gen.Int[1, 520], (part, count) =>
                string.Concat(Enumerable.Repeat(part, count))
            )
        );

        Gen.Select(Gen.OneOf(names), texts)
            .ForAll(typed =>
            {
                ModelStateDictionary state = new();
                var form = new FormCollection(new Dictionary<string, StringValues> { [typed.Item1] = typed.Item2 });

                var shop = new ShopForm(form, state).ApplyTo(ShopIdentity.Default);

                if (state.ErrorCount > 0)
                    return;
                Assert.All(ShopRules.All, rule => Assert.True(rule.IsValidIn(shop), rule.Name));
                Assert.Equal(
                    JsonSerializer.Serialize(shop) != JsonSerializer.Serialize(ShopIdentity.Default),
                    ShopAudit.DescribeChanges(ShopIdentity.Default, shop).Any()
                );
            });
    }
}
