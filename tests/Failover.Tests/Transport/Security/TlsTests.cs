using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using Failover.Transport;

namespace Failover.Tests.Transport.Security;

/// <summary>Mutual TLS between members.</summary>
public sealed class TlsTests
{
    private readonly TestAuthority _authority = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Members_with_certificates_connect()
    {
        await using var cluster = new PortCluster();
        var a = await StartAsync(cluster, "a", CredentialsFor("a"));
        var b = await StartAsync(cluster, "b", CredentialsFor("failover://test/b"));

        var (outbound, accepted) = await a.OpenSessionAsync("b", b);

        Assert.True(outbound.TrySend("to b"));
        Assert.Equal("to b", await accepted.ReadOneAsync().SoonAsync());
        Assert.True(accepted.TrySend(new string('x', 300_000)));
        Assert.Equal(300_000, (await outbound.ReadOneAsync().SoonAsync()).Length);
        Assert.Equal(ProbeOutcome.Answered, (await b.ProbeAsync("a", Cancellation).SoonAsync()).Outcome);
        await outbound.DisposeAsync();
        Assert.Empty(await accepted.ReadToEndAsync().SoonAsync());
    }

    [Fact]
    public async Task A_member_cannot_impersonate_another()
    {
        await using var cluster = new PortCluster();
        var a = await StartAsync(cluster, "a", CredentialsFor("c"));
        await StartAsync(cluster, "b", CredentialsFor("b"));

        var error = await Assert.ThrowsAsync<IOException>(() => a.ConnectSessionAsync("b", Cancellation).SoonAsync());

        Assert.Contains("does not accept this member's certificate", error.Message, StringComparison.Ordinal);
        await cluster.Log.WaitForAsync(
            3010, "it claims to be 'a', but the certificate is for c; a certificate of member 'a' must be for a or failover://test/a");
    }

    /// <summary>
    /// A voter that was removed while absent requests the state and so learns of its removal. Its certificate must belong to the cluster.
    /// </summary>
    [Theory]
    [InlineData("gone", false)]
    [InlineData("failover://test/gone", true)]
    public async Task Only_cluster_members_receive_the_state(string name, bool receivesState)
    {
        await using var cluster = new PortCluster();
        await StartAsync(cluster, "b", CredentialsFor("failover://test/b"));
        var store = new CertificateStore(() => CredentialsFor(name), TimeProvider.System, cluster.Log);
        var gone = await cluster.StartAsync("c", options => Secure(options, store, TlsMode.Required) with { Self = "gone" });

        var attempt = gone.ConnectStateAsync(cluster.Addresses["b"], Cancellation).SoonAsync();

        if (receivesState)
        {
            Assert.Equal("b", (await attempt).Remote.Member);
        }
        else
        {
            var error = await Assert.ThrowsAsync<IOException>(() => attempt);
            Assert.Contains("does not accept this member's certificate", error.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task A_port_that_is_not_the_expected_member_is_rejected()
    {
        await using var cluster = new PortCluster();
        var a = await StartAsync(cluster, "a", CredentialsFor("a"));
        await StartAsync(cluster, "b", CredentialsFor("c"));

        var error = await Assert.ThrowsAsync<IOException>(() => a.ConnectSessionAsync("b", Cancellation).SoonAsync());

        Assert.Contains("the certificate is for c", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, -1)]
    [InlineData(true, 50)]
    public async Task An_expired_certificate_and_one_from_another_CA_are_rejected(bool isOfAnother, int days)
    {
        await using var cluster = new PortCluster();
        var issuer = isOfAnother ? new TestAuthority("Somebody else") : _authority;
        var a = await StartAsync(cluster, "a", new Credentials(issuer.Issue(TimeSpan.FromDays(days), "a"), [], [_authority.Root]));
        await StartAsync(cluster, "b", CredentialsFor("b"));

        var error = await Assert.ThrowsAsync<IOException>(() => a.ConnectSessionAsync("b", Cancellation).SoonAsync());

        Assert.Contains("does not accept this member's certificate", error.Message, StringComparison.Ordinal);
        await cluster.Log.WaitForAsync(3010, "it claims to be 'a', but");
    }

    [Fact]
    public async Task A_plaintext_peer_is_rejected_with_the_reason()
    {
        await using var cluster = new PortCluster();
        var a = await cluster.StartAsync("a");
        await StartAsync(cluster, "b", CredentialsFor("b"));

        var error = await Assert.ThrowsAsync<IOException>(() => a.ConnectSessionAsync("b", Cancellation).SoonAsync());

        Assert.Contains("it requires TLS", error.Message, StringComparison.Ordinal);
        await cluster.Log.WaitForAsync(3010, "'a' does not use TLS");
    }

    [Fact]
    public async Task Plaintext_and_TLS_members_interoperate_during_a_migration()
    {
        await using var cluster = new PortCluster();
        var plain = await cluster.StartAsync("a");
        var either = await StartAsync(cluster, "b", CredentialsFor("b"), TlsMode.Optional);
        var strict = await StartAsync(cluster, "c", CredentialsFor("c"));

        await plain.OpenSessionAsync("b", either);
        while ((await either.ProbeAsync("a", Cancellation).SoonAsync()).Outcome != ProbeOutcome.Answered)
        {
            // The first connection shows that member a does not encrypt yet.
        }

        await either.OpenSessionAsync("a", plain);
        await strict.OpenSessionAsync("b", either);
        await either.OpenSessionAsync("c", strict);
    }

    [Theory]
    [InlineData(TlsMode.Optional, true, false)]
    [InlineData(TlsMode.Optional, false, true)]
    [InlineData(TlsMode.Required, true, true)]
    public async Task TLS_falls_back_to_plain_only_if_it_is_optional_and_the_peer_ends_the_handshake(
        TlsMode mode, bool isEndedByPeer, bool staysEncrypted)
    {
        await using var cluster = new PortCluster();
        var credentials = CredentialsFor("a");
        var security = new TlsConnections(new MemberNames("test", cluster.Addresses), mode, () => credentials);
        var (_, a, b) = await MemoryPair.ConnectAsync();
        await using var secured = security.SecureOutbound(a, "b", cluster.Addresses["b"]);

        await (isEndedByPeer ? b : secured).DisposeAsync();
        await secured.Closed.CancelledAsync();

        var next = await MemoryPair.ConnectAsync();
        await using var second = security.SecureOutbound(next.A, "b", cluster.Addresses["b"]);
        Assert.Equal(staysEncrypted, second is TlsConnection);
    }

    [Fact]
    public async Task New_certificates_are_used_for_new_connections_and_open_ones_stay()
    {
        await using var cluster = new PortCluster();
        var next = new TestAuthority("Next authority");
        var current = CredentialsFor("a");
        var store = new CertificateStore(() => current, TimeProvider.System, cluster.Log);
        var a = await cluster.StartAsync("a", options => Secure(options, store, TlsMode.Required));
        var b = await StartAsync(cluster, "b", new Credentials(_authority.Issue("b"), [], [_authority.Root, next.Root]));
        var (outbound, accepted) = await a.OpenSessionAsync("b", b);

        current = new Credentials(next.Issue("a"), [], [_authority.Root, next.Root]);
        await store.RefreshAsync(AcceptAll, Cancellation);
        await a.OpenSessionAsync("b", b);

        await cluster.Log.WaitForAsync(3050, "CN=a");
        Assert.True(outbound.TrySend("still here"));
        Assert.Equal("still here", await accepted.ReadOneAsync().SoonAsync());
    }

    [Fact]
    public async Task Traffic_between_members_cannot_be_read_in_transit()
    {
        var pair = await MemoryPair.ConnectAsync();
        var wire = new RecordingConnection(pair.A);
        await using var a = new TlsConnection(wire, CredentialsFor("a"), _ => null);
        await using var b = new TlsConnection(pair.B, CredentialsFor("b"), findProblem: null);

        await a.WriteAsync("election dispatcher"u8.ToArray(), Cancellation);
        var read = await b.Input.ReadAtLeastAsync(19, Cancellation).SoonAsync();

        Assert.Equal("election dispatcher", Encoding.ASCII.GetString(read.Buffer));
        Assert.True(wire.Sent.Length > 19);
        Assert.DoesNotContain("dispatcher", Encoding.Latin1.GetString(wire.Sent), StringComparison.Ordinal);
    }

    /// <summary>
    /// OpenSSL can send close_notify only while the connection is otherwise unused. Concurrently with a read, it has corrupted the heap.
    /// </summary>
    [Fact]
    public async Task One_side_closes_cleanly_without_a_TLS_close_notify_while_the_other_continues()
    {
        var pair = await MemoryPair.ConnectAsync();
        var wire = new RecordingConnection(pair.A);
        await using var a = new TlsConnection(wire, CredentialsFor("a"), _ => null);
        await using var b = new TlsConnection(pair.B, CredentialsFor("b"), findProblem: null);
        await a.WriteAsync("last words"u8.ToArray(), Cancellation);
        b.Input.AdvanceTo((await b.Input.ReadAtLeastAsync(10, Cancellation).SoonAsync()).Buffer.End);
        var sent = wire.Sent.Length;

        a.CompleteOutput();

        Assert.True((await b.Input.ReadAsync(Cancellation).SoonAsync()).IsCompleted);
        Assert.Equal(sent, wire.Sent.Length);
        await b.WriteAsync("answer"u8.ToArray(), Cancellation);
        Assert.Equal(6, (await a.Input.ReadAtLeastAsync(6, Cancellation).SoonAsync()).Buffer.Length);
    }

    /// <summary>Corporate CAs include the URL of their own certificate.</summary>
    [Fact]
    public async Task On_Linux_URLs_in_a_certificate_are_never_fetched()
    {
        Requires.Linux("a chain builder that never downloads certificates");
        using var publisher = new TcpListener(IPAddress.Loopback, 0);
        publisher.Start();
        var authority = new TestAuthority { PublishedAt = new Uri($"http://{publisher.LocalEndpoint}/ca.crt") };
        await using var cluster = new PortCluster();
        var a = await StartAsync(cluster, "a", new Credentials(authority.Issue("a"), [], [authority.Root]));
        var b = await StartAsync(cluster, "b", new Credentials(authority.Issue("b"), [], [authority.Root]));
        var stranger = await StartAsync(cluster, "c", new Credentials(authority.Issue("c"), [], [_authority.Root]));

        await a.OpenSessionAsync("b", b);
        await Assert.ThrowsAsync<IOException>(() => stranger.ConnectSessionAsync("a", Cancellation).SoonAsync());

        Assert.False(publisher.Pending());
    }

    [Fact]
    public async Task A_certificate_from_a_new_CA_is_used_only_once_peers_trust_it()
    {
        await using var cluster = new PortCluster();
        var next = new TestAuthority("Next authority");
        var a = await Renewing.StartAsync(cluster, "a", CredentialsFor("a"));
        var b = await Renewing.StartAsync(cluster, "b", CredentialsFor("b"));

        a.Files = new Credentials(next.Issue("a"), [], [next.Root]);
        await a.RefreshAsync();
        await a.RefreshAsync();

        await cluster.Log.WaitForAsync(3051, "b would reject the new certificate");
        await a.Port.OpenSessionAsync("b", b.Port);
        await b.Port.OpenSessionAsync("a", a.Port);

        b.Files = new Credentials(b.Files.Certificate, [], [_authority.Root, next.Root]);
        await b.RefreshAsync();
        await a.RefreshAsync();

        Assert.Equal(next.Root.Subject, a.Store.Current.Certificate.Issuer);
        await a.Port.OpenSessionAsync("b", b.Port);
    }

    /// <summary>As when cert-manager renews a CA.</summary>
    [Fact]
    public async Task Members_stay_connectable_when_all_get_a_new_CA_at_once()
    {
        await using var cluster = new PortCluster();
        var next = new TestAuthority();
        var a = await Renewing.StartAsync(cluster, "a", CredentialsFor("a"));
        var b = await Renewing.StartAsync(cluster, "b", CredentialsFor("b"));
        var joined = await Renewing.StartAsync(cluster, "joined", CredentialsFor("failover://test/~joined"));
        Renewing[] members = [a, b, joined];
        foreach (var member in members)
        {
            var name = member == joined ? "failover://test/~joined" : member.Port.Options.Self;
            member.Files = new Credentials(next.Issue(name), [], [next.Root]);
            member.Joined = member == joined ? [] : [KeyValuePair.Create("joined", joined.Port.LocalEndPoint!)];
        }

        // Each member checks once a minute, and all first checks precede all second checks.
        foreach (var member in members.Concat(members).Concat(members))
        {
            await member.RefreshAsync();
            await a.Port.OpenSessionAsync("b", b.Port);
            await b.Port.OpenSessionAsync("a", a.Port);
            await joined.Port.OpenSessionAsync("a", a.Port);
            Assert.Equal(
                ProbeOutcome.Answered,
                (await b.Port.ProbeAsync("joined", joined.Port.LocalEndPoint!.ToString(), Cancellation).SoonAsync()).Outcome);
        }

        Assert.All(members, member => Assert.Same(member.Files, member.Store.Current));
    }

    [Fact]
    public async Task A_connection_corrupted_in_transit_is_disposed_normally()
    {
        var pair = await MemoryPair.ConnectAsync();
        await using var a = new TlsConnection(pair.A, CredentialsFor("a"), _ => null);
        var b = new TlsConnection(pair.B, CredentialsFor("b"), findProblem: null);
        await a.WriteAsync("sound"u8.ToArray(), Cancellation);
        var read = await b.Input.ReadAtLeastAsync(5, Cancellation).SoonAsync();
        b.Input.AdvanceTo(read.Buffer.End);

        await pair.A.WriteAsync(new byte[] { 23, 3, 3, 0, 20, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20 }, Cancellation);
        await Assert.ThrowsAnyAsync<IOException>(() => b.Input.ReadAsync(Cancellation).AsTask().SoonAsync());

        await b.DisposeAsync();
    }

    [Fact]
    public async Task Every_waiter_for_a_connection_receives_the_certificate_error()
    {
        var pair = await MemoryPair.ConnectAsync();
        var a = new TlsConnection(pair.A, CredentialsFor("a"), _ => throw new CryptographicException("It cannot be read."));
        await using var b = new TlsConnection(pair.B, CredentialsFor("b"), findProblem: null);

        var error = await Assert.ThrowsAnyAsync<IOException>(() => a.Input.ReadAsync(Cancellation).AsTask().SoonAsync());

        // .NET 11 reports the error as a failed handshake, which adds a prefix.
        Assert.EndsWith("It cannot be read.", error.Message, StringComparison.Ordinal);
        await a.DisposeAsync();
    }

    private static Task<string?> AcceptAll(Credentials credentials, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(null);

    private Credentials CredentialsFor(string name) => new(_authority.Issue(name), [], [_authority.Root]);

    private static Task<ClusterPort> StartAsync(PortCluster cluster, string member, Credentials credentials, TlsMode mode = TlsMode.Required)
    {
        var store = new CertificateStore(() => credentials, TimeProvider.System, cluster.Log);
        return cluster.StartAsync(member, options => Secure(options, store, mode));
    }

    private static ClusterPortOptions Secure(ClusterPortOptions options, CertificateStore store, TlsMode mode) =>
        options with { Security = new TlsConnections(new MemberNames("test", options.Members), mode, () => store.Current) };

    /// <summary>A member whose files can be replaced.</summary>
    private sealed class Renewing(ClusterPort port, CertificateStore store, CertificateCheck check)
    {
        public ClusterPort Port => port;

        public CertificateStore Store => store;

        public Credentials Files { get; set; } = store.Current;

        /// <summary>The non-voting members that this member knows.</summary>
        public KeyValuePair<string, EndPoint>[] Joined { get; set; } = [];

        public static async Task<Renewing> StartAsync(PortCluster cluster, string member, Credentials files)
        {
            Renewing? renewing = null;
            var store = new CertificateStore(() => renewing?.Files ?? files, TimeProvider.System, cluster.Log);
            var port = member == "joined"
                ? await cluster.JoinAsync(member, options => Secure(options, store, TlsMode.Required))
                : await cluster.StartAsync(member, options => Secure(options, store, TlsMode.Required));
            var names = new MemberNames("test", cluster.Addresses);
            var check = new CertificateCheck(
                port.Options,
                new TcpClusterNetwork(TimeProvider.System),
                cluster.Epochs[member],
                port.Peers,
                names,
                TlsMode.Required,
                TimeProvider.System)
            {
                Joined = () => renewing!.Joined,
            };
            return renewing = new Renewing(port, store, check);
        }

        public Task RefreshAsync() => store.RefreshAsync(check.FindRejectionAsync, Cancellation);
    }
}
