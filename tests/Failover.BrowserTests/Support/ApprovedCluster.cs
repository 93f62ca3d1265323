namespace Failover.BrowserTests.Support;

/// <summary>A cluster that requires operator approval. Its members have a label that the page must not parse as markup.</summary>
[CollectionDefinition]
public sealed class ApprovedCluster() : SharedCluster("--Failover:Elections:dispatcher:Promotion:Policy=operator-approved", $"--Failover:Labels:zone={Label}"), ICollectionFixture<ApprovedCluster>
{
    public const string Hostile = "<img src=x onerror=alert(1)>\"'&<script>alert(2)</script>";

    public const string Label = Hostile + "\u202egnp.exe";
}
