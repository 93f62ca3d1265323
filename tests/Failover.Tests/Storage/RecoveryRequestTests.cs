using Failover.Storage;

namespace Failover.Tests.Storage;

/// <summary>The file <c>recover</c>, as the CLI writes it and as people type it.</summary>
public sealed class RecoveryRequestTests
{
    [Theory]
    [InlineData("fire\n", "fire", 0, false)]
    [InlineData("", "", 0, false)]
    [InlineData("fire\r\nand flood\r\n Minimum Term = 5000 \r\nFORCE: True\r\n", "fire and flood", 5000, true)]
    [InlineData("force: true\n", "force: true", 0, false)]
    public void The_first_line_is_the_reason_and_later_lines_may_be_options(string text, string reason, long minimumTerm, bool isForced)
    {
        var request = RecoveryRequest.Parse(text);

        Assert.Equal(new RecoveryRequest(reason) { MinimumTerm = minimumTerm, IsForced = isForced }, request);
        Assert.Equal(request, RecoveryRequest.Parse(request.Format()));
    }

    [Theory]
    [InlineData("force: maybe", "'force'")]
    [InlineData("minimum-term: -1", "'minimum-term'")]
    [InlineData("minimum-term: 9007199254740992", "'minimum-term'")]
    public void An_invalid_option_is_named(string line, string option) =>
        Assert.Contains(option, Assert.Throws<FormatException>(() => RecoveryRequest.Parse($"fire\n{line}")).Message, StringComparison.Ordinal);
}
