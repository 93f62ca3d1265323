using Failover.AspNetCore.Tests.Events;
using Failover.AspNetCore.Tests.Support;

namespace Failover.AspNetCore.Tests.Queries;

/// <summary>Record 1 is an operator's decision about "orders", and the trail now starts at record 4.</summary>
public sealed class RetainedDecisionTests : IAsyncLifetime
{
    private OperatorHost _host = null!;

    public async ValueTask InitializeAsync()
    {
        _host = await OperatorHost.StartAsync();
        _host.Operations.Record("paused");
        _host.Operations.ChangeNewest(record => record with { Actor = "ann" });
        _host.Operations.Record("vacated", "vacated", "vacated", "vacated");
        _host.Operations.OldestKept = 4;
    }

    public ValueTask DisposeAsync() => _host.DisposeAsync();

    [Theory]
    [InlineData("audit", "4 5")]
    [InlineData("audit?election=orders", "1 5")]
    [InlineData("audit?election=orders&limit=1", "1")]
    [InlineData("audit?election=orders&after=1", "5")]
    [InlineData("audit/decisions", "1")]
    [InlineData("audit/decisions?after=1", "")]
    [InlineData("audit/decisions?election=elsewhere", "")]
    public async Task A_retained_decision_is_returned_wherever_the_records_need_not_form_a_chain(string path, string expected)
    {
        var records = await OperatorHost.ReadAsync(await _host.GetAsync("/failover/" + path));

        Assert.Equal(expected, string.Join(' ', records.EnumerateArray().Select(record => record.GetProperty("number").GetRawText())));
    }

    [Fact]
    public async Task A_stream_that_fell_behind_still_delivers_it()
    {
        using var events = await EventReader.OpenAsync(_host, "?after=0");

        Assert.Equal(["audit 1", "audit 4", "audit 5", "status 5"], await events.NextNamesAsync(4));
    }
}
