namespace Failover.Cli.Output;

/// <summary>The semantic style of text, which determines its color.</summary>
internal enum Tone
{
    Plain,
    Strong,
    Quiet,
    Good,
    Warning,
    Bad,
}
