namespace Failover.Cli.Output;

/// <summary>A run of text with a style. It is sanitized only when printed.</summary>
internal readonly record struct Piece(string Text, Tone Tone = Tone.Plain)
{
    /// <summary>Whether the text must not be wrapped, so that it can be copied.</summary>
    public bool IsUnbreakable { get; init; }

    public static implicit operator Piece(string? text) => new(text ?? "");

    public static Piece Strong(string? text) => new(text ?? "", Tone.Strong);

    /// <summary>An election's stored name, shown with its key.</summary>
    public static Piece Election(string name) => Strong(ElectionNames.Display(name));

    /// <summary>A command line to copy.</summary>
    public static Piece Command(string? text) => new(text ?? "", Tone.Strong) { IsUnbreakable = true };

    public static Piece Quiet(string? text) => new(text ?? "", Tone.Quiet);

    public static Piece Good(string? text) => new(text ?? "", Tone.Good);

    public static Piece Warning(string? text) => new(text ?? "", Tone.Warning);

    public static Piece Bad(string? text) => new(text ?? "", Tone.Bad);
}
