using System.Text.Json;

namespace Lockstep.Hosting;

/// <summary>
/// Pairs one process's saved calls with those that it makes in a replay, ignoring lines and logging. A logged line takes
/// an id like any other call, so the ids of a pair can differ.
/// </summary>
internal sealed class CallMatcher
{
    private readonly Dictionary<int, (int Id, string Name)> _callsBySavedId = [];
    private int _savedCount;
    private int _count;

    public (int Id, string Name)? Find(int savedId) => _callsBySavedId.TryGetValue(savedId, out var call) ? call : null;

    /// <summary>Pairs the calls of one step. Returns the first pair that differs, if any.</summary>
    public (Call? Saved, Call? Actual)? Match(Call[] savedCalls, Call[] calls)
    {
        var expected = NumberWithoutLogs(savedCalls, _savedCount);
        var made = NumberWithoutLogs(calls, _count);
        _savedCount += savedCalls.Length;
        _count += calls.Length;
        for (var index = 0; index < Math.Max(expected.Count, made.Count); index++)
        {
            var saved = expected.ElementAtOrDefault(index);
            var actual = made.ElementAtOrDefault(index);
            if (saved is null || actual is null || !IsSameCall(saved.Call, actual.Call))
            {
                return (saved?.Call, actual?.Call);
            }

            _callsBySavedId[saved.Id] = (actual.Id, actual.Call.Name);
        }

        return null;
    }

    private static List<NumberedCall> NumberWithoutLogs(Call[] calls, int lastId) => calls
        .Select((call, index) => new NumberedCall(lastId + index + 1, call))
        .Where(numbered => numbered.Call.Name != "log")
        .ToList();

    private bool IsSameCall(Call saved, Call actual)
    {
        var savedArgs = saved is { Name: "cancel", Args: [JsonElement sleepId] } ? [Find(sleepId.GetInt32())?.Id] : saved.Args;
        return saved.Name == actual.Name && AreEqual(ToJson(savedArgs), ToJson(actual.Args));
    }

    private static JsonElement ToJson(object?[] args) => JsonSerializer.SerializeToElement(args, Protocol.Options);

    /// <summary>Node.js saved each number as a double, so <c>JsonElement.DeepEquals</c> would reject a large <c>long</c>.</summary>
    private static bool AreEqual(JsonElement left, JsonElement right) => left.ValueKind == right.ValueKind && left.ValueKind switch
    {
        JsonValueKind.Number => left.GetDouble() == right.GetDouble(),
        JsonValueKind.Array => left.GetArrayLength() == right.GetArrayLength()
            && left.EnumerateArray().Zip(right.EnumerateArray()).All(pair => AreEqual(pair.First, pair.Second)),
        JsonValueKind.Object => left.EnumerateObject().Count() == right.EnumerateObject().Count()
            && left.EnumerateObject().All(member => right.TryGetProperty(member.Name, out var other) && AreEqual(member.Value, other)),
        _ => left.ToString() == right.ToString(),
    };

    private sealed record NumberedCall(int Id, Call Call);
}
