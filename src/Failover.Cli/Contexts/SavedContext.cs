namespace Failover.Cli.Contexts;

/// <summary>The addresses and credentials of one cluster.</summary>
internal sealed record SavedContext
{
    /// <summary>The addresses of members.</summary>
    public required IReadOnlyList<string> Servers { get; init; }

    public string? Token { get; init; }

    /// <summary>The path of the client certificate.</summary>
    public string? Cert { get; init; }

    /// <summary>The path of its private key.</summary>
    public string? Key { get; init; }

    /// <summary>The path of the trusted CA certificates.</summary>
    public string? Cacert { get; init; }
}
