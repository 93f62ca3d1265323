using System.Runtime.CompilerServices;

namespace Failover.TestSupport;

/// <summary>Tunes the runtime of child processes, which live only for seconds.</summary>
internal static class ShortLivedProcesses
{
    [ModuleInitializer]
    internal static void SaveTime()
    {
        // Tiered compilation would spend up to half of their CPU time on methods that were called 30 times. This raises the threshold to
        // 65,536 calls; the value is hexadecimal.
        Environment.SetEnvironmentVariable("DOTNET_TC_CallCountThreshold", "10000");
        Environment.SetEnvironmentVariable("Failover__WarmUp", "false");
    }
}
