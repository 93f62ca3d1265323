using global::Comparison;

namespace Samples.Tests.Comparison;

public sealed class CommandLineTests
{
    [Fact]
    public void The_address_for_phones_can_be_chosen() =>
        Assert.Equal("192.168.1.20", CommandLine.Parse(["--phones", "--phone-host", "192.168.1.20"]).PhoneHost);

    [Theory]
    [InlineData("--phone-host laptop", "needs --phones")]
    [InlineData("--phones --phone-host http://laptop:5091", "without a scheme or a port")]
    public void A_wrong_address_for_phones_is_rejected_with_the_fix(string arguments, string fix)
    {
        var error = Assert.Throws<FormatException>(() => CommandLine.Parse(arguments.Split(' ')));

        Assert.Contains(fix, error.Message, StringComparison.Ordinal);
    }
}
