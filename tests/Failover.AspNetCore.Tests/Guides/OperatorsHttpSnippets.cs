using System.Security.Claims;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Microsoft.AspNetCore.Authentication.Certificate;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Authentication.JwtBearer;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.HttpOverrides;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Failover.AspNetCore.Tests.Guides;

/// <summary>The examples of <c>docs/operations/authentication.md</c>, between the marks. A test compares them with the page.</summary>
internal static class OperatorsHttpSnippets
{
    public static void Begin(WebApplicationBuilder builder)
    {
        // begin-snippet: begin
        builder.Services.AddFailover(builder.Configuration.GetSection("Failover")).AddElection("orders");
        builder.Services.AddAuthorizationBuilder()
            .AddPolicy(FailoverPolicies.View, policy => policy.RequireRole("operators", "support"))
            .AddPolicy(FailoverPolicies.Operate, policy => policy.RequireRole("operators"));

        var app = builder.Build();
        app.MapFailover("/failover");
        // end-snippet
    }

    public static void Teams(WebApplicationBuilder builder)
    {
        // begin-snippet: teams
        builder.Services.AddAuthorizationBuilder()
            .AddPolicy(FailoverPolicies.View, policy => policy.RequireRole("operators", "support").AddRequirements(new OwnTeam()))
            .AddPolicy(FailoverPolicies.Operate, policy => policy.RequireRole("operators").AddRequirements(new OwnTeam()));
        // end-snippet
    }

    public static void Development(WebApplicationBuilder builder)
    {
        // begin-snippet: development
        builder.Services.AddFailover(builder.Configuration.GetSection("Failover"))
            .AddElection("orders")
            .ConfigureHttp(http => http.AllowAnonymousOnLoopback = builder.Environment.IsDevelopment());
        // end-snippet
    }

    public static void Cookies(WebApplicationBuilder builder)
    {
        // begin-snippet: cookies
        builder.Services.AddAuthentication(CookieAuthenticationDefaults.AuthenticationScheme).AddCookie(cookie =>
        {
            cookie.LoginPath = "/sign-in";
            cookie.Cookie.SameSite = SameSiteMode.Strict;
            cookie.Cookie.SecurePolicy = CookieSecurePolicy.Always;
            cookie.ExpireTimeSpan = TimeSpan.FromHours(1);
        });
        // end-snippet
    }

    public static void Bearer(WebApplicationBuilder builder)
    {
        // begin-snippet: bearer
        builder.Services.AddAuthentication(JwtBearerDefaults.AuthenticationScheme).AddJwtBearer(bearer =>
        {
            bearer.Authority = "https://identity.example";
            bearer.Audience = "orders";
            bearer.MapInboundClaims = false;
            bearer.TokenValidationParameters.NameClaimType = "preferred_username";
            bearer.TokenValidationParameters.RoleClaimType = "roles";
        });
        // end-snippet
    }

    public static WebApplication Key(WebApplicationBuilder builder)
    {
        // begin-snippet: key
        builder.Services.AddAuthentication("key").AddCookie("key", cookie => cookie.LoginPath = "/sign-in");
        var app = builder.Build();
        app.MapGet("/sign-in", () => Results.Content(
            "<form method=post>Name <input name=name> Key <input name=key type=password> <button>Sign in</button></form>", "text/html"));
        app.MapPost("/sign-in", ([FromForm] string name, [FromForm] string key) =>
            CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(key), Encoding.UTF8.GetBytes(app.Configuration["OperatorKey"]!))
                ? Results.SignIn(new(new ClaimsIdentity([new(ClaimTypes.Name, name)], "key")), new() { RedirectUri = "/failover/" })
                : Results.Unauthorized()).DisableAntiforgery();
        // end-snippet
        return app;
    }

    public static WebApplication UserJwts(WebApplicationBuilder builder)
    {
        // begin-snippet: userjwts
        builder.Services.AddAuthentication().AddJwtBearer(bearer => bearer.Events = new()
        {
            OnMessageReceived = context => Task.FromResult(context.Token = context.Request.Cookies["jwt"]),
        });
        var app = builder.Build();
        app.MapGet("/sign-in", (string jwt, HttpResponse response) =>
        {
            response.Cookies.Append("jwt", jwt, new() { HttpOnly = true, SameSite = SameSiteMode.Strict });
            response.Redirect("/failover/");
        });
        // end-snippet
        return app;
    }

    public static void Certificates(WebApplicationBuilder builder)
    {
        // begin-snippet: certificates
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.ConfigureHttpsDefaults(https =>
        {
            https.ClientCertificateMode = ClientCertificateMode.RequireCertificate;
            https.OnAuthenticate = (_, tls) => tls.CertificateChainPolicy = new()
            {
                DisableCertificateDownloads = true,
                RevocationMode = X509RevocationMode.NoCheck,
            };
        }));
        builder.Services.AddAuthentication(CertificateAuthenticationDefaults.AuthenticationScheme)
            .AddCertificate(certificate => certificate.RevocationMode = X509RevocationMode.NoCheck);
        builder.Services.AddAuthorizationBuilder().AddPolicy(FailoverPolicies.Operate, policy => policy
            .RequireAuthenticatedUser()
            .RequireAssertion(context => context.User.HasClaim(ClaimTypes.X500DistinguishedName, "CN=ops-desk, O=Example")));
        // end-snippet
    }

    public static void Actor(WebApplicationBuilder builder)
    {
        // begin-snippet: actor
        builder.Services.AddFailover(builder.Configuration.GetSection("Failover")).ConfigureHttp(http => http.ActorClaim = "sub");
        // end-snippet
    }

    public static void Port(WebApplication app)
    {
        // begin-snippet: port
        app.MapFailover("/failover").RequireHost("*:9443");
        // end-snippet
    }

    public static void Proxy(WebApplicationBuilder builder, WebApplication app)
    {
        // begin-snippet: proxy
        builder.Services.Configure<ForwardedHeadersOptions>(forwarded =>
        {
            forwarded.ForwardedHeaders = ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedHost | ForwardedHeaders.XForwardedProto;
            forwarded.KnownProxies.Add(System.Net.IPAddress.Parse("10.0.0.7"));
            forwarded.AllowedHosts.Add("ops.example");
        });
        app.UseForwardedHeaders();
        // end-snippet
    }

    // begin-snippet: owntenant
    internal sealed class OwnTenant : AuthorizationHandler<OwnTenant, ElectionResource>, IAuthorizationRequirement
    {
        protected override Task HandleRequirementAsync(
            AuthorizationHandlerContext context, OwnTenant requirement, ElectionResource resource)
        {
            // The claim tenant=Acme grants only the key "Acme" of the group "tenant".
            if (resource is { Group: "tenant", Key: { } key } && context.User.HasClaim("tenant", key))
            {
                context.Succeed(requirement);
            }

            return Task.CompletedTask;
        }
    }
    // end-snippet

    // begin-snippet: ownteam
    internal sealed class OwnTeam : AuthorizationHandler<OwnTeam, ElectionResource>, IAuthorizationRequirement
    {
        protected override Task HandleRequirementAsync(
            AuthorizationHandlerContext context, OwnTeam requirement, ElectionResource resource)
        {
            // The claim team=orders grants "orders", "orders-mail" and every key of a group with such a name.
            if (context.User.HasClaim("team", (resource.Group ?? resource.Name).Split('-')[0]))
            {
                context.Succeed(requirement);
            }

            return Task.CompletedTask;
        }
    }
    // end-snippet
}
