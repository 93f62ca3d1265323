using System.Reflection;
using System.Text;

namespace Failover.Fuzzing;

/// <summary>Recorded text inputs, one per line. Binary inputs come from <see cref="WireSamples"/>.</summary>
internal static class Corpus
{
    public static string Folder { get; } = typeof(Corpus).Assembly
        .GetCustomAttributes<AssemblyMetadataAttribute>()
        .Single(attribute => attribute.Key == "CorpusFolder").Value!;

    /// <summary>Management API requests: method, path and optional body.</summary>
    public static IReadOnlyList<string> Http { get; } = Lines("http");

    /// <summary>Session messages, written by <see cref="Recording.CorpusRecorder"/>.</summary>
    public static IReadOnlyList<byte[]> Session { get; } = [.. Lines("session").Select(Encoding.UTF8.GetBytes)];

    private static string[] Lines(string name) => File.ReadAllLines(Path.Combine(Folder, $"{name}.txt"));
}
