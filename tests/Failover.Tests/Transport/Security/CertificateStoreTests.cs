using Failover.Transport;
using Microsoft.Extensions.Time.Testing;

namespace Failover.Tests.Transport.Security;

/// <summary>Certificate expiry and reloading.</summary>
public sealed class CertificateStoreTests : IDisposable
{
    private readonly FakeTimeProvider _clock = new(TimeProvider.System.GetUtcNow());
    private readonly LogRecorder _log = new();
    private readonly TestAuthority _authority = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _log.Dispose();

    /// <summary>A 24-hour certificate must not warn from its first minute, nor a ten-year one only on its last day.</summary>
    [Fact]
    public async Task A_warning_is_logged_at_a_tenth_and_a_fiftieth_of_the_lifetime_and_at_expiry()
    {
        var credentials = new Credentials(_authority.Issue(TimeSpan.FromDays(45), "a"), [], [_authority.Root]); // 100 days in all
        var store = new CertificateStore(() => credentials, _clock, _log);
        List<int> warnings = [];
        for (var day = 0; day < 50; day++)
        {
            await store.RefreshAsync(Accept, Cancellation);
            warnings.Add(_log.Entries.Count(entry => entry.Id == 3052));
            _clock.Advance(TimeSpan.FromDays(1));
        }

        Assert.Equal([35, 43, 45], [warnings.IndexOf(1), warnings.IndexOf(2), warnings.IndexOf(3)]);
        Assert.Equal(3, warnings[^1]);
    }

    [Fact]
    public async Task A_certificate_without_a_subject_is_logged_with_its_alternative_names()
    {
        var authority = new TestAuthority { OmitsSubject = true };
        var current = new Credentials(authority.Issue("a"), [], [authority.Root]);
        var store = new CertificateStore(() => current, _clock, _log);

        current = new Credentials(authority.Issue(TimeSpan.FromDays(1), "a", "spiffe://shop/a"), [], [authority.Root]);
        await store.RefreshAsync(Accept, Cancellation);

        Assert.Contains("use the certificate for a, spiffe://shop/a, valid", Assert.Single(_log.Of(3050)), StringComparison.Ordinal);
        Assert.Contains("The certificate for a, spiffe://shop/a, or its CA", Assert.Single(_log.Of(3052)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Invalid_files_are_reported_on_the_second_check_and_the_previous_certificate_stays()
    {
        var current = new Credentials(_authority.Issue("a"), [], [_authority.Root]);
        string? problem = null;
        var store = new CertificateStore(
            () => problem is null ? current : throw new CredentialsException("Tls:Key", "/a.key", problem), _clock, _log);

        problem = "this key does not belong to the certificate.";
        await store.RefreshAsync(Accept, Cancellation);
        Assert.DoesNotContain(_log.Entries, entry => entry.Id == 3051);
        await store.RefreshAsync(Accept, Cancellation);

        await _log.WaitForAsync(3051, "Tls:Key = '/a.key': this key does not belong to the certificate.");
        Assert.Same(current, store.Current);
    }

    [Fact]
    public async Task A_certificate_that_peers_reject_is_used_once_the_current_one_has_expired()
    {
        var current = new Credentials(_authority.Issue(TimeSpan.FromDays(1), "a"), [], [_authority.Root]);
        var store = new CertificateStore(() => current, _clock, _log);
        var before = current;

        current = new Credentials(new TestAuthority("Next").Issue("a"), [], [_authority.Root]);
        await store.RefreshAsync(Reject, Cancellation);
        Assert.Equal(before.Certificate, store.Current.Certificate);
        _clock.Advance(TimeSpan.FromDays(2));
        await store.RefreshAsync(Reject, Cancellation);

        Assert.Equal(current.Certificate, store.Current.Certificate);
    }

    [Fact]
    public async Task A_removed_CA_is_no_longer_trusted()
    {
        var (removed, certificate) = (new TestAuthority("Removed"), _authority.Issue("a"));
        var current = new Credentials(certificate, [], [_authority.Root, removed.Root]);
        var store = new CertificateStore(() => current, _clock, _log);
        Assert.Null(store.Current.Authorities.FindProblem(removed.Issue("b"), []));

        current = new Credentials(certificate, [], [_authority.Root]);
        await store.RefreshAsync(Reject, Cancellation);

        Assert.NotNull(store.Current.Authorities.FindProblem(removed.Issue("b"), []));
    }

    /// <summary>Intermediates may be added to a file, or corrupted, without a new certificate.</summary>
    [Fact]
    public async Task New_intermediates_are_offered_to_peers_and_used_once_they_accept_them()
    {
        var issuer = _authority.CreateIntermediate("Issuer");
        var certificate = issuer.Issue("a");
        var current = new Credentials(certificate, [], [_authority.Root]);
        var store = new CertificateStore(() => current, _clock, _log);

        current = new Credentials(certificate, [issuer.Root], [_authority.Root]);
        await store.RefreshAsync(Reject, Cancellation);
        Assert.Empty(store.Current.Intermediates);
        await store.RefreshAsync(Accept, Cancellation);

        Assert.Equal(issuer.Root, Assert.Single(store.Current.Intermediates));
    }

    [Fact]
    public async Task A_CA_that_expires_first_counts_until_it_is_renewed()
    {
        var (certificate, ending) = (_authority.Issue("a"), _authority.Reissue(-60, 1));
        var current = new Credentials(certificate, [], [ending]);
        var store = new CertificateStore(() => current, _clock, _log);
        Assert.Equal(ending.NotAfter.ToUniversalTime(), store.Expires.UtcDateTime);
        Assert.Single(_log.Of(3052));

        current = new Credentials(certificate, [], [ending, _authority.Root]);
        await store.RefreshAsync(Accept, Cancellation);

        Assert.Equal(certificate.NotAfter.ToUniversalTime(), store.Expires.UtcDateTime);
        Assert.Single(_log.Of(3052));
    }

    [Fact]
    public void An_intermediate_that_expires_first_counts()
    {
        var issuer = _authority.CreateIntermediate("Issuer");
        var ending = issuer.Reissue(-59, 1, _authority);

        var credentials = new Credentials(issuer.Issue("a"), [ending], [_authority.Root]);

        Assert.Equal(ending.NotAfter.ToUniversalTime(), credentials.Expires.UtcDateTime);
    }

    [Fact]
    public void CAs_outside_the_valid_chain_do_not_count()
    {
        var (valid, unrelated) = (_authority.Reissue(-60, 20), new TestAuthority().Reissue(-60, 1));
        var (expired, future) = (_authority.Reissue(-60, -1), _authority.Reissue(30, 60));

        var credentials = new Credentials(_authority.Issue("a"), [], [unrelated, expired, future, valid]);

        Assert.Equal(valid.NotAfter.ToUniversalTime(), credentials.Expires.UtcDateTime);
    }

    private static Task<string?> Accept(Credentials credentials, CancellationToken cancellationToken) => Task.FromResult<string?>(null);

    private static Task<string?> Reject(Credentials credentials, CancellationToken cancellationToken) =>
        Task.FromResult<string?>("b would refuse it.");
}
