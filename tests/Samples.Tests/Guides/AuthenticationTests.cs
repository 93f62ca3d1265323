using System.Net;
using System.Reflection;
using System.Security.Claims;
using System.Security.Cryptography;
using Failover.AspNetCore;
using Microsoft.AspNetCore.Authentication.JwtBearer;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;
using Samples.Tests.Docs;
using static Samples.Tests.Guides.AuthenticatedSite;

namespace Samples.Tests.Guides;

/// <summary>The recipes in <c>docs/operations/authentication.md</c>, in an application that has its own login and API.</summary>
public sealed class AuthenticationTests
{
    private const string SignIn = "/failover/sign-in";

    // Each of these texts occurs in one example.
    private const string Policies = "MapFailover(\"/failover\");";
    private const string Development = "AllowAnonymousOnLoopback";
    private const string Bearer = "bearer.Authority";
    private const string LoginAndBearer = "AddPolicyScheme";
    private const string TokenInCookie = "OnMessageReceived";
    private const string SharedKey = "OperatorKey";
    private const string Teams = "new OwnTeam()";
    private const string Actor = "    .ConfigureHttp(http => http.ActorClaim";
    private const string Proxy = "UseForwardedHeaders";
    private const string Port = "RequireHost";

    private static readonly DocsPage Page = new(PagePath);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private static string OperatorToken => ExistingApplication.CreateToken("alice", "operators");

    [Theory]
    [InlineData(Policies)]
    [InlineData(Development)]
    [InlineData(LoginAndBearer)]
    [InlineData(TokenInCookie)]
    [InlineData(SharedKey)]
    [InlineData(ClientCertificateRecipeTests.Example)]
    [InlineData(Teams)]
    [InlineData(Actor)]
    [InlineData(Proxy)]
    [InlineData(Port)]
    public Task A_recipe_changes_nothing_in_the_application(string example) =>
        ExistingApplication.AssertUnchangedByAsync(Page.LoadApplication(example));

    [Fact]
    public async Task The_policies_admit_the_operators_of_an_existing_login()
    {
        await using var cluster = new RecipeCluster(ExistingApplication.With(Page.LoadApplication(Policies)));
        var member = await StartAsync(cluster);
        using var browser = OpenBrowser(member);

        await AssertLoginAdmitsOnlyOperatorsAsync(browser);
        Assert.Equal("alice", (await PauseAsync(member, browser)).Actor);
    }

    [Fact]
    public async Task A_login_and_a_token_identify_the_same_operator()
    {
        await using var cluster = CreateCluster(Page.LoadApplication(LoginAndBearer));
        var member = await StartAsync(cluster);
        using var browser = OpenBrowser(member);
        using var client = OpenBrowser(member, bearer: OperatorToken);

        await AssertLoginAdmitsOnlyOperatorsAsync(browser);
        Assert.Equal("id-alice", (await PauseAsync(member, browser)).Actor);
        Assert.Equal("id-alice", (await PauseAsync(member, client)).Actor);

        // The operator's login does not replace the token of another user.
        browser.DefaultRequestHeaders.Authorization = new("Bearer", ExistingApplication.CreateToken("carol", "customers"));
        Assert.Equal(HttpStatusCode.Forbidden, await GetAsync(browser, Status));
    }

    [Fact]
    public async Task The_CLI_reaches_an_application_with_a_login()
    {
        await using var cluster = CreateCluster(
            Page.LoadApplication(LoginAndBearer), builder => builder.WebHost.UseKestrel().UseUrls("http://127.0.0.1:0"));
        var member = await StartAsync(cluster);

        await DotNet.RunAsync(
            AppContext.BaseDirectory, RunningSample.PathOf("Failover.Cli"), "pause", "orders", "--reason", "from the CLI",
            "--server", member.Application.Urls.Single(), "--token", OperatorToken);

        Assert.Equal("id-alice", (await FindRecordAsync(member, "from the CLI")).Actor);
    }

    [Fact]
    public async Task With_OpenID_Connect_people_and_the_CLI_can_send_commands()
    {
        var page = new DocsPage(PagePath, edit: example => example.Replace(
            "CookieAuthenticationDefaults.",
            "Microsoft.AspNetCore.Authentication.OpenIdConnect.OpenIdConnectDefaults.",
            StringComparison.Ordinal));
        await using var cluster = CreateCluster(page.LoadApplication(LoginAndBearer), FakeIdentityProvider.AddOpenIdConnect);
        var member = await StartAsync(cluster);
        using var browser = OpenBrowser(member);
        using var client = OpenBrowser(member, bearer: OperatorToken);
        using var expired = OpenBrowser(member, bearer: ExistingApplication.CreateToken("alice", "operators", isExpired: true));

        await FakeIdentityProvider.SignInAsync(browser);

        Assert.Equal("id-alice", (await PauseAsync(member, browser)).Actor);
        Assert.Equal("id-alice", (await PauseAsync(member, client)).Actor);
        Assert.Equal(HttpStatusCode.Unauthorized, await GetAsync(expired, Status));
    }

    [Fact]
    public async Task The_actor_claim_survives_the_default_mapping_of_OpenID_Connect()
    {
        await using var cluster = CreateCluster(Page.LoadApplication(Actor), builder =>
        {
            FakeIdentityProvider.AddOpenIdConnect(builder);
            AddOperatorPolicy(builder, "OpenIdConnect");
        });
        var member = await StartAsync(cluster);
        using var browser = OpenBrowser(member);

        await FakeIdentityProvider.SignInAsync(browser);

        Assert.Equal("id-alice", (await PauseAsync(member, browser)).Actor);
    }

    /// <summary>This application has only a login, because the recipe is for one that has no bearer scheme yet.</summary>
    [Fact]
    public async Task The_bearer_scheme_leaves_the_login_as_the_default()
    {
        await using var cluster = CreateCluster(Page.LoadApplication(Bearer), hasBearerScheme: false, prepare: builder =>
        {
            AddOperatorPolicy(builder, JwtBearerDefaults.AuthenticationScheme);
            FakeIdentityProvider.ReplaceBearerMetadata(builder);
        });
        var member = await StartAsync(cluster);
        using var browser = OpenBrowser(member);
        using var client = OpenBrowser(member, bearer: FakeIdentityProvider.IssueToken("preferred_username", "alice@example.org"));

        await PostAsync(browser, "/login?name=carol&role=customers");

        Assert.StartsWith("name=carol", await browser.GetStringAsync("/account", Token), StringComparison.Ordinal);
        Assert.Equal("alice@example.org", (await PauseAsync(member, client)).Actor);
    }

    /// <summary><c>dotnet user-jwts create</c> writes these settings, and issues a token with these claims.</summary>
    [Fact]
    public async Task The_bearer_scheme_accepts_a_token_of_user_jwts()
    {
        const string Scheme = "Authentication:Schemes:Bearer", Issuer = "dotnet-user-jwts", Audience = "http://localhost:5000";
        var secret = RandomNumberGenerator.GetBytes(32);
        await using var cluster = CreateCluster(Page.LoadApplication(Bearer), hasBearerScheme: false, prepare: builder =>
        {
            AddOperatorPolicy(builder, JwtBearerDefaults.AuthenticationScheme);
            FakeIdentityProvider.ReplaceBearerMetadata(builder);
            builder.Configuration[$"{Scheme}:ValidAudiences:0"] = Audience;
            builder.Configuration[$"{Scheme}:ValidIssuer"] = builder.Configuration[$"{Scheme}:SigningKeys:0:Issuer"] = Issuer;
            builder.Configuration[$"{Scheme}:SigningKeys:0:Value"] = Convert.ToBase64String(secret);
        });
        var member = await StartAsync(cluster);
        var token = new JsonWebTokenHandler().CreateToken(new SecurityTokenDescriptor
        {
            Issuer = Issuer,
            Audience = Audience,
            Subject = new ClaimsIdentity([new("unique_name", "alice"), new("sub", "alice"), new("role", "operators")]),
            SigningCredentials = new(new SymmetricSecurityKey(secret), SecurityAlgorithms.HmacSha256),
        });
        using var client = OpenBrowser(member, bearer: token);

        Assert.Equal("alice", (await PauseAsync(member, client)).Actor);
    }

    [Theory]
    [InlineData(false, HttpStatusCode.OK)]
    [InlineData(true, HttpStatusCode.Unauthorized)]
    public async Task A_token_in_a_cookie_applies_only_to_Failover_and_never_replaces_a_header(bool isExpired, HttpStatusCode dashboard)
    {
        await using var cluster = CreateCluster(
            Page.LoadApplication(TokenInCookie), builder => AddOperatorPolicy(builder, JwtBearerDefaults.AuthenticationScheme));
        var member = await StartAsync(cluster);
        var cookies = new CookieContainer();
        using var browser = OpenBrowser(member, cookies);
        var token = ExistingApplication.CreateToken("alice", "operators", isExpired);
        Assert.Equal(HttpStatusCode.Unauthorized, await GetAsync(browser, Status));
        Assert.Equal(HttpStatusCode.OK, await GetAsync(browser, SignIn));

        Assert.Equal(HttpStatusCode.Redirect, await PostAsync(browser, SignIn, new() { ["token"] = $" {token}\n" }));

        Assert.Equal(dashboard, await GetAsync(browser, "/failover/"));
        var cookie = Assert.Single(cookies.GetAllCookies());
        Assert.Equal("/failover", cookie.Path);

        // The server must not rely on the browser to keep the cookie from the application's own API.
        cookies.Add(browser.BaseAddress!, new Cookie(cookie.Name, cookie.Value, "/"));
        await AssertUnchangedAsync(member, cookies);

        using var client = OpenBrowser(member, cookies, ExistingApplication.CreateToken("bob", "operators"));
        Assert.Equal("bob", (await PauseAsync(member, client)).Actor);
    }

    [Fact]
    public async Task A_token_in_a_cookie_follows_a_link_from_another_site_but_authorizes_no_command_from_there()
    {
        await using var cluster = CreateCluster(
            Page.LoadApplication(TokenInCookie), builder => AddOperatorPolicy(builder, JwtBearerDefaults.AuthenticationScheme));
        var member = await StartAsync(cluster);
        using var browser = OpenBrowser(member);
        using var form = new FormUrlEncodedContent([new("token", ExistingApplication.CreateToken("alice", "operators"))]);

        using var signedIn = await browser.PostAsync(SignIn, form, TestContext.Current.CancellationToken);

        Assert.Contains("samesite=lax", signedIn.Headers.GetValues("Set-Cookie").Single(), StringComparison.Ordinal);
        Assert.Equal("alice", (await PauseAsync(member, browser)).Actor);
        browser.DefaultRequestHeaders.Add("Sec-Fetch-Site", "cross-site");
        Assert.Equal(HttpStatusCode.OK, await GetAsync(browser, "/failover/"));
        Assert.Equal(HttpStatusCode.Forbidden, await PostAsync(browser, "/failover/elections/orders/pause"));
    }

    [Fact]
    public async Task A_shared_key_opens_the_dashboard_and_nothing_else()
    {
        await using var cluster = CreateCluster(Page.LoadApplication(SharedKey), builder => builder.Configuration[SharedKey] = "s3cret");
        var member = await StartAsync(cluster);
        var cookies = new CookieContainer();
        using var browser = OpenBrowser(member, cookies);
        using var customer = OpenBrowser(member);
        await PostAsync(customer, "/login?name=carol&role=customers");

        Assert.Equal(HttpStatusCode.Unauthorized, await GetAsync(customer, Status));
        Assert.Equal(HttpStatusCode.Unauthorized, await PostAsync(browser, SignIn, new() { ["name"] = "alice", ["key"] = "wrong" }));
        Assert.Equal(HttpStatusCode.Unauthorized, await GetAsync(browser, Status));
        Assert.Equal(HttpStatusCode.Redirect, await PostAsync(browser, SignIn, new() { ["name"] = "alice", ["key"] = "s3cret" }));

        Assert.Equal("alice", (await PauseAsync(member, browser)).Actor);
        await AssertUnchangedAsync(member, cookies);
    }

    [Fact]
    public async Task An_empty_shared_key_admits_nobody()
    {
        await using var cluster = CreateCluster(Page.LoadApplication(SharedKey), builder => builder.Configuration[SharedKey] = "");
        using var browser = OpenBrowser(await StartAsync(cluster));

        await PostAsync(browser, SignIn, new() { ["name"] = "alice", ["key"] = "" });

        Assert.Equal(HttpStatusCode.Unauthorized, await GetAsync(browser, Status));
    }

    [Fact]
    public async Task Behind_a_proxy_the_application_and_the_audit_trail_see_the_client()
    {
        await using var cluster = CreateCluster(Page.LoadApplication(Proxy), builder =>
        {
            AddOperatorPolicy(builder, JwtBearerDefaults.AuthenticationScheme);
            builder.Services.Configure<ForwardedHeadersOptions>(own => own.ForwardedHeaders = ForwardedHeaders.XForwardedHost);
        });
        var member = await StartAsync(cluster);
        var proxy = member.Application.GetTestServer().CreateHandler(context =>
        {
            context.Connection.RemoteIpAddress = IPAddress.Parse("10.0.0.7");
            context.Request.Headers["X-Forwarded-For"] = "203.0.113.5";
            context.Request.Headers["X-Forwarded-Host"] = "shop.example";
            context.Request.Headers["X-Forwarded-Proto"] = "https";
        });
        using var client = new HttpClient(proxy) { BaseAddress = new("http://replica-1:8080") };
        client.DefaultRequestHeaders.Authorization = new("Bearer", OperatorToken);

        Assert.Equal("https://shop.example", await client.GetStringAsync("/origin", Token));
        Assert.Equal("203.0.113.5", (await PauseAsync(member, client)).Address);
    }

    [Fact]
    public async Task The_tokens_of_the_web_sample_do_not_make_customers_operators()
    {
        var addTokens = Assembly.Load("Web").GetType("Web.OperatorTokens")!.GetMethod("AddTo")!
            .CreateDelegate<Action<WebApplicationBuilder>>();
        await using var cluster = CreateCluster(builder => builder.Build(), builder =>
        {
            builder.Configuration["Operators:admin"] = "the-token-of-admin";
            addTokens(builder);
        });
        var member = await StartAsync(cluster);
        using var customer = OpenBrowser(member);
        using var client = OpenBrowser(member, bearer: "the-token-of-admin");
        await PostAsync(customer, "/login?name=carol&role=customers");

        Assert.Equal(HttpStatusCode.Unauthorized, await GetAsync(customer, Status));
        Assert.Equal("admin", (await PauseAsync(member, client)).Actor);
        await ExistingApplication.AssertUnchangedAsync(member);
    }

    private static void AddOperatorPolicy(WebApplicationBuilder builder, string scheme) => builder.Services.AddAuthorizationBuilder()
        .AddPolicy(FailoverPolicies.Operate, policy => policy.AddAuthenticationSchemes(scheme).RequireRole("operators"));

    private static async Task AssertLoginAdmitsOnlyOperatorsAsync(HttpClient browser)
    {
        using var signedOut = await browser.GetAsync("/failover/", Token);
        Assert.Equal("/login", signedOut.Headers.Location?.AbsolutePath);
        Assert.Equal(HttpStatusCode.Unauthorized, await GetAsync(browser, Status));
        await PostAsync(browser, "/login?name=carol&role=customers");
        Assert.Equal(HttpStatusCode.Forbidden, await GetAsync(browser, Status));
        await PostAsync(browser, "/login?name=alice&role=operators");
        Assert.Equal(HttpStatusCode.OK, await GetAsync(browser, "/failover/"));
    }

    private static async Task AssertUnchangedAsync(RecipeMember member, CookieContainer cookies) => Assert.Equivalent(
        await ExistingApplication.ObserveWithoutRecipeAsync(),
        await ApplicationBehavior.ObserveAsync(member.Application, cookies),
        strict: true);
}
