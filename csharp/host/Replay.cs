using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;

namespace Lockstep.Hosting;

/// <summary>Feeds a saved run's inputs to the program, for as long as the program makes the saved calls.</summary>
internal sealed class Replay(SavedRun run)
{
    private const int StoppedStatus = 1;

    /// <summary>The real console, which the event loop replaces later.</summary>
    private readonly TextWriter _terminal = Console.Out;
    private readonly Dictionary<string, CallMatcher> _matchers = [];
    private readonly ILookup<int, SavedFault> _faultsByStep = (run.Faults ?? []).ToLookup(fault => fault.BeforeStep);
    private int _index = -1;

    /// <summary>Null during grading.</summary>
    public static Replay? Current { get; set; }

    /// <summary>The running process, such as "worker-1". The manual offers it for a breakpoint's condition.</summary>
    public static string Process { get; private set; } = "";

    /// <summary>The simulated time, on that process's monotonic clock.</summary>
    public static double Seconds { get; private set; }

    /// <summary>Exits after the last step.</summary>
    public Input Read()
    {
        _index++;
        foreach (var fault in _faultsByStep[_index])
        {
            _terminal.WriteLine($"{fault.Seconds,8:F3} s  *** {fault.Text}");
        }

        if (_index == run.Steps.Length)
        {
            _terminal.WriteLine(run.Steps[^1].Output is null
                ? "The saved run ends here, and this time its last step went through. Grade your program again to check it."
                : $"The saved run ends here. When it was graded, the result was:\n{run.Summary}");
            Environment.Exit(0);
        }

        var input = run.Steps[_index].Input;
        Process = input.Process;
        Seconds = TimeSpan.FromMilliseconds(input.ElapsedMs).TotalSeconds;
        if (input.Kind == "start")
        {
            Print(_matchers.ContainsKey(Process) ? "restarts" : "starts");
            _matchers[Process] = new CallMatcher();
        }
        else if (input.Kind == "resume")
        {
            var match = GetMatcher().Find(input.Id) ?? throw CreateDamageError();
            Print(CallSpelling.DescribeOutcome(match.Name, input));
            input.Id = match.Id;
        }
        else
        {
            Print(CallSpelling.DescribeHandler(input));
        }

        return input;
    }

    /// <summary>Stops if the output differs from the saved one, because the later inputs would answer other calls.</summary>
    public void Check(Output output)
    {
        if (output.Exit is { } exit)
        {
            Print(Describe(exit));
        }

        if (run.Steps[_index].Output is not { } saved)
        {
            return;
        }

        if (GetMatcher().Match(saved.Calls, output.Calls) is var (savedCall, call))
        {
            StopAsChanged(Describe(savedCall), Describe(call));
        }

        if (Describe(saved.Exit) != Describe(output.Exit))
        {
            StopAsChanged(Describe(saved.Exit), Describe(output.Exit));
        }
    }

    public void PrintCall(Call call) => Print(call.Name == "log" ? $"logs: {call.Args[0]}" : Describe(call));

    /// <summary>A debugger breaks here first. After an exception, the call stack still leads to the line that threw it.</summary>
    [DoesNotReturn]
    public void Stop(string sentence, int line)
    {
        var file = new StackTrace(fNeedFileInfo: true).GetFrames()
            .Where(frame => frame.GetMethod()?.DeclaringType?.Namespace != typeof(Replay).Namespace)
            .FirstOrDefault(frame => frame.GetFileLineNumber() == line)?.GetFileName();
        _terminal.WriteLine(file is null ? sentence : $"{Path.GetFileName(file)}, line {line}: {sentence}");
        if (Debugger.IsAttached)
        {
            Debugger.Break();
        }

        Environment.Exit(StoppedStatus);
    }

    private void StopAsChanged(string before, string now) => Stop(
        $"""
        Your code has changed, so the saved run no longer fits.
          In the saved run, {Process} {before}
          With this code, {Process} {now}
        Grade your program with `lockstep build` again to see whether it still fails.
        """,
        line: 0);

    private static InvalidDataException CreateDamageError() =>
        new("The saved run is damaged. Grade your program with `lockstep build` to save a new run.");

    private CallMatcher GetMatcher() => _matchers.GetValueOrDefault(Process) ?? throw CreateDamageError();

    private void Print(string text) => _terminal.WriteLine($"{Seconds,8:F3} s  {Process}  {text}".TrimEnd());

    private static string Describe(Call? call) => call is null ? "doesn't make another call" : CallSpelling.Describe(call);

    private static string Describe(Exit? exit) => exit switch
    {
        null => "keeps running",
        { Error: null } => "exits",
        _ => $"crashes with {exit.Error}",
    };
}
