using System.Diagnostics.CodeAnalysis;
using Microsoft.Extensions.Hosting;

namespace Failover.Configuration;

/// <summary>Recognizes a trial or a test, in which a single member may run without the settings that a deployment needs.</summary>
internal static class Trial
{
    public static bool Applies(FailoverOptions options, [NotNullWhen(false)] IHostEnvironment? environment)
    {
        // Services without an environment have no host, and only a host starts a member.
        if (environment is null || options.IsStandaloneForTest)
        {
            return true;
        }

        // The environment variables of 'failover run' are meant for its program.
        return environment.IsDevelopment() && !options.IsHostedByCli;
    }
}
