using Failover.Leaderships;
using Failover.Operations;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Leaderships.Groups;

public sealed class KeySourceHealthTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly List<IReadOnlyList<KeySourceProblem>> _reports = [];
    private readonly KeySourceHealth _health;

    public KeySourceHealthTests() => _health = new KeySourceHealth("web1", "tenant", _time, _reports.Add);

    [Fact]
    public void Consecutive_failures_are_one_problem_with_the_latest_error()
    {
        var began = _time.GetUtcNow();
        _health.RecordFailure(typeof(IOException));
        _time.Advance(TimeSpan.FromSeconds(1));
        _health.RecordFailure(typeof(IOException));
        _health.RecordFailure(typeof(TimeoutException));
        _health.RecordRead(count: 3, previousCount: 3);

        Assert.Equal([1, 1, 0], _reports.Select(report => report.Count));
        Assert.Equal((began, "TimeoutException"), (_reports[1][0].Since, _reports[1][0].ErrorType));
    }

    [Theory]
    [InlineData(0, 0, false)]
    [InlineData(1, 0, false)]
    [InlineData(2, 0, true)]
    [InlineData(30, 1, false)]
    public void Only_a_list_of_several_keys_that_becomes_empty_is_a_problem(int previousCount, int count, bool isProblem)
    {
        _health.RecordRead(count, previousCount);

        Assert.Equal(isProblem, _reports is [[{ Kind: KeySourceProblemKind.Emptied }]]);
    }

    [Fact]
    public void An_emptied_list_remains_a_problem_until_a_read_returns_a_key()
    {
        _health.RecordRead(count: 0, previousCount: 30);
        _health.RecordFailure(typeof(IOException));
        _health.RecordRead(count: 0, previousCount: 0);
        Assert.Equal(_reports[0], _reports[^1]);

        _health.RecordRead(count: 1, previousCount: 0);
        Assert.Equal([1, 2, 1, 0], _reports.Select(report => report.Count));
    }
}
