using System.Text;
using Failover.Administration;
using Failover.Audit;

namespace Failover.Tests.Administration;

/// <summary>The audit file resumes where it ended, even if a crash truncated its last line.</summary>
public sealed class JsonLinesAuditSinkTests : IDisposable
{
    private readonly TempDirectory _directory = new();

    private string FileName => _directory.PathOf("sub", "audit.jsonl");

    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task The_sink_starts_empty_and_resumes_after_the_last_record()
    {
        var sink = new JsonLinesAuditSink(FileName);
        Assert.Equal(0, await sink.ReadLastNumberAsync(Cancelled));
        await sink.WriteAsync([Record(1), Record(2)], Cancelled);
        await sink.WriteAsync([Record(3)], Cancelled);

        Assert.Equal(3, await new JsonLinesAuditSink(FileName).ReadLastNumberAsync(Cancelled));
        Assert.Equal(3, File.ReadLines(FileName).Count());
    }

    [Fact]
    public async Task Records_whose_flush_failed_do_not_count_as_written()
    {
        await new JsonLinesAuditSink(FileName).WriteAsync([Record(1)], Cancelled);
        var failing = new JsonLinesAuditSink(FileName)
        {
            Flush = file =>
            {
                file.Flush();
                throw new IOException("Input/output error");
            },
        };

        await Assert.ThrowsAsync<IOException>(async () => await failing.WriteAsync([Record(2)], Cancelled));

        Assert.Equal(1, await failing.ReadLastNumberAsync(Cancelled));
    }

    [Theory]
    [InlineData(2, 0)]
    [InlineData(40, 0)]
    [InlineData(40, 100)]
    public async Task A_truncated_line_is_removed(int missing, int zeros)
    {
        var sink = new JsonLinesAuditSink(FileName);
        await sink.WriteAsync([Record(1), Record(2)], Cancelled);
        using (var file = new FileStream(FileName, FileMode.Open))
        {
            file.SetLength(file.Length - missing);
            file.SetLength(file.Length + zeros);
        }

        Assert.Equal(1, await sink.ReadLastNumberAsync(Cancelled));
        await sink.WriteAsync([Record(2)], Cancelled);
        Assert.Equal(2, await sink.ReadLastNumberAsync(Cancelled));
        Assert.Equal(2, File.ReadLines(FileName).Count());
    }

    [Fact]
    public async Task Corruption_inside_the_file_is_reported_and_nothing_is_removed()
    {
        await new JsonLinesAuditSink(FileName).WriteAsync([Record(1), Record(2)], Cancelled);
        var lines = File.ReadAllLines(FileName);
        File.WriteAllLines(FileName, [lines[0], "{ not a record", lines[1]]);

        var error = await Assert.ThrowsAsync<InvalidDataException>(async () => await new JsonLinesAuditSink(FileName).ReadLastNumberAsync(Cancelled));

        Assert.Contains($"Line 2 of the audit file '{FileName}'", error.Message, StringComparison.Ordinal);
        Assert.Equal(3, File.ReadLines(FileName).Count());
    }

    [Theory]
    [InlineData("{0}\r\n{1}\r\n")]
    [InlineData("\uFEFF{0}\r\n{1}")]
    [InlineData("{0}\n{1}")]
    [InlineData("{0}\r{1}\r")]
    [InlineData("\n{0} \n\n\t{1}\n\n  ")]
    public async Task A_file_that_an_editor_saved_loses_nothing(string format)
    {
        var sink = new JsonLinesAuditSink(FileName);
        await sink.WriteAsync([Record(1), Record(2)], Cancelled);
        var saved = Encoding.UTF8.GetBytes(string.Format(null, format, File.ReadAllLines(FileName)));
        File.WriteAllBytes(FileName, saved);

        Assert.Equal(2, await sink.ReadLastNumberAsync(Cancelled));
        await sink.WriteAsync([Record(3)], Cancelled);

        Assert.Equal(3, await sink.ReadLastNumberAsync(Cancelled));
        Assert.Equal(saved, File.ReadAllBytes(FileName)[..saved.Length]);
        Assert.Equal(3, File.ReadLines(FileName).Count(line => !string.IsNullOrWhiteSpace(line)));
    }

    [Theory]
    [InlineData("a note")]
    [InlineData("null")]
    [InlineData("{\"note\":1}")]
    [InlineData("{\"number\":2\n")]
    public async Task A_last_line_that_no_crash_has_truncated_is_reported_and_kept(string line)
    {
        var sink = new JsonLinesAuditSink(FileName);
        await sink.WriteAsync([Record(1)], Cancelled);
        File.AppendAllText(FileName, line);

        await Assert.ThrowsAsync<InvalidDataException>(async () => await sink.ReadLastNumberAsync(Cancelled));

        Assert.EndsWith(line, File.ReadAllText(FileName), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_line_far_longer_than_any_record_is_reported_with_the_limit_and_kept()
    {
        const int Length = JsonLinesAuditSink.MaxLineLength + 1;
        var sink = new JsonLinesAuditSink(FileName);
        await sink.WriteAsync([Record(1)], Cancelled);
        var before = new FileInfo(FileName).Length;
        File.AppendAllText(FileName, new string('x', Length));

        var error = await Assert.ThrowsAsync<InvalidDataException>(async () => await sink.ReadLastNumberAsync(Cancelled));

        Assert.Contains("longer than 8388608 characters", error.Message, StringComparison.Ordinal);
        Assert.Equal(before + Length, new FileInfo(FileName).Length);
    }

    [Fact]
    public async Task A_UTF16_file_is_reported_and_kept()
    {
        var sink = new JsonLinesAuditSink(FileName);
        await sink.WriteAsync([Record(1)], Cancelled);
        File.WriteAllText(FileName, File.ReadAllText(FileName), Encoding.Unicode);
        var saved = File.ReadAllBytes(FileName);

        var error = await Assert.ThrowsAsync<InvalidDataException>(async () => await sink.ReadLastNumberAsync(Cancelled));
        await Assert.ThrowsAsync<InvalidDataException>(async () => await sink.WriteAsync([Record(2)], Cancelled));

        Assert.Contains("Save it as UTF-8", error.Message, StringComparison.Ordinal);
        Assert.Equal(saved, File.ReadAllBytes(FileName));
    }

    /// <summary>The invalid first line would be reported if it were read. The zeros can be longer than the tail.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(300_000)]
    public async Task Only_the_tail_of_a_large_file_is_read_and_repaired(int zeros)
    {
        var sink = new JsonLinesAuditSink(FileName);
        await sink.WriteAsync([.. Enumerable.Range(1, 8_000).Select(number => Record(number))], Cancelled);
        var intact = "not a record\n" + File.ReadAllText(FileName);
        File.WriteAllText(FileName, intact + "{\"number\":80" + new string('\0', zeros));

        Assert.Equal(8_000, await sink.ReadLastNumberAsync(Cancelled));
        Assert.Equal(intact, File.ReadAllText(FileName));

        File.AppendAllText(FileName, "a note\n");
        var error = await Assert.ThrowsAsync<InvalidDataException>(async () => await sink.ReadLastNumberAsync(Cancelled));
        Assert.StartsWith("A line near the end", error.Message, StringComparison.Ordinal);
    }

    private static AuditRecord Record(long number) => new()
    {
        Number = number,
        Index = number,
        RaftTerm = 1,
        At = DateTimeOffset.UnixEpoch,
        Coordinator = "n1",
        Verb = "promoted",
        Reason = "ä reason with ünicode",
    };
}
