using System.Runtime.InteropServices;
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
    public void Quotes_shell_metacharacters(string word, string quoted) => Assert.Equal(quoted, ShellWords.QuoteFor(OSPlatform.Linux, word));

    /// <summary>The rules are in section 2.3.5.2, "String literals", of the PowerShell Language Specification.</summary>
    [Theory]
    [InlineData(@"C:\data\n1", @"C:\data\n1")]
    [InlineData("@all", "'@all'")]
    [InlineData("it's; $(id)", "'it''s; $(id)'")]
    [InlineData("it\u2019s", "'it\u2019\u2019s'")]
    public void Quotes_for_PowerShell_on_Windows(string word, string quoted) =>
        Assert.Equal(quoted, ShellWords.QuoteFor(OSPlatform.Windows, word));
}
