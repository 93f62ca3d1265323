using System.Reflection;
using System.Reflection.Emit;

namespace Failover.Tests.Architecture;

/// <summary>Finds the types that a compiled type refers to, in its signatures and in its method bodies.</summary>
internal static class CompiledReferences
{
    private const byte TwoBytePrefix = 0xFE;

    private const BindingFlags Declared =
        BindingFlags.DeclaredOnly | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance | BindingFlags.Static;

    private static readonly Dictionary<short, OpCode> Instructions =
        typeof(OpCodes).GetFields().Select(field => (OpCode)field.GetValue(null)!).ToDictionary(code => code.Value);

    public static IEnumerable<Type> Of(Type type) =>
        type.GetInterfaces()
            .Append(type.BaseType)
            .Concat(type.GetFields(Declared).Select(field => field.FieldType))
            .Concat(type.GetMembers(Declared).OfType<MethodBase>().SelectMany(method => InSignature(method).Concat(InBody(method))))
            .SelectMany(Expand)
            .Distinct();

    private static IEnumerable<Type?> InSignature(MethodBase method) =>
        method.GetParameters().Select(parameter => parameter.ParameterType).Append((method as MethodInfo)?.ReturnType);

    private static IEnumerable<Type?> InBody(MethodBase method)
    {
        if (method.GetMethodBody() is not { } body)
        {
            return [];
        }

        var typeArguments = method.DeclaringType!.GetGenericArguments();
        var methodArguments = method.IsGenericMethod ? method.GetGenericArguments() : null;
        return ReadTokens(body.GetILAsByteArray()!)
            .Select(token => method.Module.ResolveMember(token, typeArguments, methodArguments)!)
            .SelectMany(InMember)
            .Concat(body.LocalVariables.Select(local => local.LocalType))
            .Concat(body.ExceptionHandlingClauses
                .Where(clause => clause.Flags == ExceptionHandlingClauseOptions.Clause)
                .Select(clause => clause.CatchType));
    }

    private static Type?[] InMember(MemberInfo member) => member switch
    {
        Type type => [type],
        MethodInfo method => [method.DeclaringType, .. method.GetGenericArguments()],
        _ => [member.DeclaringType],
    };

    private static IEnumerable<int> ReadTokens(byte[] il)
    {
        var offset = 0;
        while (offset < il.Length)
        {
            var code = Instructions[il[offset] == TwoBytePrefix ? (short)((il[offset] << 8) | il[offset + 1]) : il[offset]];
            offset += code.Size;
            if (code.OperandType is OperandType.InlineField or OperandType.InlineMethod or OperandType.InlineType or OperandType.InlineTok)
            {
                yield return BitConverter.ToInt32(il, offset);
            }

            offset += code.OperandType switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + (4 * BitConverter.ToInt32(il, offset)),
                _ => 4,
            };
        }
    }

    /// <summary>Splits arrays, references and generic types into the types that they are built from.</summary>
    private static IEnumerable<Type> Expand(Type? type) => type switch
    {
        null or { IsGenericParameter: true } => [],
        { HasElementType: true } => Expand(type.GetElementType()),
        { IsConstructedGenericType: true } => type.GenericTypeArguments.SelectMany(Expand).Append(type.GetGenericTypeDefinition()),
        _ => [type],
    };
}
