using Failover.Shared;

namespace Failover.Cli.Tests.Formatting;

public sealed class DurationTextTests
{
    [Theory]
    [InlineData("500ms", 500)]
    [InlineData("90s", 90_000)]
    [InlineData("10m", 600_000)]
    [InlineData("2h", 7_200_000)]
    [InlineData("1d", 86_400_000)]
    [InlineData(" 10 M ", 600_000)]
    [InlineData("90sec", 90_000)]
    [InlineData("5 min", 300_000)]
    [InlineData("2 Hours", 7_200_000)]
    public void Reads(string text, long milliseconds) => Assert.Equal(TimeSpan.FromMilliseconds(milliseconds), DurationText.Parse(text));

    [Theory]
    [InlineData("")]
    [InlineData("10")]
    [InlineData("m")]
    [InlineData("-1s")]
    [InlineData("1.5h")]
    [InlineData("10 months")]
    [InlineData("99999999999999999999s")]
    [InlineData("9999999999999d")]
    public void Refuses(string text) => Assert.Null(DurationText.Parse(text));

    [Theory]
    [InlineData(0, "0s")]
    [InlineData(1_500, "1500ms")]
    [InlineData(90_000, "90s")]
    [InlineData(600_000, "10m")]
    [InlineData(7_200_000, "2h")]
    [InlineData(86_400_000, "1d")]
    public void Writes(long milliseconds, string text) => Assert.Equal(text, DurationText.Format(milliseconds));
}
