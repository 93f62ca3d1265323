using System.Net;
using System.Text;
using Failover.Configuration;
using Failover.Testing;
using Microsoft.Extensions.Configuration.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.Tests.Configuration;

/// <summary>The forms in which people write <c>Join</c> and <c>Members</c>.</summary>
public sealed class AddressListTests
{
    private const string EmptyJoin = "Failover:Join = '': contains no usable address, so every replica would form a cluster of one";

    [Theory]
    [InlineData("Join", "127.0.0.1:7101,127.0.0.1:7102")]
    [InlineData("JOIN", " n1=127.0.0.1:7101 ; n2=localhost:7102, ")]
    [InlineData("Join:0", "127.0.0.1:7101, 127.0.0.1:7102")]
    public void One_value_of_Join_may_hold_several_addresses(string key, string value) => Assert.Equal(
        [new IPEndPoint(IPAddress.Loopback, 7101), new IPEndPoint(IPAddress.Loopback, 7102)],
        OptionsTester.Accept((key, value)).InitialVoters.Join);

    [Theory]
    [InlineData("Members")]
    [InlineData("Members:0")]
    public void One_value_of_Members_may_hold_several_voters(string key)
    {
        var settings = OptionsTester.Accept(("Member", "n2"), (key, "n1=127.0.0.1:7101,n2=[::1]:7102, n3=localhost:7103"));

        Assert.Equal(["n1", "n2", "n3"], settings.InitialVoters.Members.Keys.Order());
        Assert.Empty(settings.Advice);
    }

    [Theory]
    [InlineData("Join", "")]
    [InlineData("Join", " ")]
    [InlineData("Join", ",")]
    [InlineData("Join", null)]
    public void An_empty_Join_is_rejected(string key, string? value) =>
        Assert.StartsWith(EmptyJoin, Assert.Single(OptionsTester.Errors((key, value))), StringComparison.Ordinal);

    [Theory]
    [InlineData("[]")]
    [InlineData("{}")]
    [InlineData("[ null ]")]
    public void An_empty_Join_in_a_file_is_rejected(string json)
    {
        using var stream = new MemoryStream(Encoding.UTF8.GetBytes($$"""{ "Failover": { "Join": {{json}} } }"""));
        using var host = OptionsTester.Build(new JsonStreamConfigurationSource { Stream = stream });

        Assert.StartsWith(EmptyJoin, Assert.Single(OptionsTester.Errors(host.Services)), StringComparison.Ordinal);
    }

    [Fact]
    public void Other_lists_accept_a_single_value_as_well() => Assert.Contains(
        "Tls:JoiningMembers = 'n 5'", Assert.Single(OptionsTester.Errors(("Tls:JoiningMembers", "n4,n 5"))), StringComparison.Ordinal);

    [Fact]
    public void An_empty_list_is_harmless_if_the_other_one_is_set()
    {
        Assert.False(OptionsTester.Accept(("Join", ""), ("Member", "n1"), ("Members:n1", "127.0.0.1:7101")).StartsAsNonVoter);
        Assert.True(OptionsTester.Accept(("Join", "127.0.0.1:7101"), ("Members", "")).StartsAsNonVoter);
        Assert.True(OptionsTester.Accept(("Join", ""), ("Join:0", "127.0.0.1:7101")).StartsAsNonVoter);
    }

    [Theory]
    [InlineData("Join", "127.0.0.1:7109", "0", "127.0.0.1:7101", "host1:7101,host2:7101,host3:7101")]
    [InlineData("Join", ",,", "0", "127.0.0.1:7101", "host1:7101,host2:7101,host3:7101")]
    [InlineData("Members", "n1=127.0.0.1:7101,n2=127.0.0.1:7102", "n2", "127.0.0.1:7202", "n1=host1:7101,n2=host2:7101,n3=host3:7101")]
    [InlineData("Tls:JoiningMembers", "n4", "0", "n5", "n4,n5")]
    public void A_single_value_alongside_keys_is_the_only_error(string list, string value, string key, string entry, string example)
    {
        var error = Assert.Single(OptionsTester.Errors((list, value), ($"{list}:{key}", entry)));

        Assert.StartsWith(
            $"Failover:{list} = '{value}': cannot be combined with the keys below it, such as Failover:{list}:{key}. In each source that " +
            "sets this list, replace such keys, or a JSON array or object, with the complete list as one value, because the last source " +
            "replaces the others.",
            error,
            StringComparison.Ordinal);
        Assert.EndsWith(example, error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("127.0.0.1:7101", "")]
    [InlineData("127.0.0.1:7101", null)]
    [InlineData(" ", "127.0.0.1:7101")]
    public void A_blank_value_or_key_does_not_conflict_with_the_other_form(string value, string? entry)
    {
        var settings = OptionsTester.Accept(("Join", value), ("Join:0", entry));

        Assert.Equal([new IPEndPoint(IPAddress.Loopback, 7101)], settings.InitialVoters.Join);
        Assert.Empty(settings.Advice);
    }

    [Theory]
    [InlineData("Join:0", "", "must be host:port")]
    [InlineData("Join", "http://n1:8080/failover", "is a URL, but members do not use HTTP between them")]
    [InlineData("Join", "tcp://[fd00::1]:7101", "for example '[fd00::1]:7101'")]
    [InlineData("Join", "n1:7101 n2:7101", "contains several addresses")]
    [InlineData("Members:n1", "host1:7101,host2:7101", "contains several addresses")]
    [InlineData("ListenAddress", "http://*:7101", "for example '*:7101'")]
    [InlineData("ListenAddress", "7101", "use '*:7101'")]
    [InlineData("ListenAddress", "+:7101", "use '*:7101'")]
    public void Other_forms_are_rejected_with_the_cause(string key, string value, string cause) =>
        Assert.Contains(cause, OptionsTester.Errors((key, value)).First(), StringComparison.Ordinal);

    /// <summary>Neither the call of <c>AddFailover</c> is blamed, nor are the voters reported as missing.</summary>
    [Theory]
    [InlineData("Join", "[\"n1:7101\", \"n2:7101\"]", "cannot contain a JSON or YAML list")]
    [InlineData("Join", "\"n1:7101,n2:7101\"", "the quotes are part of the value")]
    [InlineData("Join:0", "'n1:7101'", "the quotes are part of the value")]
    [InlineData("Join:0:Host", "n1", "must be a single value")]
    [InlineData("Join", ",,", "contains no usable address")]
    [InlineData("Members", "host1:7101,host2:7101", "every voter needs a name")]
    [InlineData("Members", "{ n1: host1:7101 }", "cannot contain a JSON or YAML list")]
    [InlineData("MEMBERS", "\"n1=host1:7101\"", "the quotes are part of the value")]
    [InlineData("Members:n1", "\"host1:7101\"", "the quotes are part of the value")]
    public void A_malformed_list_is_the_only_error(string key, string value, string cause)
    {
        (string, string?)[][] others = [[], [("Member", "n1")], [("Member", "n1"), ("Witness", "true"), ("ListenAddress", "*:7101")]];

        Assert.All(others, other => Assert.All([Environments.Development, Environments.Production], environment =>
        {
            using var host = OptionsTester.Build(OptionsTester.Source([(key, value), .. other]), builder =>
            {
                builder.Environment.EnvironmentName = environment;
                builder.Services.AddFailover(builder.Configuration.GetSection("Failover"));
            });

            Assert.Contains(cause, Assert.Single(OptionsTester.Errors(host.Services)), StringComparison.Ordinal);
        }));
    }

    [Fact]
    public void A_list_of_commas_is_rejected_unless_something_else_chooses_the_voters()
    {
        var error = Assert.Single(OptionsTester.Errors(("Members", ",,")));
        Assert.StartsWith("Failover:Members = '': contains no usable voter.", error, StringComparison.Ordinal);

        Action<IServiceCollection>[] overrides =
        [
            services => services.UseClusterOfOne(),
            services => services.AddFailover(options => options.Join.Add("127.0.0.1:7101")),
            services => services.AddFailover(options => (options.Member, options.Members["n1"]) = ("n1", "127.0.0.1:7101")),
        ];
        Assert.All(overrides, choose =>
        {
            using var host = OptionsTester.Build(
                OptionsTester.Source(("Members", ",,")), builder => choose(builder.Services.AddFailover(builder.Configuration).Services));
            Assert.Empty(host.Services.GetRequiredService<ClusterSettings>().Advice);
        });
    }

    [Fact]
    public void A_malformed_entry_is_not_reported_as_missing_from_the_list() => Assert.Contains(
        "the quotes are part of the value",
        Assert.Single(OptionsTester.Errors(("Member", "n1"), ("Members:n1", "'127.0.0.1:7101'"), ("Members:n2", "127.0.0.1:7102"))),
        StringComparison.Ordinal);
}
