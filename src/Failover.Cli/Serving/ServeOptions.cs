using Failover.Cli.Running;
using Failover.Configuration;

namespace Failover.Cli.Serving;

/// <summary>The command-line options of <c>failover serve</c> and <c>run</c>. Omitted values come from the configuration.</summary>
internal sealed record ServeOptions
{
    /// <summary>The cluster address of an unconfigured member, which local applications can join.</summary>
    private const string DefaultAddress = "127.0.0.1:7101";

    private const string DefaultName = "n1";

    /// <summary>A JSON file that replaces the working directory's <c>appsettings.json</c>.</summary>
    public string? SettingsFile { get; init; }

    /// <summary>Individual settings, as <c>--Section:Key=value</c>.</summary>
    public IReadOnlyList<string> Settings { get; init; } = [];

    public string? Member { get; init; }

    /// <summary>The voters' addresses by name.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Members { get; init; } = [];

    public IReadOnlyList<string> Join { get; init; } = [];

    public string? ListenAddress { get; init; }

    public string? DataDirectory { get; init; }

    /// <summary>The file that archives the audit trail.</summary>
    public string? AuditFile { get; init; }

    /// <summary>The listen URLs of the management API.</summary>
    public IReadOnlyList<string> Urls { get; init; } = [];

    /// <summary>Whether local requests have full access without a token.</summary>
    public bool AllowsAnonymous { get; init; }

    /// <summary>An operator's token, in addition to those in the settings.</summary>
    public string? Token { get; init; }

    /// <summary>The certificate for HTTPS, instead of the member's own.</summary>
    public TlsOptions? HttpsCertificate { get; init; }

    /// <summary>Whether <c>--join</c> was specified, with or without addresses.</summary>
    public bool IsJoinPresent { get; init; }

    /// <summary>The election and the program of <c>failover run</c>, or null for a witness.</summary>
    public RunOptions? Run { get; init; }

    /// <summary>Whether to open an HTTP port. <c>failover run</c> does so only on request, because its program may need the port.</summary>
    public bool ServesHttp => Run is null || Urls.Count > 0;

    /// <summary>Applies the command line to the configured options.</summary>
    /// <exception cref="CliException">The options do not describe a possible voter.</exception>
    public void ApplyTo(FailoverOptions options)
    {
        options.IsHostedByCli = true;
        options.Member = Member ?? options.Member;
        options.ListenAddress = ListenAddress ?? options.ListenAddress;
        options.DataDirectory = DataDirectory ?? options.DataDirectory;
        if (Members.Count + Join.Count > 0)
        {
            options.Members.Clear();
            options.Join.Clear();
            foreach (var member in Members)
            {
                options.Members.Add(member);
            }

            foreach (var address in Join)
            {
                options.Join.Add(address);
            }
        }

        options.IsJoinPresent |= IsJoinPresent;
        if (Run is null)
        {
            MakeWitness(options);
        }
    }

    private static void MakeWitness(FailoverOptions options)
    {
        // A value that could not be read has its own error, which these would hide.
        if (options is { Join.Count: > 0, DataDirectory: null or "" } && !options.RejectedSettings.Contains(nameof(options.DataDirectory)))
        {
            throw CliException.Usage(
                "A joining member needs a data directory to become a voter.",
                "Add --data, and give it a stable name and address with --member and --listen.");
        }

        if (options is { Member: null, Members.Count: 0, Join.Count: 0, IsJoinEmpty: false, AreVotersRejected: false })
        {
            if (options.ListenAddress is { } listen && MemberAddress.TryParseListen(listen, out var address, out _) && !address.IsLoopback)
            {
                throw CliException.Usage(
                    $"Other machines can reach this member at {listen.Trim()}, but no voters are configured.",
                    "Specify its name and all voters: --member n1 --members n1=host1:7101,n2=host2:7101,n3=host3:7101",
                    "As variables: Failover__Member=n1 Failover__Members__n1=host1:7101, and so on.");
            }

            options.Member = DefaultName;
            options.Members.Add(DefaultName, options.ListenAddress ?? DefaultAddress);
        }

        // Applications configure their own elections. A shared settings file may name policies that only they register.
        options.Elections.Clear();
        options.Witness = true;
    }
}
