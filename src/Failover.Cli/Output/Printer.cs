using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Spectre.Console;

namespace Failover.Cli.Output;

/// <summary>
/// Writes all output. Text is sanitized by <c>SafeText</c> and never parsed as markup, so callers need not escape it.
/// </summary>
internal sealed class Printer
{
    /// <summary>A console width that disables wrapping, which is left to <see cref="LineBreaker"/>.</summary>
    private const int Unbroken = 10_000;

    private readonly CliHost _host;
    private readonly IAnsiConsole _out;
    private readonly IAnsiConsole _error;

    public Printer(CliHost host, bool isJson)
    {
        _host = host;
        IsJson = isJson;
        _out = CreateConsole(host.Out, host.IsOutTerminal);
        _error = CreateConsole(host.Error, host.IsErrorTerminal);
    }

    /// <summary>Whether the output format is JSON.</summary>
    public bool IsJson { get; }

    /// <summary>Whether the output is text for a terminal, and must fit its width.</summary>
    public bool IsTerminal => !IsJson && _host.IsOutTerminal;

    /// <summary>The option by which suggested commands name a key. It depends on the connection's credentials.</summary>
    public string KeyOption { get; set; } = GroupKeyOption.ShortName;

    /// <summary>Returns the quoted arguments that select an election in a suggested command.</summary>
    public string ArgumentsOf(string election) => ShellWords.KeyArguments(election, KeyOption) ?? ShellWords.Quote(election);

    public void Line(params ReadOnlySpan<Piece> pieces) => Write(_out, _host.IsOutTerminal, pieces);

    public void ErrorLine(params ReadOnlySpan<Piece> pieces)
    {
        _host.FlushOut();
        Write(_error, _host.IsErrorTerminal, pieces);
    }

    /// <summary>Flushes the output. Returns false if the reader has closed the pipe.</summary>
    public bool TryFlush() => _host.FlushOut();

    /// <summary>Prints a prompt without a line break.</summary>
    public void Prompt(string prompt)
    {
        _host.FlushOut();
        WriteLines(_error, Lines([prompt], _host.IsErrorTerminal), endsLast: false);
        _host.Error.Write(' ');
        _host.Error.Flush();
    }

    /// <summary>Writes a note to standard error, unless the output is JSON.</summary>
    public void Note(params ReadOnlySpan<Piece> pieces)
    {
        if (!IsJson)
        {
            ErrorLine(pieces);
        }
    }

    public void Grid(Grid grid) =>
        WriteLines(_out, _host.IsOutTerminal ? GridLayout.Fit(grid, _host.Width) : GridLayout.Unwrapped(grid));

    /// <summary>Writes one value as indented JSON.</summary>
    public void Json<T>(T value, JsonTypeInfo<T> type) => _host.Out.WriteLine(Encode(value, type, indented: true));

    /// <summary>Writes one value as a single line of JSON.</summary>
    public void JsonLine<T>(T value, JsonTypeInfo<T> type) => _host.Out.WriteLine(Encode(value, type, indented: false));

    public void ErrorJson<T>(T value, JsonTypeInfo<T> type)
    {
        _host.FlushOut();
        _host.Error.WriteLine(Encode(value, type, indented: true));
    }

    private static string Encode<T>(T value, JsonTypeInfo<T> type, bool indented)
    {
        using var stream = new MemoryStream();
        using (var writer = new Utf8JsonWriter(stream, new JsonWriterOptions { Indented = indented }))
        {
            JsonSerializer.Serialize(writer, value, type);
        }

        return Encoding.UTF8.GetString(stream.ToArray());
    }

    private void Write(IAnsiConsole console, bool isTerminal, ReadOnlySpan<Piece> pieces) =>
        WriteLines(console, Lines([.. pieces], isTerminal));

    /// <summary>Sanitizes the text, and wraps it only for a terminal.</summary>
    private IReadOnlyList<IReadOnlyList<Piece>> Lines(Piece[] pieces, bool isTerminal)
    {
        IReadOnlyList<Piece> safe = [.. pieces.Select(piece => piece with { Text = SafeText.Of(piece.Text) })];
        return isTerminal ? LineBreaker.Break(safe, _host.Width) : [safe];
    }

    private static void WriteLines(IAnsiConsole console, IEnumerable<IReadOnlyList<Piece>> lines, bool endsLast = true)
    {
        var isFirst = true;
        foreach (var pieces in lines)
        {
            if (!isFirst)
            {
                console.WriteLine();
            }

            isFirst = false;
            var line = new Paragraph();
            foreach (var piece in pieces)
            {
                line.Append(piece.Text, StyleOf(piece.Tone));
            }

            console.Write(line);
        }

        if (endsLast)
        {
            console.WriteLine();
        }
    }

    private IAnsiConsole CreateConsole(TextWriter writer, bool isTerminal)
    {
        var coloured = isTerminal && string.IsNullOrEmpty(_host.Variable("NO_COLOR")) && _host.Variable("TERM") != "dumb";
        var console = AnsiConsole.Create(new AnsiConsoleSettings
        {
            Out = new AnsiConsoleOutput(writer),
            Ansi = coloured ? AnsiSupport.Yes : AnsiSupport.No,
            ColorSystem = coloured ? ColorSystemSupport.Standard : ColorSystemSupport.NoColors,
            Interactive = InteractionSupport.No,
            Enrichment = new ProfileEnrichment { UseDefaultEnrichers = false },
        });

        console.Profile.Width = Unbroken;
        return console;
    }

    private static Style StyleOf(Tone tone) => tone switch
    {
        Tone.Strong => new Style(decoration: Decoration.Bold),
        Tone.Quiet => new Style(Color.Grey),
        Tone.Good => new Style(Color.Green),
        Tone.Warning => new Style(Color.Yellow),
        Tone.Bad => new Style(Color.Red, decoration: Decoration.Bold),
        _ => Style.Plain,
    };
}
