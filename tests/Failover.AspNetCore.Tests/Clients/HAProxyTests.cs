using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Failover.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using static Failover.AspNetCore.Tests.Clients.RoutedCluster;

namespace Failover.AspNetCore.Tests.Clients;

/// <summary>Runs <c>deploy/haproxy/haproxy.cfg</c>, changing only its addresses.</summary>
public sealed class HAProxyTests : IAsyncDisposable
{
    private static readonly string? Program = OperatingSystem.IsWindows() ? null : $"{Environment.GetEnvironmentVariable("PATH")}:/usr/sbin".Split(':')
        .Select(directory => Path.Combine(directory, "haproxy")).FirstOrDefault(File.Exists);

    private readonly TempDirectory _directory = new();
    private readonly ConcurrentQueue<string> _output = new();
    private readonly UdpClient _dns = new(new IPEndPoint(IPAddress.Loopback, 0));
    private readonly HttpClient _client;
    private MemberProcess? _haproxy;

    public HAProxyTests()
    {
        var handler = new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false, ConnectCallback = ConnectAsync };
        _client = new HttpClient(handler) { BaseAddress = new Uri("http://haproxy.invalid") };
        _client.DefaultRequestHeaders.Add("Authorization", Token);
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private string SocketPath => _directory.PathOf("socket");

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        if (_haproxy is not null)
        {
            await _haproxy.DisposeAsync();
        }

        _dns.Dispose();
        _directory.Dispose();
    }

    [Fact]
    public async Task HAProxy_follows_a_handover_and_abandons_a_frozen_leader()
    {
        Assert.SkipWhen(Program is null, "haproxy is not installed (package haproxy).");
        await using var cluster = new RoutedCluster(TolerantTimings.ApplyWithStableCoordinator);
        await cluster.StartAsync();
        var first = await cluster.Members.WaitForLeaderAsync(Election);
        var second = cluster.Members.Names.First(name => name != first.Name);
        await StartAsync(cluster.AddressOf);

        await WaitForOnlyAsync(first.Name);
        await first.Election(Election).HandOverAsync(second, Cancel);
        await WaitForOnlyAsync(second);
        await WaitForAsync(async () =>
        {
            using var response = await _client.PostAsJsonAsync("/orders", 1, Cancel);
            return response.IsSuccessStatusCode;
        });

        // Without shutdown-sessions, this request would end with 504 after the server timeout.
        cluster.Freeze(second);
        await WaitForAsync(async () =>
        {
            using var response = await _client.GetAsync("/name", Cancel);
            Assert.NotEqual(HttpStatusCode.GatewayTimeout, response.StatusCode);
            return response.StatusCode == HttpStatusCode.ServiceUnavailable && response.Headers.RetryAfter is not null;
        });
    }

    [Fact]
    public async Task A_former_leader_that_passed_the_last_check_causes_503_instead_of_a_redirect()
    {
        Assert.SkipWhen(Program is null, "haproxy is not installed (package haproxy).");
        var election = new FakeElection(Election);
        election.ElectOther("n2", "http://internal.invalid");
        await using var server = await LocalServer.StartAsync(
            app =>
            {
                app.MapGet("/failover/elections/orders/is-leader", () => Results.Ok());
                app.MapGet("/orders", () => "processed").RedirectToLeader(Election);
            },
            services => services.AddKeyedSingleton<ILeaderElection>(Election, election));
        await StartAsync(_ => server.Address);

        await WaitForAsync(async () =>
        {
            using var response = await _client.GetAsync("/orders", Cancel);
            Assert.Null(response.Headers.Location);
            return response is { StatusCode: HttpStatusCode.ServiceUnavailable, Headers.RetryAfter: not null }
                && (await response.Content.ReadAsStringAsync(Cancel)).Contains("not the leader", StringComparison.Ordinal);
        });
    }

    [Fact]
    public async Task A_name_that_cannot_be_resolved_affects_only_its_server()
    {
        Assert.SkipWhen(Program is null, "haproxy is not installed (package haproxy).");
        await using var server = await LocalServer.StartAsync(
            app =>
            {
                app.MapGet("/failover/elections/orders/is-leader", () => Results.Ok());
                app.MapGet("/name", () => "n2");
            },
            _ => { });
        _ = ResolveOnlyAsync("n2");
        await StartAsync(member => $"http://{member}.test:{new Uri(server.Address).Port}");

        await WaitForOnlyAsync("n2");
    }

    /// <summary>Responds with 127.0.0.1 to queries for names that begin with a label, and with NXDOMAIN to all others (RFC 1035).</summary>
    private async Task ResolveOnlyAsync(string label)
    {
        const int HeaderLength = 12;
        while (true)
        {
            var received = await _dns.ReceiveAsync(Cancel);
            var query = received.Buffer;
            var exists = Encoding.ASCII.GetString(query, HeaderLength + 1, query[HeaderLength]) == label;
            var question = query[HeaderLength..(Array.IndexOf(query, (byte)0, HeaderLength) + 5)];
            byte[] response = exists
                ? [.. query[..2], 0x81, 0x80, 0, 1, 0, 1, 0, 0, 0, 0, .. question, 0xC0, HeaderLength, 0, 1, 0, 1, 0, 0, 0, 60, 0, 4, 127, 0, 0, 1]
                : [.. query[..2], 0x81, 0x83, 0, 1, 0, 0, 0, 0, 0, 0, .. question];
            await _dns.SendAsync(response, received.RemoteEndPoint, Cancel);
        }
    }

    private async Task StartAsync(Func<string, string> addressOf)
    {
        var text = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "deploy/haproxy/haproxy.cfg"), Cancel);
        text = text.Replace("bind :8000", $"bind {SocketPath}", StringComparison.Ordinal);
        text = text.Replace("parse-resolv-conf", $"nameserver test {_dns.Client.LocalEndPoint}", StringComparison.Ordinal);
        foreach (var member in new[] { "n1", "n2", "n3" })
        {
            text = text.Replace($"{member}.example.com:8080", new Uri(addressOf(member)).Authority, StringComparison.Ordinal);
        }

        Assert.DoesNotMatch(@"example\.com|bind :", text);
        var file = _directory.PathOf("haproxy.cfg");
        await File.WriteAllTextAsync(file, text, Cancel);
        _haproxy = MemberProcess.Start("haproxy", Program!, ["-db", "-f", file], _output.Enqueue);
    }

    /// <summary>HAProxy alternates between healthy servers, so a series from one member shows that the others get no requests.</summary>
    private Task WaitForOnlyAsync(string member)
    {
        var series = 0;
        return WaitForAsync(async () =>
        {
            using var response = await _client.GetAsync("/name", Cancel);
            series = await response.Content.ReadAsStringAsync(Cancel) == member ? series + 1 : 0;
            return series == 6;
        });
    }

    private async Task WaitForAsync(Func<Task<bool>> condition)
    {
        var started = TimeProvider.System.GetTimestamp();
        while (true)
        {
            try
            {
                if (await condition())
                {
                    return;
                }
            }
            catch (HttpRequestException)
            {
                // HAProxy is still starting, or closed the connection when it marked a server as down.
            }

            Assert.False(
                _haproxy!.HasExited || TimeProvider.System.GetElapsedTime(started) > TimeSpan.FromMinutes(1), string.Join('\n', _output));
            await Task.Delay(TimeSpan.FromMilliseconds(10), TimeProvider.System, Cancel);
        }
    }

    private async ValueTask<Stream> ConnectAsync(SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(SocketPath), cancellationToken);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
