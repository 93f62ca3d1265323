using Failover.Administration;

namespace Failover.Tests.Administration;

public sealed class LineReaderTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    /// <summary>The texts span several buffers, so that each kind of line break also falls on a boundary.</summary>
    [Fact]
    public async Task Lines_within_the_limit_are_those_of_a_text_reader()
    {
        var random = new Random(1);
        for (var round = 0; round < 40; round++)
        {
            var text = random.GetString("a\r\n", 10_000);
            using var reader = new StringReader(text);
            List<string> expected = [];
            while (await reader.ReadLineAsync(Token) is { } line)
            {
                expected.Add(line);
            }

            Assert.Equal(string.Join('|', expected), await ReadAsync(text, maxLength: 100));
        }
    }

    [Theory]
    [InlineData("abc", "abc")]
    [InlineData("abc\r\nd", "abc|d")]
    [InlineData("abcd", "abc+|d")]
    [InlineData("a\rbcdefg\nh", "a|bcd+|efg|h")]
    public async Task Only_a_line_above_the_limit_is_returned_in_parts(string text, string expected) =>
        Assert.Equal(expected, await ReadAsync(text, maxLength: 3));

    private static async Task<string> ReadAsync(string text, int maxLength)
    {
        using var reader = new StringReader(text);
        var lines = new LineReader(reader, maxLength);
        List<string> results = [];
        while (await lines.ReadLineAsync(Token) is { } line)
        {
            results.Add(lines.IsPartial ? $"{line}+" : line);
        }

        return string.Join('|', results);
    }
}
