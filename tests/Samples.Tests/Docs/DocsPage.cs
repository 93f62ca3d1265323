using System.Reflection;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Builder;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace Samples.Tests.Docs;

/// <summary>
/// The C# of a page, compiled as a reader would: into a web project, one example after the other. Types of earlier examples are there, and where an
/// example says nothing of them, <c>builder</c> and <c>app</c> are those of the application.
/// </summary>
internal sealed partial class DocsPage
{
    private const string ConsoleUsings =
        """
        global using System; global using System.Collections.Generic; global using System.IO; global using System.Linq; global using System.Net.Http;
        global using System.Threading; global using System.Threading.Tasks;
        """;

    private const string WebUsings = ConsoleUsings +
        """
        global using System.Net.Http.Json; global using Microsoft.AspNetCore.Builder;
        global using Microsoft.AspNetCore.Hosting; global using Microsoft.AspNetCore.Http; global using Microsoft.AspNetCore.Routing;
        global using Microsoft.Extensions.Configuration; global using Microsoft.Extensions.DependencyInjection; global using Microsoft.Extensions.Hosting;
        global using Microsoft.Extensions.Logging; global using Xunit;
        """;

    private static readonly CSharpParseOptions Language = new(LanguageVersion.Latest);
    private static readonly MetadataReference[] References = [.. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!)
        .Split(Path.PathSeparator)
        // Of the samples, Web stands in for the application of the examples, and Outbox has the types that its loop uses.
        .Where(file => Path.GetFileName(file).Split('.')[0] is not ("Comparison" or "Demo" or "TaskDispatch"))
        .Select(file => MetadataReference.CreateFromFile(file))];

    private readonly List<CSharpCompilation> _examples = [];

    /// <summary>Compiles a page. <paramref name="edit"/> changes each example first, as a reader might.</summary>
    public DocsPage(string path, bool isWebProject = true, Func<string, string>? edit = null)
    {
        List<MemberDeclarationSyntax> types = [];
        List<UsingDirectiveSyntax> usings = [];
        foreach (Match block in Block().Matches(File.ReadAllText(Path.Combine(Repository.Root, path))))
        {
            var line = File.ReadAllText(Path.Combine(Repository.Root, path))[..block.Groups[1].Index].Count(letter => letter == '\n');
            var example = Parse(edit?.Invoke(block.Groups[1].Value) ?? block.Groups[1].Value);
            var own = example.Members.Where(member => member is not GlobalStatementSyntax).ToList();
            types.RemoveAll(type => own.Any(other => NameOf(other) == NameOf(type)));
            var earlier = SyntaxFactory.CompilationUnit().WithMembers(SyntaxFactory.List(types)).WithUsings(SyntaxFactory.List(usings));
            _examples.Add(CSharpCompilation.Create(
                $"{Path.GetFileNameWithoutExtension(path)}-{line}",
                [
                    CSharpSyntaxTree.ParseText(isWebProject ? WebUsings : ConsoleUsings, Language),
                    CSharpSyntaxTree.ParseText(earlier.NormalizeWhitespace().ToFullString(), Language),
                    CSharpSyntaxTree.ParseText(WithContext(example, usings, isWebProject).ToFullString(), Language, $"{path}:{line}"),
                ],
                References,
                new CSharpCompilationOptions(
                    example.Members.Any(member => member is GlobalStatementSyntax) ? OutputKind.ConsoleApplication : OutputKind.DynamicallyLinkedLibrary,
                    nullableContextOptions: NullableContextOptions.Enable)));
            types.AddRange(own);
            usings.AddRange(example.Usings.Where(directive => usings.All(known => known.ToString() != directive.ToString())));
        }
    }

    /// <summary>What a compiler has against the examples.</summary>
    public IEnumerable<string> Errors => _examples
        .SelectMany(example => example.GetDiagnostics())
        .Where(remark => remark.Severity == DiagnosticSeverity.Error)
        .Select(remark => remark.ToString());

    /// <summary>Dates and fractions in texts that another language or calendar would write in another way.</summary>
    public IEnumerable<string> TextOfOneLanguage => _examples.SelectMany(example => example.SyntaxTrees.SelectMany(tree => tree.GetRoot()
        .DescendantNodes().OfType<InterpolationSyntax>()
        .Where(hole => hole.FormatClause?.FormatStringToken.Text is not ("O" or "R" or "s" or "u"))
        .Where(hole => example.GetSemanticModel(tree).GetTypeInfo(hole.Expression).Type?.Name is nameof(DateOnly) or nameof(TimeOnly)
            or nameof(DateTime) or nameof(DateTimeOffset) or nameof(Double) or nameof(Single) or nameof(Decimal))
        .Select(hole => $"{tree.FilePath}: {hole}")));

    /// <summary>A type of the page, ready to be used: as the last example has it.</summary>
    public Type Load(string type) => Load(Emit(_examples.Last(example => example.GetTypeByMetadataName(type) is not null)), type);

    /// <summary>
    /// Returns the statements of the only example that contains the text, as a function that runs them on the caller's <c>builder</c> and
    /// returns the application.
    /// </summary>
    public Func<WebApplicationBuilder, WebApplication> LoadApplication(string text) =>
        Load(CompileApplication(text), "Example").GetMethod("Build")!.CreateDelegate<Func<WebApplicationBuilder, WebApplication>>();

    /// <summary>Returns an assembly that has the function of <see cref="LoadApplication"/> as <c>Example.Build</c>.</summary>
    public byte[] CompileApplication(string text)
    {
        var example = _examples.Single(example => example.SyntaxTrees[^1].ToString().Contains(text, StringComparison.Ordinal));
        var root = example.SyntaxTrees[^1].GetCompilationUnitRoot();

        // The first statement declares the builder, which becomes the parameter.
        var statements = string.Concat(root.Members.OfType<GlobalStatementSyntax>().Skip(1).Select(statement => statement.ToFullString()));
        var code =
            $$"""
            {{root.Usings}}
            {{string.Concat(root.Members.Where(member => member is not GlobalStatementSyntax).Select(type => type.ToFullString()))}}
            public static class Example
            {
                public static WebApplication Build(WebApplicationBuilder builder)
                {
                    {{statements}}
                    return {{(statements.Contains("var app", StringComparison.Ordinal) ? "app" : "builder.Build()")}};
                }
            }
            """;
        var library = example.ReplaceSyntaxTree(example.SyntaxTrees[^1], CSharpSyntaxTree.ParseText(code, Language))
            .WithOptions(example.Options.WithOutputKind(OutputKind.DynamicallyLinkedLibrary));
        return Emit(library);
    }

    private static Type Load(byte[] assembly, string type) => Assembly.Load(assembly).GetType(type, throwOnError: true)!;

    private static byte[] Emit(CSharpCompilation example)
    {
        using var code = new MemoryStream();
        var result = example.Emit(code);
        Assert.True(result.Success, string.Join('\n', result.Diagnostics));
        return code.ToArray();
    }

    private static CompilationUnitSyntax Parse(string code) => (CompilationUnitSyntax)CSharpSyntaxTree.ParseText(code, Language).GetRoot();

    private static string NameOf(MemberDeclarationSyntax type) => ((BaseTypeDeclarationSyntax)type).Identifier.Text;

    private static CompilationUnitSyntax WithContext(CompilationUnitSyntax example, List<UsingDirectiveSyntax> earlier, bool isWebProject)
    {
        var code = example.ToString();
        var context = "";
        if (!code.Contains("var builder", StringComparison.Ordinal) && UsesBuilderOrApp().IsMatch(code))
        {
            context += isWebProject ? "var builder = WebApplication.CreateBuilder(args);\n" : "var builder = Host.CreateApplicationBuilder(args);\n";
            context += code.Contains("app.", StringComparison.Ordinal) && !code.Contains("var app", StringComparison.Ordinal) ? "var app = builder.Build();\n" : "";
        }

        var directives = earlier.Concat(example.Usings).DistinctBy(directive => directive.ToString().Trim());
        return Parse($"{string.Join('\n', directives.Select(directive => directive.ToString()))}\n{context}{example.WithUsings(default)}");
    }

    [GeneratedRegex(@"^```csharp\n(.*?)^```", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex Block();

    [GeneratedRegex(@"\b(builder|app)\.")]
    private static partial Regex UsesBuilderOrApp();
}
