using System.Security.Cryptography.X509Certificates;

namespace Failover;

/// <summary>How members encrypt their connections and authenticate each other. Without a certificate they do neither.</summary>
/// <remarks>
/// A certificate names its member: by the host name or IP address at which the others dial it, by the member's name, or by the URI
/// <c>failover://{cluster}/{member}</c>. It is used as a client's and as a server's. Files are read again when they change.
/// </remarks>
/// <example>
/// <code language="json">
/// "Tls": { "Certificate": "/etc/shop/tls.crt", "Key": "/etc/shop/tls.key", "Authority": "/etc/shop/ca.crt" }
/// </code>
/// </example>
public sealed class TlsOptions
{
    /// <summary>
    /// This member's certificate: a PEM file, followed by those between it and the authority, if any; or a PKCS #12 file (<c>.pfx</c>,
    /// <c>.p12</c>), which holds the key, too. Default: none.
    /// </summary>
    public string? Certificate { get; set; }

    /// <summary>The certificate's private key: a PEM file. Default: the key is in the file of the certificate.</summary>
    public string? Key { get; set; }

    /// <summary>The password of the key, or of the PKCS #12 file. Default: none.</summary>
    public string? Password { get; set; }

    /// <summary>
    /// The certificates of the authorities whose members are admitted, each for itself: a PEM file. Put the old and the new one there
    /// while the authority changes. Required with a certificate.
    /// </summary>
    public string? Authority { get; set; }

    /// <summary>Whether plain connections are allowed, too. Default: <see cref="TlsMode.Required"/>.</summary>
    public TlsMode Mode { get; set; }

    /// <summary>
    /// Members that join with a certificate that has only their name or host, each as <c>name</c> or <c>name=host</c>. Set it on the
    /// voters before you add such a member. Not needed for former voters, or for certificates with the cluster's URI. Default: none.
    /// </summary>
    public IList<string> JoiningMembers { get; } = [];

    /// <summary>Gives the present certificate with its private key, instead of files.</summary>
    internal Func<X509Certificate2>? CertificateSource { get; private set; }

    /// <summary>Gives the authorities, instead of a file.</summary>
    internal Func<X509Certificate2Collection>? AuthoritySource { get; private set; }

    /// <summary>Whether anything of it was configured.</summary>
    internal bool IsConfigured => Certificate is not null || Key is not null || Authority is not null || CertificateSource is not null;

    /// <summary>The entries of <see cref="JoiningMembers"/>. The host is empty if none is specified.</summary>
    internal IEnumerable<(string Member, string Host)> JoiningHosts => JoiningMembers.SelectMany(Hosting.MemberList.Split)
        .Select(entry => entry.Split('=', 2, StringSplitOptions.TrimEntries))
        .Select(parts => (parts[0], parts is [_, var host] ? WithoutPort(host) : ""));

    /// <summary>Takes certificates from code instead of files, for example from a key vault.</summary>
    /// <remarks>
    /// Both are called at the start and once a minute, on a thread of the pool; what they return is used for new connections, once the
    /// other members accept it.
    /// </remarks>
    /// <param name="certificate">Returns this member's present certificate, with its private key.</param>
    /// <param name="authorities">Returns the authorities whose members are admitted.</param>
    public void UseCertificates(Func<X509Certificate2> certificate, Func<X509Certificate2Collection> authorities)
    {
        ArgumentNullException.ThrowIfNull(certificate);
        ArgumentNullException.ThrowIfNull(authorities);
        CertificateSource = certificate;
        AuthoritySource = authorities;
    }

    private static string WithoutPort(string host) =>
        Hosting.MemberAddress.TryParse(host, out var address, out _) ? Transport.MemberNames.HostOf(address.EndPoint) : host;
}
