using Failover.Shared;

namespace Failover.Configuration;

/// <summary>Generates the name of a non-voting member that has no configured name.</summary>
internal static class DefaultMemberName
{
    /// <summary>The random part is needed because containers can share a host name and all run as process 1.</summary>
    public static string Create() => Create(Environment.MachineName, Environment.ProcessId);

    public static string Create(string host, int process)
    {
        var suffix = GeneratedName.CreateSuffix(process);
        var name = string.Concat(host.Select(letter => NameSyntax.IsValid($"a{letter}") ? letter : '-'));
        return $"{name[..Math.Min(name.Length, NameSyntax.MaxLength - suffix.Length)]}{suffix}";
    }
}
