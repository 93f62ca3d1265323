namespace Failover.Configuration;

/// <summary>Rejects cluster connections over a network, unless TLS is required or the network is trusted.</summary>
internal static class OpenNetworkRule
{
    /// <param name="options">The options of a member that has an address other than loopback.</param>
    /// <param name="exposure">Describes those addresses.</param>
    /// <param name="subjects">The arguments with which <c>failover certs</c> creates the certificates that the member needs.</param>
    /// <param name="problems">Receives the error.</param>
    public static void Check(FailoverOptions options, string exposure, string subjects, ConfigurationProblems problems)
    {
        if (options.TrustNetwork || options.Tls is { IsConfigured: true, Mode: TlsMode.Required })
        {
            return;
        }

        problems.Add(
            nameof(options.TrustNetwork),
            false,
            $"{exposure}, and members without certificates neither encrypt nor authenticate. {DescribeTls(options, subjects, problems)}, " +
            "use loopback addresses, or set this to true if only members can reach these ports.");
    }

    private static string DescribeTls(FailoverOptions options, string subjects, ConfigurationProblems problems) => options.Tls.IsConfigured
        ? $"Set {problems.Key("Tls:Mode")} to {TlsMode.Required} once all members use TLS"
        : $"Configure certificates from one CA on all members ({problems.Key("Tls")}; " +
            $"'failover certs {subjects} --cluster-id {options.ClusterId}' creates this member's)";
}
