using Admin.Importing.Descriptions;

namespace ProductPlatform.UnitTests.Spreadsheets;

public sealed class ShortcodeTests
{
    [Theory]
    [InlineData("[vc_row][vc_column width=\"1/2\"]Oak[/vc_column][vc_column]Ash[/vc_column][/vc_row]", "Oak\nAsh")]
    [InlineData("[et_pb_section fb_built=”1″][et_pb_text]\n\n<p>Oak</p>\n\n[/et_pb_text]", "<p>Oak</p>")]
    [InlineData("[row]\n[col span=\"6\"]\nOak\n\n[/col]\n[col]\nAsh\n[/col]\n[/row]", "Oak\n\nAsh")]
    [InlineData("[caption id=attachment_7 width=300]<img src=a> Front[/caption]Oak", "<img src=a> Front\nOak")]
    [InlineData("See [gallery ids=1,2] here [new]", "See here [new]")]
    [InlineData("Oak[/x] [audio https://example.org/a.mp3]", "Oak")]
    [InlineData("Oak[divider /]Ash[vc_separator]Elm [gallery]", "Oak\nAsh\nElm")]
    [InlineData("Oak [contact-form-7 id=&quot;5&quot;]", "Oak")]
    [InlineData("Ask [button link=\"/a\"]us[/button].", "Ask us.")]
    [InlineData("[dropcap]T[/dropcap]he [B]oak[/b]", "The oak")]
    [InlineData("Oak\n[embed]https://example.org/v?a=1[/embed]\nAsh", "Oak\nAsh")]
    [InlineData("[vc_raw_html]JTNDYiUzRXglM0MlMkZiJTNF[/vc_raw_html]Oak", "Oak")]
    [InlineData("[ux_html]Handmade[/ux_html]", "Handmade")]
    [InlineData("Oak[tab title=\"Care\"]Wipe dry[/tab]", "Oak\nCare\nWipe dry")]
    [InlineData("Oak [size_chart] [my_box wide id=3]", "Oak")]
    [InlineData("Type [[gallery]] there", "Type [gallery] there")]
    public void Shortcodes_are_removed_and_their_text_stays(string text, string expected) =>
        Assert.Equal(expected, Shortcodes.Remove(text));

    [Theory]
    [InlineData(" Mug  [new] [2 pack] [Size: M] [sic] ")]
    [InlineData("[non-toxic] [SKU_12] [w/ lid] [w/] [S/M] [1] [] [video] [set of 2]")]
    [InlineData("[Size L=20 cm] [size = M] [a=b] [Width 5\"] [vc_row")]
    [InlineData("[dark_blue] [extra_large size] [made_in_italy]")]
    public void Ordinary_brackets_stay(string text) => Assert.Equal(text, Shortcodes.Remove(text));
}
