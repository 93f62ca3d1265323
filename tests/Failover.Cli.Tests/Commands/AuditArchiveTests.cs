using System.Text.Json;
using Failover.Audit;
using Failover.Raft;

namespace Failover.Cli.Tests.Commands;

/// <summary><c>audit verify</c> on archives in which record numbers go back: repetitions and new histories.</summary>
public sealed class AuditArchiveTests : IDisposable
{
    /// <summary>An old history, a reinitialized one, and a recovery and a forgery that both branch off after record 6.</summary>
    private static readonly Dictionary<char, AuditTrail> Histories = new()
    {
        ['o'] = AuditHistories.Create("old", 20),
        ['n'] = AuditHistories.Create("new", 20, day: 1),
        ['r'] = AuditHistories.Create("old", 6).Continue("recovered", 14, day: 1, firstVerb: "recovered"),
        ['f'] = AuditHistories.Create("old", 6).Continue("forged", 14, day: 1),
    };

    private readonly TempDirectory _directory = new();
    private readonly Tool _tool = new();

    public void Dispose() => _directory.Dispose();

    [Theory]
    [InlineData("o1-10 o4-15", 7, 15)]
    [InlineData("o1-10 o1-10", 10, 10)]
    [InlineData("o5-10 o5-12", 6, 12)]
    [InlineData("o5-10 o1-12", 6, 12)]
    [InlineData("o5-10 o3-12", 6, 12)]
    [InlineData("o1-10 o3-5", 3, 10)]
    [InlineData("o1-10 o3-5 o11-12", 3, 12)]
    public async Task Identical_repetitions_verify(string parts, int repeated, int last)
    {
        var report = await VerifyAsync(Read(parts), exitCode: 0);

        Assert.Equal(repeated, report.GetProperty("repeated").GetInt32());
        Assert.Equal(Histories['o'].Records[last - 1].Hash, report.GetProperty("head").GetString());
        Assert.Empty(report.GetProperty("newHistories").EnumerateArray());
    }

    [Theory]
    [InlineData("o1-10 n1-3", 11, 1)]
    [InlineData("o1-10 n1-15", 11, 1)]
    [InlineData("o5-10 n1-3", 7, 1)]
    [InlineData("o5-10 n1-15", 7, 1)]
    [InlineData("o5-10 n1-3 n1-4", 7, 1)]
    [InlineData("o1-10 r7-8", 11, 7)]
    [InlineData("o1-10 r1-12", 17, 7)]
    [InlineData("o9-10 r1-12", 9, 7)]
    [InlineData("o1-10 r7-8 r2-9", 11, 7)]
    public async Task A_new_history_is_reported_where_it_begins(string parts, int line, int first)
    {
        var records = Read(parts);

        var report = await VerifyAsync(records, exitCode: 0);

        var history = Assert.Single(report.GetProperty("newHistories").EnumerateArray());
        Assert.Equal((line, first), (history.GetProperty("line").GetInt32(), history.GetProperty("first").GetInt32()));
        Assert.Equal(Histories['o'].Records[9].Hash, history.GetProperty("previousHead").GetString());
        Assert.Equal(records[^1].Hash, report.GetProperty("head").GetString());
    }

    [Theory]
    [InlineData("o1-10 f4-12", 7)]
    [InlineData("o1-10 n3-12", 3)]
    [InlineData("o5-10 n3-12", 3)]
    [InlineData("o1-10 n1-3 n5-6", 5)]
    [InlineData("o1-10 o4-8 o12-13", 12)]
    [InlineData("o11-20 o1-10", 1)]
    public async Task Other_records_with_earlier_numbers_break_the_chain(string parts, int broken) =>
        Assert.Equal(broken, (await VerifyAsync(Read(parts), exitCode: 1)).GetProperty("broken").GetInt32());

    [Theory]
    [InlineData("o1-10 o4-12", 10)]
    [InlineData("o1-10 o4-12", 12)]
    [InlineData("o4-10 o4-12", 7)]
    [InlineData("o1-10 n1-3", 10)]
    public async Task A_modified_record_that_keeps_its_hash_is_no_repetition(string parts, int index)
    {
        var records = Read(parts);
        records[index] = records[index] with { Actor = "mallory" };

        Assert.Equal(records[index].Number, (await VerifyAsync(records, exitCode: 1)).GetProperty("broken").GetInt64());
    }

    [Fact]
    public async Task The_text_names_the_repetitions_and_the_line_of_the_new_history()
    {
        Assert.Equal(0, await _tool.RunAsync("audit", "verify", "--file", Write(Read("o1-10 o9-10 n1-3"))));

        Assert.Contains("Intact: 15 records in 2 histories, each with an unbroken hash chain.", _tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("Identical repetitions of earlier records: 2.", _tool.Out.Text, StringComparison.Ordinal);
        Assert.Contains("begins in line 13, with record 1: the cluster was reinitialized.", _tool.Out.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_record_as_long_as_the_largest_log_entry_verifies()
    {
        var trail = AuditHistories.Create(new string('x', EntryEnvelope.MaxEntryLength), 1);

        var report = await VerifyAsync([.. trail.Records], exitCode: 0);

        Assert.Equal(trail.Head, report.GetProperty("head").GetString());
    }

    [Fact]
    public async Task A_line_far_longer_than_any_record_is_rejected_with_the_limit()
    {
        var file = Write(Read("o1-2"));
        await using (var stream = File.OpenWrite(file))
        {
            stream.SetLength(16 * 1024 * 1024);
        }

        Assert.Equal(1, await _tool.RunAsync("audit", "verify", "--file", file));

        Assert.Contains("line 3: this is not an audit record", _tool.Error.Text, StringComparison.Ordinal);
        Assert.Contains("8388608", _tool.Error.Text, StringComparison.Ordinal);
    }

    /// <summary>Reads ranges such as <c>o4-15</c>, which stands for records 4 to 15 of the old history.</summary>
    private static List<AuditRecord> Read(string parts) =>
    [
        .. from part in parts.Split(' ')
           let numbers = Array.ConvertAll(part[1..].Split('-'), int.Parse)
           from record in Histories[part[0]].Records.Take((numbers[0] - 1)..numbers[1])
           select record,
    ];

    private string Write(List<AuditRecord> records)
    {
        var file = _directory.PathOf("audit.jsonl");
        File.WriteAllLines(file, records.Select(record => JsonSerializer.Serialize(record, FailoverJson.Default.AuditRecord)));
        return file;
    }

    private async Task<JsonElement> VerifyAsync(List<AuditRecord> records, int exitCode)
    {
        Assert.True(await _tool.RunAsync("audit", "verify", "--file", Write(records), "-o", "json") == exitCode, _tool.Out.Text);
        return JsonElement.Parse(_tool.Out.Text);
    }
}
