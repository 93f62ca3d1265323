using Failover.Configuration;

namespace Failover.Cli.Serving;

/// <summary>What a member prints once it runs: how to reach it, and which options have no effect.</summary>
internal static class StartupReport
{
    public static void Print(Call call, VoterHost host, ServeOptions options)
    {
        foreach (var warning in WarningsOnAccess(host).Concat(WarningsOnIgnoredOptions(call, host)))
        {
            call.Printer.Note(Piece.Warning(warning));
        }

        var dashboards = host.Urls.Select(url => Piece.Command($"{WithoutWildcard(url)}/failover/")).ToList();
        if (call.IsJson || options.Run is not null)
        {
            // Standard output is reserved for JSON, or for the program.
            foreach (var dashboard in dashboards)
            {
                call.Printer.Note("Dashboard: ", dashboard);
            }

            return;
        }

        foreach (var dashboard in dashboards)
        {
            call.Printer.Line("Dashboard: ", dashboard);
        }

        call.Printer.Line("Applications join with: ", Piece.Command(JoinVariables(host.Settings, host.Voters)));
        call.Printer.TryFlush();
    }

    private static string WithoutWildcard(string url) =>
        url.Replace("//[::]:", "//localhost:", StringComparison.Ordinal).Replace("//0.0.0.0:", "//localhost:", StringComparison.Ordinal);

    private static string JoinVariables(ClusterSettings settings, VoterConfiguration current)
    {
        var voters = current.Members
            .Where(voter => !voter.Value.Equals(VoterConfiguration.UnknownAddress))
            .Select(voter => $"{voter.Key}={EndPointText.Format(voter.Value)}")
            .Concat(settings.StartsAsNonVoter ? current.Join.Except(current.Members.Values).Select(EndPointText.Format) : []);
        var cluster = settings.ClusterId == new FailoverOptions().ClusterId ? "" : $"Failover__ClusterId={settings.ClusterId} ";
        return $"{cluster}Failover__Join={string.Join(',', voters)}";
    }

    private static IEnumerable<string> WarningsOnAccess(VoterHost host)
    {
        if (host.Urls.Count > 0 && host.Operators.IsEmpty && !host.AllowsAnonymous)
        {
            yield return "The dashboard and the management API reject all requests, because no operator is configured. " +
                "Set a token for each operator (Operators:NAME or --token), or use --anonymous for a local trial.";
        }

        if (!host.Operators.IsEmpty && host.Urls.FirstOrDefault(IsRemotePlainHttp) is { } url)
        {
            yield return $"Tokens are sent unencrypted to {url}. Use https, or allow only a TLS proxy to reach this address.";
        }
    }

    private static IEnumerable<string> WarningsOnIgnoredOptions(Call call, VoterHost host)
    {
        var (options, command) = (call.Options, call.Parse.CommandResult.Command.Name);
        if (call.Get(options.Token) is { } token && TokenRegistry.FindProblem(token) is { } problem)
        {
            yield return $"--token is ignored: {problem}.";
        }

        if (host.IgnoredPolicies is [var first, ..])
        {
            yield return $"Failover:Elections:{SafeText.Of(first)}:Promotion is ignored by {command}, because a policy comes from the " +
                $"members that can lead. Configure {SafeText.Of(NameList.Of(host.IgnoredPolicies))} in the settings of the " +
                "application, or run 'failover policy set'.";
        }

        if (call.Get(options.Certificate) is not null && !host.ServesHttps)
        {
            yield return "--cert is ignored, because it is the HTTPS certificate and --http has no https address. " +
                "Connections between members use Failover:Tls:Certificate, Failover:Tls:Key and Failover:Tls:Authority.";
        }

        if (call.Get(options.Key) is not null && call.Get(options.Certificate) is null)
        {
            yield return "--key is ignored without --cert.";
        }

        if (call.Get(options.Authority) is not null)
        {
            yield return $"--cacert is ignored by {command}. Set the CA for connections between members with Failover:Tls:Authority.";
        }

        foreach (var option in new Option[] { options.Servers, options.Context, options.Timeout })
        {
            if (call.Parse.GetResult(option) is { Implicit: false })
            {
                yield return $"{option.Name} is ignored, because {command} is not a client. " +
                    "Use --http for its address, and --join to join a cluster.";
            }
        }
    }

    private static bool IsRemotePlainHttp(string url) =>
        url.StartsWith("http:", StringComparison.OrdinalIgnoreCase)
        && !(Uri.TryCreate(url, UriKind.Absolute, out var address) && address.IsLoopback);
}
