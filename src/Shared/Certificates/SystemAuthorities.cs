using System.Security.Cryptography.X509Certificates;

namespace Failover.Shared;

/// <summary>Certificate validation against the operating system's trusted CAs.</summary>
internal static class SystemAuthorities
{
    /// <summary>
    /// A chain policy that validates a server certificate without downloading from the URLs in it. Null (the .NET default) on Windows,
    /// where disabling downloads would also block the on-demand installation of most root CAs.
    /// </summary>
    public static X509ChainPolicy? WithoutDownloads => OperatingSystem.IsWindows() ? null : new()
    {
        RevocationMode = X509RevocationMode.NoCheck,
        DisableCertificateDownloads = true,
    };
}
