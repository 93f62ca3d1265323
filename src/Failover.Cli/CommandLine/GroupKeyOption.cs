namespace Failover.Cli.CommandLine;

/// <summary>The option that names a group's election by its key. A key is never a pattern, and its case matters.</summary>
internal sealed class GroupKeyOption
{
    public const string Name = "--group-key";

    /// <summary>The name that the manual uses. It works only without a client certificate.</summary>
    public const string ShortName = "--key";

    /// <summary>Names the option in a parse error, when it is not yet known whether there is a client certificate.</summary>
    public const string EitherName = $"{ShortName} ({Name} if you use a client certificate)";

    private readonly Option<string?> _key = new(Name)
    {
        Description = "The key of one election of the group, exactly as the application passes it. " +
            "--key means the same, unless you connect with a client certificate.",
        HelpName = "key",
    };

    /// <summary>Adds the option to a command.</summary>
    public GroupKeyOption(Command command) => command.Options.Add(_key);

    /// <summary>Returns the election of the key in the named group or, without a key, the name itself.</summary>
    /// <exception cref="CliException">The key is invalid, or the name is not that of one group.</exception>
    public string? Apply(Call call, string? name)
    {
        // --key is also the private key of a client certificate, which has no use without the certificate.
        var key = call.Get(_key) ?? (call.HasClientCertificate ? null : call.Get(call.Options.Key));
        if (key is null)
        {
            return name;
        }

        if (key.Length is 0 or > ElectionKey.MaxKeyLength)
        {
            throw CliException.Usage(
                $"A key has 1 to {Words.Number(ElectionKey.MaxKeyLength)} characters, but this one has {Words.Number(key.Length)}.");
        }

        return ElectionNames.NameOf(name ?? "", key) ?? throw CliException.Usage(
            "A key needs the name of exactly one election group, without wildcards or '~', and must be valid Unicode text.",
            $"For example: failover explain tenant {call.Printer.KeyOption} ACME");
    }
}
