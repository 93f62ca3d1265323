using Failover.Configuration;
using Failover.Shared;
using Failover.Storage;
using Microsoft.Extensions.Hosting;

namespace Failover.Hosting;

/// <summary>
/// Requires a data directory of a voter on a network, and of the only voter of a deployed program. The default directory may be inside
/// a container, which the next deployment replaces. A voter that already has data there keeps it.
/// </summary>
internal static class DataDirectoryRule
{
    private const string Standalone = ClusterSettings.StandaloneMember;

    public static void Check(FailoverOptions options, IHostEnvironment? environment, ConfigurationProblems problems)
    {
        var isOnNetwork = IsOnNetwork(options);
        var isDeployed = isOnNetwork || (IsOnlyVoter(options) && !Trial.Applies(options, environment));
        if (options.DataDirectory is not null || !isDeployed || FindVoterName(options) is not { } self)
        {
            return;
        }

        var application = DefaultDirectory.ApplicationOf(environment);
        var own = DefaultDirectory.Find(application, options.ClusterId, self);
        if (own is not null && MayHoldData(own))
        {
            return;
        }

        var fix = $"Set {DefaultDirectory.SettingOf(options)} to such a directory.";
        if (DefaultDirectory.Find(application, options.ClusterId, Standalone) is { } alone && CanTakeOver(alone, self))
        {
            // The only voter on loopback is the process that ran alone, and moves that directory when it starts.
            if (!isOnNetwork && own is not null && PreviousDirectory.NeedsMove(alone, own))
            {
                return;
            }

            fix = DefaultDirectory.DescribeTakeover(options, alone);
        }
        else if (own is not null)
        {
            fix += $" The default directory, '{own}', holds no data. If this voter has run before, in another container or under " +
                "another account, first move its data into the new directory, or terms can restart at 1.";
        }

        problems.Add(
            nameof(options.DataDirectory),
            null,
            "this voter needs a directory that survives restarts and deployments: an absolute path outside the application's folder, " +
            $"which in a container is on a volume. {fix}");
    }

    /// <summary>A witness on loopback, such as <c>failover serve</c> without options, serves a trial on one machine.</summary>
    private static bool IsOnlyVoter(FailoverOptions options) => !options.Witness && MemberEntry.Read(options.Members).Count() == 1;

    private static bool IsOnNetwork(FailoverOptions options) =>
        MemberEntry.Read(options.Members).Select(member => member.Address).Append(options.ClusterAddress?.Trim())
            .Any(text => text is not null && MemberAddress.TryParse(text, out var address, out _) && !address.IsLoopback)
        || (options.ListenAddress is { } listen && MemberAddress.TryParseListen(listen, out var local, out _) && !local.IsLoopback);

    /// <summary>
    /// Returns null for a member that joins, which has no default directory. It also does so if a name is wrong, because the directory
    /// of the right name may hold data, which a new directory would leave behind.
    /// </summary>
    private static string? FindVoterName(FailoverOptions options)
    {
        if (options.Join.Count > 0 || options.IsJoinEmpty || !NameSyntax.IsValid(options.ClusterId ?? ""))
        {
            return null;
        }

        if (options.Members.Count == 0)
        {
            return string.IsNullOrEmpty(options.Member) ? Standalone : null;
        }

        return MemberEntry.Read(options.Members).Select(member => member.Name)
            .FirstOrDefault(name => name == options.Member && NameSyntax.IsValid(name));
    }

    private static bool MayHoldData(string path)
    {
        try
        {
            return new DirectoryFiles(path).FindStored().Count > 0;
        }
        catch (DirectoryNotFoundException)
        {
            return false;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Opening the directory reports the cause.
            return Directory.Exists(path);
        }
    }

    /// <summary>Another voter on this machine may already have taken the directory over.</summary>
    private static bool CanTakeOver(string path, string self)
    {
        var owner = DataDirectory.FindOwner(path) ?? Standalone;
        return MayHoldData(path) && (owner == Standalone || owner == self);
    }
}
