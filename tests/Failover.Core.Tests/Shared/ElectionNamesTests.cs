using Failover.Shared;

namespace Failover.Core.Tests.Shared;

public sealed class ElectionNamesTests
{
    private static readonly string[] Parts = ["", "a", "A", "_", "_41", ".", "~", "*", ",", " ", "\"", "\\", "\\u{22}", "😀", "\0", "]"];

    private static readonly string[] Keys =
        [.. (from x in Parts from y in Parts from z in Parts select x + y + z).Where(key => key.Trim('.') != "").Distinct()];

    [Theory]
    [InlineData("acme", "tenant~acme")]
    [InlineData("Acme", "tenant[\"Acme\"]")]
    [InlineData("cus_NffrFeUfNV2Hib", "tenant[\"cus_NffrFeUfNV2Hib\"]")]
    [InlineData("Zoë 東京", "tenant[\"Zoë 東京\"]")]
    [InlineData("_41cme", "tenant[\"_41cme\"]")]
    [InlineData("*", "tenant[\"*\"]")]
    [InlineData("a\n\u001b[2J\u202e\u00a0", "tenant[\"a\\u{0a}\\u{1b}[2J\\u{202e}\\u{a0}\"]")]
    [InlineData("\"'`$(x)\\", "tenant[\"\\u{22}\\u{27}\\u{60}\\u{24}(x)\\\\\"]")]
    [InlineData(".", "tenant[#cdb4ee2aea69]")]
    public void A_key_is_displayed_as_harmless_text(string key, string expected) =>
        Assert.Equal(expected, ElectionNames.Display(NameOf(key)));

    [Theory]
    [InlineData("orders")]
    [InlineData("my_41orders.3")]
    [InlineData("tenant~*")]
    [InlineData("tenant~")]
    [InlineData("~_41")]
    [InlineData("tenant~Acme")]
    [InlineData("tenant~my_shop")]
    [InlineData("tenant~_61")]
    [InlineData("tenant~_4A")]
    [InlineData("tenant~a_4")]
    [InlineData("tenant~_ff")]
    public void A_name_that_no_key_has_is_displayed_unchanged(string name)
    {
        Assert.Null(ElectionNames.KeyOf(name));
        Assert.Equal(name, ElectionNames.Display(name));
    }

    [Fact]
    public void Every_key_is_recovered_unless_it_is_hashed()
    {
        Assert.All(Keys, key => Assert.Equal(key, ElectionNames.KeyOf(NameOf(key))));
        Assert.Null(ElectionNames.KeyOf(NameOf(new string('A', 40))));
    }

    [Fact]
    public void Different_keys_are_displayed_differently() =>
        Assert.Equal(Keys.Length, Keys.Select(key => ElectionNames.Display(NameOf(key))).Distinct().Count());

    [Theory]
    [InlineData("Acme")]
    [InlineData("_41cme")]
    [InlineData("*")]
    [InlineData("acm?")]
    public void A_copied_display_selects_no_election_with_or_without_its_quotes(string key)
    {
        var shown = ElectionNames.Display(NameOf(key));
        var selector = new ElectionSelector { Names = [shown, shown.Replace("\"", "", StringComparison.Ordinal)] };

        Assert.DoesNotContain([NameOf("acme"), NameOf("Acme"), NameOf(key), "tenant"], selector.MatchesName);
    }

    [Theory]
    [InlineData("Acme", "tenant~_41cme")]
    [InlineData("acme", "tenant~acme")]
    [InlineData("Tenant~Acme", "tenant~_41cme")]
    [InlineData("tenant[\"Acme\"]", "tenant~_41cme")]
    [InlineData("tenant[Acme]", "tenant~_41cme")]
    [InlineData("tenant~.", "tenant~__cdb4ee2aea69cc6a83331bbe96dc2caa9a299d21329efb0336fc02a82e1839a8")]
    [InlineData("tenant[#cdb4ee2aea69]", "tenant~__cdb4ee2aea69cc6a83331bbe96dc2caa9a299d21329efb0336fc02a82e1839a8")]
    [InlineData("tenant~ACME", null)]
    [InlineData("shop~Acme", null)]
    [InlineData("", null)]
    public void An_unknown_name_is_recognized_as_a_key(string typed, string? expected) =>
        Assert.Equal(expected, ElectionNames.FindByKey(typed, ["orders", NameOf("acme"), NameOf("Acme"), NameOf(".")]));

    [Theory]
    [InlineData("Orders", "orders", true)]
    [InlineData("Tenant~acme", "tenant~acme", true)]
    [InlineData("tenant~Acme", "tenant~acme", false)]
    public void Case_is_ignored_only_before_the_key(string left, string right, bool isSame) =>
        Assert.Equal(isSame, new HashSet<string>([left], ElectionNames.Comparer).Contains(right));

    [Theory]
    [InlineData("tenant~_41cme is paused; tenant~acme is not", "tenant[\"Acme\"] is paused; tenant~acme is not")]
    [InlineData("n1 leads tenant~_41cme.", "n1 leads tenant[\"Acme\"].")]
    [InlineData("tenant~_41cme. is paused", "tenant[\"Acme.\"] is paused")]
    [InlineData("run 'failover resume tenant~_41cme' for tenant~_41cme", "run 'failover resume tenant~_41cme' for tenant[\"Acme\"]")]
    [InlineData("the name is 'tenant~_41cme'", "the name is 'tenant~_41cme'")]
    [InlineData("tenant~_41cme* and tenant[\"a b~_41\"]", "tenant~_41cme* and tenant[\"a b~_41\"]")]
    public void A_message_shows_keys_except_in_commands_and_quotes(string message, string expected) =>
        Assert.Equal(expected, ElectionNames.DisplayIn(message));

    private static string NameOf(string key) => new ElectionKey("tenant", key).Election;
}
