using Failover.Cli.Formatting;

namespace Failover.Cli.Tests.Formatting;

/// <summary>Printed command lines are safe to paste into a shell.</summary>
public sealed class ShellWordsTests
{
    [Theory]
    [InlineData("plain", "plain")]
    [InlineData("--reason", "--reason")]
    [InlineData("http://n1:8080/failover", "http://n1:8080/failover")]
    [InlineData("", "''")]
    [InlineData("two words", "'two words'")]
    [InlineData("x; rm -rf ~", "'x; rm -rf ~'")]
    [InlineData("$(id)", "'$(id)'")]
    [InlineData("it's", "'it'\\''s'")]
    [InlineData("-x", "'-x'")]
    public void Quotes_shell_metacharacters(string word, string quoted) => Assert.Equal(quoted, ShellWords.Quote(word));
}
