using System.Text.Json;
using Failover.Administration;
using Failover.Driver;
using Failover.Operations;
using Failover.Sessions;
using Failover.Storage;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Administration;

/// <summary>The service connects the settings and the host's lifetime to the watches, and the watches to a webhook.</summary>
/// <remarks>An evaluation can overlap the next tick of the clock, so each test checks a few seconds before and after a deadline.</remarks>
public sealed class AlertServiceTests : IAsyncDisposable
{
    private const string NotFound = "404 Not Found\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    /// <summary>Rejects every alert, so that each is due again three minutes later.</summary>
    private readonly CannedServer _webhook = new(null, [.. Enumerable.Repeat(NotFound, 10)]);

    private readonly Harness _harness;
    private readonly ScriptedOperations _operations;
    private readonly AlertService _service;

    public AlertServiceTests()
    {
        _harness = Harness.Create(failover => failover.Services
            .Configure<HostOptions>(host => host.ShutdownTimeout = TimeSpan.FromSeconds(55))
            .Configure<FailoverOptions>(options =>
            {
                options.Alerts.Webhook = $"http://{_webhook.Authority}/hook";
                options.Alerts.NobodyLeadsFor = TimeSpan.FromSeconds(30);
                options.Alerts.VoterDownFor = TimeSpan.FromSeconds(50);
            }));
        _operations = new ScriptedOperations(_harness.Time);
        _service = ActivatorUtilities.CreateInstance<AlertService>(_harness.Services, _operations);
    }

    public async ValueTask DisposeAsync()
    {
        await _service.StopAsync(CancellationToken.None).SoonAsync();
        _service.Dispose();
        await _harness.DisposeAsync();
        await _webhook.DisposeAsync();
    }

    [Fact]
    public async Task A_slow_start_delays_the_watch_but_not_the_check_of_the_receiver()
    {
        SetSession(false);
        await BeginStartAsync();
        Assert.False(_harness.Time.HasTimer(Second));
        _harness.Time.Advance(TimeSpan.FromSeconds(45));

        await EndStartAsync();

        var alert = await AssertSentOnlyAfterAsync(seconds: 30, Alert.NoMajority);
        Assert.DoesNotContain("still starting", alert.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_start_that_hangs_delays_the_watch_by_five_minutes_and_is_named_as_the_cause()
    {
        SetSession(false);
        await BeginStartAsync();

        await _harness.Time.PassAsync(TimeSpan.FromMinutes(5));
        await _harness.Time.WaitForTimerAsync(Second);

        var alert = await AssertSentOnlyAfterAsync(seconds: 30, Alert.NoMajority);
        Assert.Contains("Its host is still starting.", alert.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_service_stops_without_an_error_while_the_host_is_starting()
    {
        await BeginStartAsync();

        await _service.StopAsync(CancellationToken.None).SoonAsync();

        Assert.True(_service.ExecuteTask?.IsCompletedSuccessfully);
    }

    [Fact]
    public async Task A_stopping_member_reports_a_lost_majority_only_after_the_shutdown_has_timed_out()
    {
        await StartAsync();

        _harness.Services.GetRequiredService<DriverContext>().IsStopping = true;
        SetSession(false);

        await AssertSentOnlyAfterAsync(seconds: 60, Alert.NoMajority);
    }

    [Fact]
    public async Task A_voter_without_a_session_names_its_hung_disk_and_does_not_blame_the_majority()
    {
        var clock = new FakeTimeProvider();
        await using var disk = new DiskWatch("/data/n1", clock, NullLogger.Instance) { Probe = _ => { } };
        using var write = disk.Begin();
        disk.Check(isAlone: true);
        clock.Advance(TimeSpan.FromSeconds(42));
        disk.Check(isAlone: true);
        _harness.Services.GetRequiredService<DriverContext>().Disk = disk;
        await StartAsync();

        SetSession(false);

        var alert = await AssertSentOnlyAfterAsync(seconds: 30, Alert.NoMajority);
        Assert.Matches(
            @"has had no session in cluster \S+ for at least 30 s, and its disk \(.+\) has not finished a write for 42 s\.", alert.Text);
    }

    [Fact]
    public async Task A_voter_is_reported_after_VoterDownFor()
    {
        await StartAsync();

        StopVoter();

        await AssertSentOnlyAfterAsync(seconds: 50, Alert.VoterDown);
    }

    [Fact]
    public async Task A_rejected_alert_is_repeated()
    {
        await StartAsync();
        SetSession(false);
        await PassAsync(seconds: 33);
        await ReceiveAsync(Alert.NoMajority);

        await AssertSentOnlyAfterAsync(seconds: 180, Alert.NoMajority);
    }

    [Fact]
    public async Task An_alert_about_a_voter_is_repeated_only_with_a_session()
    {
        await StartAsync();
        StopVoter();
        await PassAsync(seconds: 53);
        await ReceiveAsync(Alert.VoterDown);
        await PassAsync(seconds: 177);

        SetSession(false);
        await PassAsync(seconds: 6);
        await AssertNothingSentAsync();

        SetSession(true);
        await PassAsync(seconds: 1);
        await ReceiveAsync(Alert.VoterDown);
    }

    private static MemberStatus Voter(string name) => new() { Name = name, ClusterAddress = "", Session = new SessionId(name, 1) };

    private void SetSession(bool hasSession) => _operations.Current = _operations.Current with { HasSession = hasSession };

    private void StopVoter() =>
        _operations.Current = _operations.Current with { Members = [Voter("n1"), Voter("n2"), Voter("n3") with { Session = null }] };

    private async Task StartAsync()
    {
        await BeginStartAsync();
        await EndStartAsync();
    }

    /// <summary>Starts the service, and waits for its check of the webhook, which sends no request and has a timeout of 10 s.</summary>
    private async Task BeginStartAsync()
    {
        await _service.StartAsync(CancellationToken.None);
        Assert.Empty(await _webhook.NextAsync().SoonAsync());
        await Eventually.TrueAsync(() => !_harness.Time.HasTimer(TimeSpan.FromSeconds(10)));
    }

    private Task EndStartAsync()
    {
        _harness.Start.End();
        return _harness.Time.WaitForTimerAsync(Second);
    }

    private async Task PassAsync(int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            _harness.Time.Advance(Second);
            await _operations.WaitForReadAsync();
        }
    }

    private async Task<Alert> AssertSentOnlyAfterAsync(int seconds, string alertEvent)
    {
        await PassAsync(seconds - 3);
        await AssertNothingSentAsync();
        await PassAsync(seconds: 5);
        return await ReceiveAsync(alertEvent);
    }

    /// <summary>Alerts are delivered in order, so one that is due at once arrives next only if no other was sent.</summary>
    private async Task AssertNothingSentAsync()
    {
        var now = _harness.Time.GetUtcNow();
        _operations.Current = _operations.Current with { CertificateBegins = now.AddYears(-1), CertificateExpires = now.AddHours(1) };
        await PassAsync(seconds: 1);
        await ReceiveAsync(Alert.CertificateExpiring);
    }

    /// <summary>Also waits until the service has logged the rejection, so that the clock cannot time out the request.</summary>
    private async Task<Alert> ReceiveAsync(string alertEvent)
    {
        var request = await _webhook.NextAsync().SoonAsync();
        var alert = JsonSerializer.Deserialize(request.Split("\r\n\r\n")[1], AlertJson.Default.Alert)!;
        Assert.Equal(alertEvent, alert.Event);
        await _harness.Logs.NextAsync(1532);
        return alert;
    }

    private sealed class ScriptedOperations(TimeProvider time) : OperationsStub
    {
        private readonly Signal _read = new();
        private long _readAt;

        public ClusterStatus Current { get; set; } = new()
        {
            ClusterId = "shop",
            Member = "n1",
            Coordinator = "n1",
            HasSession = true,
            Index = 7,
            Members = [Voter("n1"), Voter("n2"), Voter("n3")],
            Elections = [],
            AuditCount = 0,
            AuditHead = "",
        };

        public override ClusterStatus Status
        {
            get
            {
                var status = Current;
                Volatile.Write(ref _readAt, time.GetTimestamp());
                _read.Raise();
                return status;
            }
        }

        /// <summary>Waits until an evaluation has begun at the current time.</summary>
        public Task WaitForReadAsync() => _read.UntilAsync(() => Volatile.Read(ref _readAt) == time.GetTimestamp(), "an evaluation");
    }
}
