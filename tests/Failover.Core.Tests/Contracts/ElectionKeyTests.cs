using Failover.Shared;

namespace Failover.Core.Tests.Contracts;

public sealed class ElectionKeyTests
{
    /// <summary>Members of all releases must compute these names, or one key would get two leaders.</summary>
    [Theory]
    [InlineData("tenant", "acme", "tenant~acme")]
    [InlineData("Tenant", "Acme", "tenant~_41cme")]
    [InlineData("tenant", "3f2504e0-4f89-11d3-9a0c-0305e82c3301", "tenant~3f2504e0-4f89-11d3-9a0c-0305e82c3301")]
    [InlineData("tenant", "ann+x@example.com", "tenant~ann_2bx_40example.com")]
    [InlineData("tenant", "a_b~c d", "tenant~a_5fb_7ec_20d")]
    [InlineData("tenant", "東京", "tenant~_e6_9d_b1_e4_ba_ac")]
    [InlineData("tenant", ".", "tenant~__cdb4ee2aea69cc6a83331bbe96dc2caa9a299d21329efb0336fc02a82e1839a8")]
    public void The_name_of_an_election_never_changes(string group, string key, string election) =>
        Assert.Equal(election, new ElectionKey(group, key).Election);

    [Fact]
    public void Different_keys_get_valid_names_that_differ_in_more_than_case()
    {
        string[] parts = ["", "a", "A", "_", "_41", "41", ".", "~", "\u00e9", "e\u0301", "😀", "\0", new('a', 66), new('A', 300)];
        string[] keys = [.. (from x in parts from y in parts from z in parts select x + y + z).Where(key => key != "").Distinct()];

        foreach (var group in (string[])["t", new('g', 32)])
        {
            string[] names = [.. keys.Select(key => new ElectionKey(group, key).Election)];
            Assert.Equal(keys.Length, names.Distinct(StringComparer.OrdinalIgnoreCase).Count());
            Assert.All(names, name => Assert.True(NameSyntax.IsValidElection(name) && NameSyntax.GroupOf(name) == group, name));
        }
    }

    [Fact]
    public void An_invalid_key_or_group_is_rejected_with_the_rule()
    {
        Rejects("tenant", "", "1 to 1024 characters");
        Rejects("tenant", new string('a', 1_025), "this one has 1025");
        Rejects("tenant", "a\ud800", "unpaired surrogate at index 1");
        Rejects("a~b", "key", "Use 1 to 32 letters");
        Rejects(new string('g', 33), "key", "Use 1 to 32 letters");

        static void Rejects(string group, string key, string rule) =>
            Assert.Contains(rule, Assert.Throws<ArgumentException>(() => new ElectionKey(group, key)).Message, StringComparison.Ordinal);
    }
}
