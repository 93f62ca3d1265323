using System.Globalization;
using TaskDispatch.Records;

namespace Comparison.Measuring;

/// <summary>One process of a member.</summary>
internal sealed record ProcessInstance(string Member, int Id)
{
    /// <summary>Returns the process that wrote a line. Its record name ends with the process ID.</summary>
    public static ProcessInstance Of(RecordLine line) =>
        new(
            line.Member,
            int.Parse(line.Process.AsSpan(line.Process.LastIndexOf('-') + 1), NumberStyles.None, CultureInfo.InvariantCulture));
}
