using System.Globalization;

namespace Comparison;

/// <summary>The parsed command line.</summary>
internal sealed record CommandLine
{
    public const string Usage = """
        Usage: dotnet run -c Release --project samples/Comparison [-- options]

          (none)                 run two clusters and serve a page that compares them
          --three                add a third cluster with the automatic-within-limits policy
          --delay SECONDS        add a third cluster that promotes automatically after a delay
          --port N               port of the page, or 0 for any free port (default 5090)
          --phones [PORT]        let students predict and vote; listens on the network (default port 5091)
          --phone-host HOST      this machine's address in the QR code, if a VPN or a second network spoils the guess
          --end-with-input       exit when standard input closes, for use by a parent process

          --script [FILE]        run the scenarios in FILE unattended and write a report (default scenarios.json)
          --out DIR              directory for the report (default comparison-report)
          --seed N               random seed of the simulated operator (default 1)
          --operator SECONDS     override the operator's median reaction time
          --spread X             override the spread of the reaction time
          --only NAME            run only this scenario; can be repeated
        """;

    private const int PhonePort = 5091;

    public bool WantsHelp { get; init; }

    public bool Three { get; init; }

    /// <summary>The delay of a third cluster that promotes after a delay, or null for none.</summary>
    public double? DelaySeconds { get; init; }

    public int Port { get; init; } = 5090;

    /// <summary>The port for phones on the network, or null to not listen on the network.</summary>
    public int? Phones { get; init; }

    /// <summary>The host name or IP address that phones use, or null to guess it.</summary>
    public string? PhoneHost { get; init; }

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
                "--script" => parsed with { Script = HasValue() ? Next() : Path.Combine(AppContext.BaseDirectory, "scenarios.json") },
                "--phones" => parsed with { Phones = HasValue() ? (int)Number(option, Next(), 0, 65535) : PhonePort },
                "--phone-host" => parsed with { PhoneHost = Next() },
                "--delay" => parsed with { DelaySeconds = Number(option, Next(), 1, 600) },
                "--port" => parsed with { Port = (int)Number(option, Next(), 0, 65535) },
                "--out" => parsed with { Out = Next() },
                "--seed" => parsed with { Seed = (int)Number(option, Next(), 0, int.MaxValue) },
                "--operator" => parsed with { OperatorSeconds = Number(option, Next(), 0, 600) },
                "--spread" => parsed with { Spread = Number(option, Next(), 0, 3) },
                "--only" => parsed with { Only = [.. parsed.Only, Next()] },
                _ => throw new FormatException($"Unknown option '{option}'."),
            };

            bool HasValue() => i + 1 < arguments.Count && !arguments[i + 1].StartsWith("--", StringComparison.Ordinal);

            string Next() => ++i < arguments.Count ? arguments[i] : throw new FormatException($"{option} needs a value.");
        }

        return parsed switch
        {
            { DelaySeconds: not null, Three: true } =>
                throw new FormatException("--delay and --three each add a third cluster. Use one of them."),
            { DelaySeconds: not null, Script: not null } =>
                throw new FormatException("--delay does not apply to --script. Set year.delaySeconds in the scenario file."),
            { PhoneHost: not null, Phones: null } => throw new FormatException("--phone-host needs --phones."),
            { PhoneHost: { } host } when Uri.CheckHostName(host) == UriHostNameType.Unknown =>
                throw new FormatException($"--phone-host: '{host}' must be a host name or an IP address, without a scheme or a port."),
            _ => parsed,
        };
    }

    private static double Number(string option, string text, double min, double max) =>
        double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && number >= min && number <= max
            ? number
            : throw new FormatException(FormattableString.Invariant($"{option}: '{text}' must be a number from {min} to {max}."));
}
