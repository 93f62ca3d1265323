namespace Comparison.Scripting;

/// <summary>A scenario file is invalid. The message names the file, the location, the key and the expected value.</summary>
internal sealed class ScenarioException(string message, Exception? inner = null) : Exception(message, inner);
