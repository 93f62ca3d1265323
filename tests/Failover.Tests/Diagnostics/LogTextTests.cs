using Failover.Diagnostics;

namespace Failover.Tests.Diagnostics;

public sealed class LogTextTests
{
    [Fact]
    public void Control_characters_in_an_exception_and_its_inner_exception_are_escaped()
    {
        var error = new InvalidOperationException("red\u001b[31m\nforged", new IOException("back\rspace\b"));

        var logged = LogText.Of(error);

        Assert.Equal(@"red\u{1b}[31m\u{0a}forged", logged.Message);
        Assert.StartsWith($"System.InvalidOperationException: {logged.Message}", logged.ToString(), StringComparison.Ordinal);
        Assert.Contains(@"System.IO.IOException: back\u{0d}space\u{08}", logged.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void An_ordinary_exception_keeps_its_identity()
    {
        var error = new InvalidOperationException("first line\r\n\tsecond line");

        Assert.Same(error, LogText.Of(error));
    }

    [Fact]
    public void A_reason_is_logged_as_one_line() => Assert.Equal(@"a\u{0a}b\u{1b}", LogText.Of("a\nb\u001b"));

    [Fact]
    public void An_exception_whose_text_cannot_be_read_is_logged_by_its_type() =>
        Assert.Contains(nameof(UnreadableException), LogText.Of(new UnreadableException()).ToString(), StringComparison.Ordinal);

    private sealed class UnreadableException : Exception
    {
        public override string Message => throw new NotSupportedException();
    }
}
