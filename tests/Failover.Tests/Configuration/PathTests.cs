using Failover.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace Failover.Tests.Configuration;

/// <summary>Paths that resolve to a different location than they appear to.</summary>
public sealed class PathTests
{
    [Theory]
    [InlineData("\"/data\"", "the quotes would be part of the name. Remove them.")]
    [InlineData("/data'", "the quotes would be part of the name. Remove them.")]
    [InlineData("%ProgramData%/shop", "'%ProgramData%' is not expanded, so a directory of that name would be created. Use the actual path.")]
    [InlineData("C:\\%APP_HOME%", "'%APP_HOME%' is not expanded, so a directory of that name would be created. Use the actual path.")]
    [InlineData("$HOME/shop", "'$HOME' is not expanded, so a directory of that name would be created. Use the actual path.")]
    [InlineData("/data/${NAME}", "'${NAME}' is not expanded, so a directory of that name would be created. Use the actual path.")]
    [InlineData("$env:ProgramData\\shop", "'$env:ProgramData' is not expanded, so a directory of that name would be created. Use the actual path.")]
    [InlineData("~/shop", "'~' is not expanded, so a directory of that name would be created. Use the actual path.")]
    [InlineData("%S/shop", "'%S' is not expanded, so a directory of that name would be created. Use the actual path.")]
    [InlineData(" /data", "begins or ends with a space or a line break, which would be part of the name. Remove it.")]
    [InlineData("/data\r", "begins or ends with a space or a line break, which would be part of the name. Remove it.")]
    [InlineData("file:///data", "is a URL. Use a file system path.")]
    public void Misleading_paths_are_rejected_with_the_reason(string path, string reason)
    {
        Assert.Equal(reason, PathRules.FindProblem(path));
        Assert.EndsWith(reason, Assert.Single(OptionsTester.Errors(options => options.DataDirectory = path)), StringComparison.Ordinal);
        Assert.StartsWith($"'{path}': {reason}", Assert.Throws<ArgumentException>(() => new ServiceCollection().AddFailover().AddAuditFile(path)).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/var/lib/shop")]
    [InlineData("data")]
    [InlineData("./data/100% sure")]
    [InlineData("/data/50%-60%")]
    [InlineData("/data/cash$")]
    [InlineData("/data/$5")]
    [InlineData("/data/shop~1/it's here")]
    public void Unusual_names_are_accepted(string path) => Assert.Null(PathRules.FindProblem(path));

    [Fact]
    public void Windows_paths_are_accepted_only_on_Windows()
    {
        foreach (var path in new[] { @"C:\ProgramData\Shop", "D:/Shop", @"\\server\data$\shop" })
        {
            Assert.Equal(OperatingSystem.IsWindows() ? null : "is a Windows path, but this system is not Windows.", PathRules.FindProblem(path));
        }
    }

    /// <summary>An upgrade must not abandon the member's persisted Raft state.</summary>
    [Fact]
    public void A_directory_that_was_created_by_mistake_is_reported()
    {
        var parent = Directory.CreateTempSubdirectory("failover-path-");
        try
        {
            var mistaken = parent.CreateSubdirectory("$HOME").FullName;

            Assert.EndsWith(
                $"That directory already exists as '{mistaken}'. It may contain data, so move it to the correct path.",
                PathRules.FindProblem(mistaken),
                StringComparison.Ordinal);
        }
        finally
        {
            parent.Delete(recursive: true);
        }
    }
}
