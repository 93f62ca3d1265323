using System.Security.AccessControl;
using System.Security.Principal;
using Failover.Cli.Output;

namespace Failover.Cli.Tests.Output;

/// <summary>The permissions of keys and tokens.</summary>
public sealed class PrivateFileTests
{
    [Fact]
    public void Only_the_owner_has_access_even_if_the_file_replaces_a_public_one()
    {
        using var folder = new TempDirectory();
        var path = folder.PathOf("n1.key");
        File.WriteAllText(path, "old");

        PrivateFile.Write(path, "secret");

        Assert.Equal("secret", File.ReadAllText(path));
        Assert.Equal([path], Directory.GetFiles(folder.FullName));
        AssertPrivate(path);
    }

    internal static void AssertPrivate(string path)
    {
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(path));
            return;
        }

        using var user = WindowsIdentity.GetCurrent();
        var rules = new FileInfo(path).GetAccessControl().GetAccessRules(true, includeInherited: true, typeof(SecurityIdentifier));
        Assert.NotEmpty(rules);
        foreach (FileSystemAccessRule rule in rules)
        {
            // Wine adds the system account, which can read every file anyway.
            var account = (SecurityIdentifier)rule.IdentityReference;
            Assert.True(account == user.User || account.IsWellKnown(WellKnownSidType.LocalSystemSid), $"{account} has access.");
        }
    }
}
