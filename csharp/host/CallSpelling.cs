using System.Text.Json;

namespace Lockstep.Hosting;

/// <summary>The protocol names calls and fields as TypeScript does. A replay prints the names of the C# API.</summary>
internal static class CallSpelling
{
    /// <summary>In these calls, a number stands for a <see cref="TimeSpan"/>.</summary>
    private static readonly string[] CallsWithDuration =
    [
        "queue.release", "queue.extend", "lock.acquire", "http.send",
        "timer.reset", "rpc.requestVote", "rpc.preVote", "rpc.appendEntries",
    ];

    public static string Describe(Call call)
    {
        var args = Array.ConvertAll(call.Args, arg => JsonSerializer.SerializeToElement(arg, Protocol.Options));
        return (call.Name, args) switch
        {
            // Task.Delay, PeriodicTimer and CancellationTokenSource all reach the host as a timer.
            ("sleep", [var duration]) => $"starts a timer for {duration} ms",
            ("cancel", _) => "cancels a timer",
            ("set", [var name, var role]) when $"{name}" == "role" => $"sets state.Role = Role.{Capitalize($"{role}")}",
            ("set", [var name, var value]) => $"sets state.{Capitalize($"{name}")} = {Format(value)}",
            ("splice", [var index, var entries]) => $"sets state.Log[{index}..] = {Format(entries)}",
            ("reply", [_, var reply]) => $"replies {Format(reply)}",
            _ => $"calls {GetMethod(call.Name)}({string.Join(", ", args.Select(arg => FormatArgument(call, arg)))})",
        };
    }

    public static string DescribeOutcome(string name, Input outcome) => outcome switch
    {
        _ when name == "sleep" => "timer fires",
        { Error.Name: "Timeout" } => $"{GetMethod(name)} throws {nameof(TimeoutException)}",
        { Error: { } error } => $"{GetMethod(name)} throws {nameof(ServiceException)} ({error.Name})",
        { Value: { } value } => $"{GetMethod(name)} returns {Format(value)}",
        _ when name == "lock.acquire" || name.StartsWith("rpc.", StringComparison.Ordinal) => $"{GetMethod(name)} returns null",
        _ => $"{GetMethod(name)} returns",
    };

    public static string DescribeHandler(Input request) =>
        $"handles {GetMember(request.Name)}({string.Join(", ", request.Args.Select(Format))})";

    private static string GetMethod(string name) => name switch
    {
        "lock.acquire" => "locks.TryAcquireAsync",
        "timer.reset" or "timer.stop" or "disk.save" => GetMember(name),
        _ => $"{GetMember(name)}Async",
    };

    private static string GetMember(string name) => name.Split('.') switch
    {
        ["lock", var member] => $"locks.{Capitalize(member)}",
        [var client, var member] => $"{client}.{Capitalize(member)}",
        _ => name,
    };

    private static string FormatArgument(Call call, JsonElement arg) =>
        arg.ValueKind == JsonValueKind.Number && CallsWithDuration.Contains(call.Name) ? $"{arg} ms" : Format(arg);

    private static string Format(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => $"{{ {string.Join(", ", value.EnumerateObject().Select(FormatProperty))} }}",
        JsonValueKind.Array => $"[{string.Join(", ", value.EnumerateArray().Select(Format))}]",
        _ => value.GetRawText(),
    };

    private static string FormatProperty(JsonProperty property) => $"{Capitalize(property.Name)} = {Format(property.Value)}";

    private static string Capitalize(string name) => name.Length == 0 ? name : char.ToUpperInvariant(name[0]) + name[1..];
}
