using System.Reflection.Emit;
using System.Runtime.CompilerServices;

namespace Lockstep.Hosting;

/// <summary>Finds the <c>while</c> and <c>for</c> loops that neither await nor call a client.</summary>
internal static class BusyLoops
{
    public static List<int> ListLines(LearnerCode code) =>
        code.Instructions.Where(EndsBusyLoop).Select(branch => branch.Line).Where(line => line > 0).Distinct().ToList();

    /// <summary>A loop ends with a backward branch. That of a <c>foreach</c> compares an index, or follows MoveNext.</summary>
    private static bool EndsBusyLoop(Instruction branch)
    {
        if (branch.OpCode.Name is not ("br" or "br.s" or "brtrue" or "brtrue.s") || branch.Previous?.Member?.Name == "MoveNext")
        {
            return false;
        }

        var target = GetTarget(branch);
        for (var instruction = branch; instruction?.Offset >= target; instruction = instruction.Previous)
        {
            if (AwaitsOrCalls(instruction))
            {
                return false;
            }
        }

        return target <= branch.Offset;
    }

    private static bool AwaitsOrCalls(Instruction instruction) =>
        instruction.Member is { } member
        && (member.Name == nameof(AsyncTaskMethodBuilder.AwaitUnsafeOnCompleted)
            || (member.DeclaringType?.Namespace == nameof(Lockstep) && member.Name.EndsWith("Async", StringComparison.Ordinal)));

    private static int GetTarget(Instruction branch)
    {
        var il = branch.Owner.GetMethodBody()!.GetILAsByteArray()!;
        var operand = branch.Offset + branch.OpCode.Size;
        return branch.OpCode.OperandType == OperandType.ShortInlineBrTarget
            ? operand + sizeof(sbyte) + unchecked((sbyte)il[operand])
            : operand + sizeof(int) + BitConverter.ToInt32(il, operand);
    }
}
