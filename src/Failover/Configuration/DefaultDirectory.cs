using Failover.Shared;
using Microsoft.Extensions.Hosting;

namespace Failover.Configuration;

/// <summary>Locates the data directory of a voter that has no <see cref="FailoverOptions.DataDirectory"/>.</summary>
internal static class DefaultDirectory
{
    /// <summary>Returns the name under which an application's default directories are kept.</summary>
    public static string ApplicationOf(IHostEnvironment? environment) =>
        environment?.ApplicationName ?? AppDomain.CurrentDomain.FriendlyName;

    /// <summary>Returns the path, which need not exist, or null if the user has no local application data folder.</summary>
    public static string? Find(string application, string clusterId, string member)
    {
        var root = Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify);
        if (root.Length == 0)
        {
            return null;
        }

        var folder = string.Concat(application.Select(c => NameSyntax.IsValid($"a{c}") ? c : '_')).Trim('.');
        return Path.Combine(root, "Failover", folder.Length == 0 ? "application" : folder, clusterId, member);
    }

    /// <summary>Returns the name of the setting that replaces the default directory.</summary>
    public static string SettingOf(FailoverOptions options) => options.IsHostedByCli ? "--data" : nameof(options.DataDirectory);

    /// <summary>Describes how a cluster continues the terms in the directory of a run without settings.</summary>
    public static string DescribeTakeover(FailoverOptions options, string path) =>
        $"'{path}' holds the terms of an earlier run without settings. To continue them in a cluster, name that path in " +
        $"{SettingOf(options)} on one machine, and give each other voter an empty directory. If several machines ran alone, choose the " +
        "one with the highest term.";
}
