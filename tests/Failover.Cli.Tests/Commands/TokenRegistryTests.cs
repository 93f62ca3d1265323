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
    public void An_unexpanded_variable_is_no_token(string text) => AssertRejected(text, "it refers to a variable");

    [Theory]
    [InlineData("/run/secrets/token")]
    [InlineData("/run/secrets/admintoken1\n")]
    [InlineData("/run/secrets/Operators__admin")]
    [InlineData("/run/secrets/K8sAdminToken")]
    [InlineData("/Users/Anna/AdminToken")]
    [InlineData("/failover-admin.token")]
    [InlineData("./Secrets/AdminToken")]
    [InlineData("~/.failover/token")]
    [InlineData("secrets/admin-token")]
    [InlineData("$CREDENTIALS_DIRECTORY/token")]
    [InlineData("file:///run/secrets/token")]
    [InlineData(@"C:\ProgramData\Failover\token")]
    [InlineData(@"%ProgramData%\Failover\token")]
    [InlineData(@"\\files\secrets\token")]
    public void A_path_is_no_token_even_if_the_file_does_not_exist(string text) => AssertRejected(text, "it is the path of a file");

    [Fact]
    public void The_content_of_a_file_is_a_token_and_its_path_is_not()
    {
        using var folder = new TempDirectory();
        var file = folder.PathOf("token+1");
        File.WriteAllText(file, $"{Token}\n");

        AssertRejected(file, "it is the path of a file");

        Assert.Equal("admin", TokenRegistry.Read(Settings("Operators:admin", File.ReadAllText(file)), null).Find(Token)?.Name);
    }

    [Theory]
    [InlineData($"\"{Token}\"")]
    [InlineData($"'{Token}'\n")]
    public void A_token_works_once_its_quotes_are_removed(string text)
    {
        AssertRejected(text, "it is in quotes");

        Assert.Equal("admin", TokenRegistry.Read(Settings("Operators:admin", text.Trim()[1..^1]), null).Find(Token)?.Name);
    }

    [Theory]
    [InlineData(16)]
    [InlineData(24)]
    [InlineData(32)]
    public void Random_tokens_are_accepted_even_if_they_begin_with_a_slash(int length)
    {
        var (random, bytes) = (new Random(length), new byte[length]);
        for (var round = 0; round < 1_000; round++)
        {
            random.NextBytes(bytes);
            Assert.Null(TokenRegistry.FindProblem(Convert.ToHexStringLower(bytes)));
            Assert.Null(TokenRegistry.FindProblem(Convert.ToBase64String(bytes)));
            Assert.Null(TokenRegistry.FindProblem($"/{Convert.ToBase64String(bytes)[1..]}"));
        }
    }

    [Theory]
    [InlineData($"{Token}\n", Token)]
    [InlineData($" {Token}\r\n", Token)]
    [InlineData("$Kq7%x(2}m$(9!pZ%a{", "$Kq7%x(2}m$(9!pZ%a{")]
    [InlineData("$2b$12$R9h/cIPz0gi.URNNX3kh2O", "$2b$12$R9h/cIPz0gi.URNNX3kh2O")]
    [InlineData("/k3JdP0q/7mZx+Ue1WbA9Q==", "/k3JdP0q/7mZx+Ue1WbA9Q==")]
    [InlineData("/kq/dP0q/7mZxaUe1WbA9Qab", "/kq/dP0q/7mZxaUe1WbA9Qab")]
    [InlineData("'Kq7%x(2}m\"9!pZ%a{", "'Kq7%x(2}m\"9!pZ%a{")]
    public void A_token_is_trimmed_and_may_contain_punctuation(string text, string token)
    {
        Assert.Equal("admin", TokenRegistry.Read(Settings("Operators:admin", text), null).Find(token)?.Name);
        Assert.Equal("operator", TokenRegistry.Read(new ConfigurationBuilder().Build(), text).Find(token)?.Name);
    }

    private static void AssertRejected(string text, string problem)
    {
        foreach (var key in new[] { "Operators:admin", "Viewers:prometheus" })
        {
            var error = Assert.Throws<CliException>(() => TokenRegistry.Read(Settings(key, text), null));
            Assert.StartsWith($"{key} is not valid: {problem}", error.Message, StringComparison.Ordinal);
            Assert.DoesNotContain(Token, error.Message, StringComparison.Ordinal);
        }

        Assert.True(TokenRegistry.Read(new ConfigurationBuilder().Build(), text).IsEmpty);
    }

    private static IConfigurationRoot Settings(string key, string value) =>
        new ConfigurationBuilder().AddInMemoryCollection([new(key, value)]).Build();
}
