using Failover.Hosting;

namespace Failover.Cli.Serving;

/// <summary>What the command line says of a member that only votes. What it leaves out is for the settings to say.</summary>
internal sealed record ServeOptions
{
    /// <summary>Where a member is that was told nothing: applications on this machine join it there.</summary>
    private const string DefaultAddress = "127.0.0.1:7101";

    private const string DefaultName = "n1";

    /// <summary>A JSON file, in the place of the <c>appsettings.json</c> of the working directory.</summary>
    public string? SettingsFile { get; init; }

    /// <summary>Single settings, as <c>--Section:Key=value</c>.</summary>
    public IReadOnlyList<string> Settings { get; init; } = [];

    public string? Member { get; init; }

    /// <summary>All that vote, by name.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Members { get; init; } = [];

    public IReadOnlyList<string> Join { get; init; } = [];

    public string? ListenAddress { get; init; }

    public string? DataDirectory { get; init; }

    /// <summary>Where the operator interface is.</summary>
    public IReadOnlyList<string> Urls { get; init; } = [];

    /// <summary>Whether anybody on this machine may see and do everything.</summary>
    public bool AllowsAnonymous { get; init; }

    /// <summary>An operator's token, in addition to those in the settings.</summary>
    public string? Token { get; init; }

    /// <summary>The certificate for HTTPS, instead of the member's own.</summary>
    public TlsOptions? HttpsCertificate { get; init; }

    /// <summary>Whether <c>--join</c> was specified, with or without addresses.</summary>
    public bool IsJoinPresent { get; init; }

    /// <summary>Makes a voter of what the settings say.</summary>
    /// <exception cref="CliException">It could never vote.</exception>
    public void ApplyTo(FailoverOptions options)
    {
        options.Member = Member ?? options.Member;
        options.ListenAddress = ListenAddress ?? options.ListenAddress;
        options.DataDirectory = DataDirectory ?? options.DataDirectory;
        if (Members.Count + Join.Count > 0)
        {
            options.Members.Clear();
            options.Join.Clear();
            Members.ToList().ForEach(options.Members.Add);
            Join.ToList().ForEach(options.Join.Add);
        }

        options.IsJoinPresent |= IsJoinPresent;
        if (options is { Join.Count: > 0, DataDirectory: null or "" })
        {
            throw CliException.Usage(
                "A member that joins can get a vote only if it keeps data.",
                "Add --data, and --member and --listen, so that the others find it again.");
        }

        if (options is { Member: null, Members.Count: 0, Join.Count: 0, IsJoinEmpty: false })
        {
            if (options.ListenAddress is { } listen && MemberAddress.TryParseListen(listen, out var address, out _) && !address.IsLoopback)
            {
                throw CliException.Usage(
                    $"Other machines can reach this member at {listen.Trim()}, and nobody has said who votes.",
                    "Name it, and all that vote: --member n1 --members n1=host1:7101,n2=host2:7101,n3=host3:7101",
                    "As variables: Failover__Member=n1 Failover__Members__n1=host1:7101, and so on.");
            }

            options.Member = DefaultName;
            options.Members.Add(DefaultName, options.ListenAddress ?? DefaultAddress);
        }

        // Each application says itself what its elections are like; a file that it shares may name policies that only it has.
        options.Elections.Clear();
        options.Witness = true;
    }
}
