using System.Globalization;
using System.Security.Cryptography;

namespace Failover.Shared;

/// <summary>The suffix of the name that a non-voting member generates at each start, which no later process has.</summary>
internal static class GeneratedName
{
    private const int RandomDigits = 8;

    public static string CreateSuffix(int process) =>
        string.Create(CultureInfo.InvariantCulture, $"-{process}-{RandomNumberGenerator.GetHexString(RandomDigits, lowercase: true)}");

    /// <summary>Whether the member has stopped and cannot return. The cluster still lists such a member if it was drained.</summary>
    public static bool IsGoneForGood(MemberStatus member) =>
        member is { IsJoined: true, Session: null }
        && member.Name.Split('-') is [_, .., { Length: > 0 } process, { Length: RandomDigits } random]
        && process.All(char.IsAsciiDigit)
        && random.All(char.IsAsciiHexDigitLower);
}
