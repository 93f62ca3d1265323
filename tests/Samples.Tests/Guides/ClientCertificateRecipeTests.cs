using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Failover.Testing;
using Microsoft.AspNetCore.Authentication.Certificate;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Samples.Tests.Docs;
using static Samples.Tests.Guides.AuthenticatedSite;

namespace Samples.Tests.Guides;

/// <summary>The recipe for client certificates in <c>docs/operations/authentication.md</c>, over real TLS connections.</summary>
public sealed class ClientCertificateRecipeTests
{
    /// <summary>This text occurs only in that example.</summary>
    internal const string Example = "AddCertificate";

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Only_the_operators_port_requires_a_client_certificate()
    {
        using var sitePort = new ReservedPort();
        using var operatorsPort = new ReservedPort();
        var (site, operators) = ($"https://127.0.0.1:{sitePort.Number}", $"https://127.0.0.1:{operatorsPort.Number}");
        var authority = new TestAuthority();
        using var server = authority.Issue("localhost");
        using var desk = authority.Issue("ops-desk");
        using var other = authority.Issue("another-desk");
        var page = new DocsPage(PagePath, edit: example => example.Replace(", O=Example", "", StringComparison.Ordinal));
        await using var cluster = CreateCluster(page.LoadApplication(Example), builder =>
        {
            builder.Configuration["Kestrel:Endpoints:Site:Url"] = site;
            builder.Configuration["Kestrel:Endpoints:Operators:Url"] = operators;
            builder.WebHost.UseKestrel(kestrel => kestrel.Configure(builder.Configuration.GetSection("Kestrel")));
            Trust(builder, authority, server);
        });
        var member = await StartAsync(cluster);
        using var customer = Connect(site, server, own: null);
        using var anonymous = Connect(operators, server, own: null);
        using var stranger = Connect(operators, server, other);
        using var client = Connect(operators, server, desk);

        Assert.Equal("Healthy", await customer.GetStringAsync("/health", Token));
        await PostAsync(customer, "/login?name=carol&role=customers");
        Assert.StartsWith("name=carol", await customer.GetStringAsync("/account", Token), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Forbidden, await GetAsync(customer, Status));
        await Assert.ThrowsAsync<HttpRequestException>(() => GetAsync(anonymous, Status));
        Assert.Equal(HttpStatusCode.Forbidden, await GetAsync(stranger, Status));
        Assert.Equal("ops-desk", (await PauseAsync(member, client)).Actor);
    }

    [Fact]
    public async Task No_URL_is_fetched_from_an_untrusted_client_certificate()
    {
        using var publisher = new TcpListener(IPAddress.Loopback, 0);
        publisher.Start();
        using var port = new ReservedPort();
        var operators = $"https://127.0.0.1:{port.Number}";
        using var server = new TestAuthority().Issue("localhost");
        using var own = new TestAuthority { PublishedAt = new Uri($"http://{publisher.LocalEndpoint}/ca.crt") }.Issue("stranger");
        await using var cluster = CreateCluster(new DocsPage(PagePath).LoadApplication(Example), builder =>
        {
            builder.Configuration["Kestrel:Endpoints:Operators:Url"] = operators;
            builder.WebHost.UseKestrel(kestrel => kestrel.Configure(builder.Configuration.GetSection("Kestrel")));
            builder.WebHost.ConfigureKestrel(kestrel => kestrel.ConfigureHttpsDefaults(https => https.ServerCertificate = server));
        });
        await StartAsync(cluster);
        using var stranger = Connect(operators, server, own);

        await Assert.ThrowsAsync<HttpRequestException>(() => GetAsync(stranger, Status));

        Assert.False(publisher.Pending());
    }

    /// <summary>Replaces the machine's trust store, which a test must not change.</summary>
    private static void Trust(WebApplicationBuilder builder, TestAuthority authority, X509Certificate2 server)
    {
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.ConfigureHttpsDefaults(https =>
        {
            https.ServerCertificate = server;
            https.AllowAnyClientCertificate();
        }));
        builder.Services.Configure<CertificateAuthenticationOptions>(CertificateAuthenticationDefaults.AuthenticationScheme, options =>
        {
            options.ChainTrustValidationMode = X509ChainTrustMode.CustomRootTrust;
            options.CustomTrustStore.Add(authority.Root);
        });
    }

    private static HttpClient Connect(string address, X509Certificate2 server, X509Certificate2? own)
    {
        var handler = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false };
        handler.SslOptions.RemoteCertificateValidationCallback = (_, certificate, _, _) => server.Equals(certificate);
        handler.SslOptions.ClientCertificateContext = own is null ? null : SslStreamCertificateContext.Create(own, null, offline: true);
        return new(handler) { BaseAddress = new(address) };
    }
}
