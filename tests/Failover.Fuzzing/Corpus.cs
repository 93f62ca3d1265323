using System.Reflection;
using System.Text;

namespace Failover.Fuzzing;

/// <summary>Recorded text inputs, one per line. Binary inputs come from <see cref="WireSamples"/>.</summary>
internal static class Corpus
{
    /// <summary>Where the files are.</summary>
    public static string Folder { get; } = typeof(Corpus).Assembly
        .GetCustomAttributes<AssemblyMetadataAttribute>()
        .Single(attribute => attribute.Key == "CorpusFolder").Value!;

    /// <summary>Requests of operators: method, path, and a body if there is one.</summary>
    public static IReadOnlyList<string> Http { get; } = Lines("http");

    /// <summary>Session messages, written by <see cref="Recording.CorpusRecorder"/>.</summary>
    public static IReadOnlyList<byte[]> Session { get; } = [.. Lines("session").Select(Encoding.UTF8.GetBytes)];

    private static string[] Lines(string name) => File.ReadAllLines(Path.Combine(Folder, $"{name}.txt"));
}
