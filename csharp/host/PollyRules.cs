namespace Lockstep.Hosting;

/// <summary>
/// Refuses Polly's default clock and random numbers. Neither can be noticed during a run: a circuit breaker reads the
/// clock without a timer, and jitter only changes a delay.
/// </summary>
internal static class PollyRules
{
    private static readonly string[] TimedPolicies = ["WaitAndRetry", "CircuitBreaker", "Timeout", "RateLimit", "Cache"];

    public static void Check(LearnerCode code)
    {
        var uses = code.Uses.Where(use => use.Member!.DeclaringType?.Namespace?.Split('.') is ["Polly", ..]).ToList();
        if (uses.Find(IsTimedPolicy) is { } policy)
        {
            Protocol.Refuse(
                "Polly’s older policies run on the real clock. Write `new ResiliencePipelineBuilder { TimeProvider = time }`.",
                policy.Line);
        }

        RequireSetter(
            uses,
            CreatesBuilder,
            "set_TimeProvider",
            "This pipeline runs on the real clock. Write `new ResiliencePipelineBuilder { TimeProvider = time }`.");
        RequireSetter(
            uses,
            NeedsRandomNumbers,
            "set_Randomizer",
            "Polly’s own random numbers ignore the seed. Add `Randomizer = Random.Shared.NextDouble` to these options.");
    }

    /// <summary>Requires one assignment for each use that needs it. An assignment belongs to the nearest use above it.</summary>
    private static void RequireSetter(List<Instruction> uses, Predicate<Instruction> needsIt, string setter, string sentence)
    {
        var unmatched = uses.FindAll(needsIt);
        foreach (var assignment in uses.Where(use => use.Member!.Name == setter).Take(unmatched.Count))
        {
            unmatched.RemoveAt(Math.Max(0, unmatched.FindLastIndex(use => use.Line <= assignment.Line)));
        }

        if (unmatched is [var first, ..])
        {
            Protocol.Refuse(sentence, first.Line);
        }
    }

    /// <summary>The API of version 7 is in Polly.dll, and that of version 8 in Polly.Core.dll.</summary>
    private static bool IsTimedPolicy(Instruction use) =>
        use.Member!.Module.Name == "Polly.dll" && TimedPolicies.Any(use.Member.Name.Contains);

    private static bool CreatesBuilder(Instruction use) => use.Member
        is { Name: ".ctor", DeclaringType.Name: "ResiliencePipelineBuilder" or "ResiliencePipelineBuilder`1" }
        or { Name: "TryAddBuilder" or "GetOrAddPipeline" or "AddResiliencePipeline" };

    private static bool NeedsRandomNumbers(Instruction use) =>
        (use.Member!.Name == "set_UseJitter" && !use.FollowsZero)
        || use.Member.Name.StartsWith("AddChaos", StringComparison.Ordinal);
}
