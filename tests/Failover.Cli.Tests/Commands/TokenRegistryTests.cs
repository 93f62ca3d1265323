using Failover.Cli.Errors;
using Failover.Cli.Serving;
using Microsoft.Extensions.Configuration;

namespace Failover.Cli.Tests.Commands;

/// <summary>Tokens as deployment tools really pass them.</summary>
public sealed class TokenRegistryTests
{
    private const string Token = "00112233445566778899aabbccddeeff";

    [Theory]
    [InlineData("${FAILOVER_ADMIN_TOKEN}")]
    [InlineData("$(FAILOVER_ADMIN_TOKEN)")]
    [InlineData("${FAILOVER_TOKEN:?required}")]
    [InlineData("prod-${FAILOVER_TOKEN}\n")]
    [InlineData("$FAILOVER_ADMIN_TOKEN")]
    [InlineData("\"$FAILOVER_ADMIN_TOKEN\"")]
    [InlineData("$env:FAILOVER_TOKEN")]
    [InlineData("%FAILOVER_ADMIN_TOKEN%")]
    [InlineData("$(openssl rand -hex 16)")]
    [InlineData("${{secrets.FAILOVER_TOKEN}}")]
    [InlineData("${T}")]
    public void An_unexpanded_variable_is_no_token(string text)
    {
        foreach (var key in new[] { "Operators:admin", "Viewers:prometheus" })
        {
            var error = Assert.Throws<CliException>(() => TokenRegistry.Read(Settings(key, text), null));
            Assert.StartsWith($"{key} is not valid: it refers to a variable", error.Message, StringComparison.Ordinal);
        }

        Assert.True(TokenRegistry.Read(new ConfigurationBuilder().Build(), text).IsEmpty);
    }

    [Theory]
    [InlineData($"{Token}\n", Token)]
    [InlineData($" {Token}\r\n", Token)]
    [InlineData("$Kq7%x(2}m$(9!pZ%a{", "$Kq7%x(2}m$(9!pZ%a{")]
    [InlineData("$2b$12$R9h/cIPz0gi.URNNX3kh2O", "$2b$12$R9h/cIPz0gi.URNNX3kh2O")]
    public void A_token_is_trimmed_and_may_contain_punctuation(string text, string token)
    {
        Assert.Equal("admin", TokenRegistry.Read(Settings("Operators:admin", text), null).Find(token)?.Name);
        Assert.Equal("operator", TokenRegistry.Read(new ConfigurationBuilder().Build(), text).Find(token)?.Name);
    }

    private static IConfigurationRoot Settings(string key, string value) =>
        new ConfigurationBuilder().AddInMemoryCollection([new(key, value)]).Build();
}
