using System.Globalization;

namespace Comparison;

/// <summary>The parsed command line.</summary>
internal sealed record CommandLine
{
    public const string Usage = """
        Usage: dotnet run -c Release --project samples/Comparison [-- options]

          (none)                 two clusters and a page that shows them side by side
          --three                a third cluster, automatic within limits
          --port N               where the page is; 0 for any free port (default 5090)
          --phones [PORT]        let the class decide on its phones: listens on the network (default port 5091)
          --end-with-input       end when standard input ends: for whatever starts this program

          --script [FILE]        run the scenarios of FILE unattended, and write a report (default: scenarios.json)
          --out DIR              where the report goes (default comparison-report)
          --seed N               for the simulated operator (default 1)
          --operator SECONDS     the median of its reaction time, instead of the file's
          --spread X             the spread of its reaction time, instead of the file's
          --only NAME            that scenario alone; may be given several times
        """;

    private const int PhonePort = 5091;

    public bool WantsHelp { get; init; }

    public bool Three { get; init; }

    public int Port { get; init; } = 5090;

    /// <summary>The port for phones on the network, or null to not listen on the network.</summary>
    public int? Phones { get; init; }

    public bool EndWithInput { get; init; }

    public string? Script { get; init; }

    public string Out { get; init; } = "comparison-report";

    public int Seed { get; init; } = 1;

    public double? OperatorSeconds { get; init; }

    public double? Spread { get; init; }

    /// <summary>The names of the scenarios to run; empty for all.</summary>
    public IReadOnlyList<string> Only { get; init; } = [];

    /// <summary>The arguments as they were given.</summary>
    public IReadOnlyList<string> Arguments { get; init; } = [];

    /// <summary>Returns the command that repeats this run.</summary>
    public override string ToString() =>
        string.Join(' ', ["dotnet run -c Release --project samples/Comparison --", .. Arguments.Select(Quote)]);

    private static string Quote(string argument) => argument.Contains(' ', StringComparison.Ordinal) ? $"\"{argument}\"" : argument;

    /// <exception cref="FormatException">The arguments are invalid.</exception>
    public static CommandLine Parse(IReadOnlyList<string> arguments)
    {
        var parsed = new CommandLine { Arguments = arguments };
        for (var i = 0; i < arguments.Count; i++)
        {
            var option = arguments[i];
            parsed = option switch
            {
                "--help" or "-h" or "-?" => parsed with { WantsHelp = true },
                "--three" => parsed with { Three = true },
                "--end-with-input" => parsed with { EndWithInput = true },
                "--script" => parsed with
                {
                    Script =
                        i + 1 < arguments.Count && !arguments[i + 1].StartsWith("--", StringComparison.Ordinal)
                            ? arguments[++i]
                            : Path.Combine(AppContext.BaseDirectory, "scenarios.json"),
                },
                "--phones" => parsed with
                {
                    Phones =
                        i + 1 < arguments.Count && !arguments[i + 1].StartsWith("--", StringComparison.Ordinal)
                            ? (int)Number(option, arguments[++i], 0, 65535)
                            : PhonePort,
                },
                "--port" => parsed with { Port = (int)Number(option, Next(), 0, 65535) },
                "--out" => parsed with { Out = Next() },
                "--seed" => parsed with { Seed = (int)Number(option, Next(), 0, int.MaxValue) },
                "--operator" => parsed with { OperatorSeconds = Number(option, Next(), 0, 600) },
                "--spread" => parsed with { Spread = Number(option, Next(), 0, 3) },
                "--only" => parsed with { Only = [.. parsed.Only, Next()] },
                _ => throw new FormatException($"'{option}' is not known."),
            };

            string Next() => ++i < arguments.Count ? arguments[i] : throw new FormatException($"{option} needs a value.");
        }

        return parsed;
    }

    private static double Number(string option, string text, double least, double most) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most
            ? number
            : throw new FormatException(FormattableString.Invariant($"{option}: '{text}' must be a number from {least} to {most}."));
}
