using Failover.Storage;

namespace Failover.Tests.Storage;

/// <summary>Safety rule 10: an entry is durable only if the name of its page file is.</summary>
public sealed class RaftPagesTests
{
    [Theory]
    [InlineData("data", "7", true)]
    [InlineData("data", "0", true)]
    [InlineData("metadata", "0", true)]
    [InlineData("data", "6", false)]
    public void A_new_page_is_noticed_whatever_its_number(string folder, string page, bool isNew)
    {
        using var directory = new TempDirectory();
        var raft = directory.PathOf("raft");
        Write(raft, "data", "5");
        Write(raft, "data", "6");
        Write(raft, "metadata", "6");
        var earlier = RaftPageFiles.List(raft);

        File.Delete(Path.Combine(raft, "data", "5"));
        Write(raft, folder, page);

        Assert.Equal(isNew, RaftPageFiles.List(raft).HasNewPageSince(earlier));
    }

    private static void Write(string raft, string folder, string page) =>
        File.WriteAllBytes(Path.Combine(Directory.CreateDirectory(Path.Combine(raft, folder)).FullName, page), [1]);
}
