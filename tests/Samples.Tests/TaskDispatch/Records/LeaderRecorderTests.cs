using Microsoft.Extensions.Logging.Abstractions;
using TaskDispatch.Records;

namespace Samples.Tests.TaskDispatch.Records;

public sealed class LeaderRecorderTests : IDisposable
{
    private readonly TempDirectory _records = new();
    private readonly FakeElection _election = new("a");
    private readonly MemberRecord _record;
    private readonly LeaderRecorder _recorder;

    public LeaderRecorderTests()
    {
        _record = new MemberRecord(_records.FullName, "a");
        _recorder = new LeaderRecorder(_election, _record, NullLogger<LeaderRecorder>.Instance);
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _recorder.Dispose();
        _record.Dispose();
        _records.Dispose();
    }

    [Fact]
    public async Task It_ends_when_the_member_stops()
    {
        _election.See(1, "b", "http://127.0.0.1:1");
        _election.Complete();
        await _recorder.StartAsync(Cancel);

        await _recorder.ExecuteTask!.WaitAsync(Eventually.Limit, Cancel);
        Assert.Equal(1, _election.WatchCount);
        Assert.Equal("b", Assert.Single(MemberRecordReader.ReadFile(_record.FilePath), line => line.Kind == RecordKind.LeaderSeen).Leader);
    }

    [Fact]
    public async Task It_watches_again_after_falling_behind()
    {
        _election.See(1, null, null);
        await _recorder.StartAsync(Cancel);
        await RecordedAsync(1);

        _election.BreakWatches();
        _election.See(2, "b", "http://127.0.0.1:1");

        await RecordedAsync(2);
        await _recorder.StopAsync(Cancel);
        Assert.Equal(2, _election.WatchCount);
    }

    private Task RecordedAsync(long term) => Eventually.TrueAsync($"term {term} is recorded", () => Task.FromResult(
        MemberRecordReader.ReadFile(_record.FilePath).Any(line => line.Kind == RecordKind.LeaderSeen && line.Term == term)));
}
