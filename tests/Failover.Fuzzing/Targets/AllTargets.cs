namespace Failover.Fuzzing.Targets;

internal static class AllTargets
{
    public static IReadOnlyList<string> Names { get; } = ["handshake", "session", "http", "member"];

    public static FuzzTarget Create(string name) => name switch
    {
        "handshake" => new HandshakeTarget(),
        "session" => new SessionTarget(),
        "http" => new HttpTarget(),
        "member" => new MemberTarget(),
        _ => throw new ArgumentException($"Unknown target '{name}'. The targets are {string.Join(", ", Names)}.", nameof(name)),
    };
}
