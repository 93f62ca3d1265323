using Microsoft.Extensions.Logging;

namespace Failover.Transport;

/// <summary>
/// Detects two unrelated applications in one cluster, typically the result of a copied member list. It only warns, because an application
/// may be split into several, or renamed during a rolling upgrade.
/// </summary>
internal sealed class ApplicationReporter(
    ClusterPortOptions options, PeerRegistry peers, Func<IEnumerable<IEnumerable<string>>> candidates, ILogger logger)
{
    private readonly HashSet<(string Member, string Application)> _reported = [];

    /// <summary>Logs one warning per member and application. Must not be called concurrently.</summary>
    public void Check()
    {
        if (options.Application.Length == 0)
        {
            return;
        }

        foreach (var member in options.Members.Keys.Where(member => member != options.Self))
        {
            var application = peers.Find(member).Application;
            if (application.Length > 0
                && application != options.Application
                && !_reported.Contains((member, application))
                && HaveNothingInCommon(member))
            {
                _reported.Add((member, application));
                logger.OtherApplication(member, application, options.Application);
            }
        }
    }

    /// <summary>Whether both members are candidates in some election, but never in the same one.</summary>
    private bool HaveNothingInCommon(string member)
    {
        var (own, others) = (false, false);
        foreach (var members in candidates())
        {
            var (isOwn, isOthers) = (members.Contains(options.Self), members.Contains(member));
            if (isOwn && isOthers)
            {
                return false;
            }

            own |= isOwn;
            others |= isOthers;
        }

        return own && others;
    }
}
