namespace Lockstep.Hosting;

/// <summary>Unwinds the stack after <see cref="Environment.Exit"/>. Whatever catches it can make no more calls.</summary>
internal sealed class ProcessExitedException() : Exception("The process has exited.");

/// <summary>Code that needs a process has run outside one. <see cref="ExceptionMonitor"/> reports it.</summary>
internal sealed class NoProcessException(string message) : Exception(message);

/// <summary>
/// One instance of the learner's class, from its start to its crash. As a synchronization context, it gets the exceptions
/// of <c>async void</c> methods, which end only this process.
/// </summary>
internal sealed class SimulatedProcess(LearnerCode code, Input start) : SynchronizationContext
{
    private const int MaxCallsPerStep = 200;
    private const int MaxRaftCallsPerStep = 1_000;
    private const int EndlessCallsFactor = 3;
    private const int MaxPostsPerStep = 100_000;

    [ThreadStatic]
    private static SimulatedProcess? _running;

    private readonly Dictionary<int, Waiter> _waiters = [];
    private readonly List<Call> _calls = [];
    private Exit? _exit;
    private int _lastId;
    private int _posts;
    private int _resumedLine;

    /// <summary>Null in a static initializer, and on any thread but the event loop's.</summary>
    public static SimulatedProcess? Running => _running;

    public static new SimulatedProcess Current => _running ?? throw new NoProcessException(
        Thread.CurrentThread.IsThreadPoolThread
            ? "All processes would share this value, even after a crash. Remove its `static`."
            : "This runs on a thread outside simulated time. Write `Task.Run(…)`.");

    /// <summary>The latest input, which has the process's clocks.</summary>
    public Input Input { get; private set; } = start;

    public Random Random { get; } = new((int)(start.Seed >> 1));

    /// <summary>Null in every other program.</summary>
    public RaftServer? Raft { get; private set; }

    public bool HasExited => _exit is not null;

    private int MaxCalls => Raft is null ? MaxCallsPerStep : MaxRaftCallsPerStep;

    private string DescribeCallLimit()
    {
        var isMostlyLogs = _calls.Count(call => call.Name == "log") > 0.9 * _calls.Count;
        var advice = isMostlyLogs ? "Each logged line counts as a call, so log fewer." : "Is an `await` missing?";
        return $"This code makes more calls without waiting than the limit of {MaxCalls}. {advice}";
    }

    /// <summary>Inside a library, the stack may have no line of the learner's. Then it is that of the last call to end.</summary>
    public int GetCurrentLine() => code.Symbols.GetCurrentLine() is > 0 and var line ? line : _resumedLine;

    /// <summary>Runs the process until all its tasks wait.</summary>
    public async ValueTask<Output> StepAsync(Input input)
    {
        _running = this;
        _posts = 0;
        _calls.Clear();
        Input = input;
        Execute(input.Kind switch
        {
            "start" => Start,
            "request" => () => Raft!.Handle(input),
            _ => Resume,
        });
        while (ThreadPool.PendingWorkItemCount > 0)
        {
            await Task.Yield();
        }

        Raft?.EndStep();
        Console.Out.Flush();
        _running = null;
        if (_calls.Count > MaxCalls)
        {
            Protocol.RefuseAtLimit(DescribeCallLimit(), _calls[MaxCalls].Line);
        }

        return new Output([.. _calls], _exit);
    }

    /// <summary>Adds a call to this step's output, and returns its id.</summary>
    public int Send(Call call, Action<Input>? onResume = null)
    {
        if (HasExited)
        {
            return 0;
        }

        // A step may go on past its limit on calls, which tells a long loop from an endless one.
        if (_calls.Count >= MaxCalls * EndlessCallsFactor)
        {
            Protocol.Refuse(DescribeCallLimit(), call.Line);
        }

        _calls.Add(call);
        Replay.Current?.PrintCall(call);
        _lastId++;
        if (onResume is not null)
        {
            _waiters.Add(_lastId, new Waiter(call.Line, onResume));
        }

        return _lastId;
    }

    public void CancelSleep(int id)
    {
        if (_waiters.Remove(id, out var waiter))
        {
            Send(new Call("cancel", [id], waiter.Line));
        }
    }

    public void ExitNow(string? error)
    {
        End(new Exit(error, GetCurrentLine()));
        throw new ProcessExitedException();
    }

    public void End(Exit exit)
    {
        Console.Out.Flush();
        _exit ??= exit;
    }

    public override void Post(SendOrPostCallback callback, object? state)
    {
        if (_running != this || HasExited)
        {
            return;
        }

        if (++_posts > MaxPostsPerStep)
        {
            Protocol.Refuse(Watchdog.EndlessLoop, code.Symbols.GetCurrentLine());
        }

        ThreadPool.QueueUserWorkItem(_ => Execute(() => callback(state)));
    }

    private void Execute(Action action)
    {
        SetSynchronizationContext(this);
        try
        {
            action();
        }
        catch (Exception error)
        {
            End(new Exit(Protocol.Describe(error), code.Symbols.GetLine(error)));
        }
        finally
        {
            SetSynchronizationContext(null);
        }
    }

    /// <summary>As with <c>Main</c>, the process ends when <c>RunAsync</c> does, whatever its other tasks are doing.</summary>
    private async void Start()
    {
        if (Input.Constants?.ContainsKey("saved") == true)
        {
            Raft = new RaftServer(this, code.Symbols, Input.Constants);
        }

        await code.Entry.RunAsync(Input, code);

        // A Raft server lives on in its handlers.
        if (Raft is null)
        {
            End(new Exit());
        }
    }

    private void Resume()
    {
        if (_waiters.Remove(Input.Id, out var waiter))
        {
            _resumedLine = waiter.Line;
            waiter.OnResume(Input);
        }
    }

    private sealed record Waiter(int Line, Action<Input> OnResume);
}
