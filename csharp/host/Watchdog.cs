namespace Lockstep.Hosting;

/// <summary>
/// Ends the host if a step loops or blocks. Between steps the host reads its input, and ends with that. So it never
/// outlives the command for long, however the command dies.
/// </summary>
internal sealed class Watchdog(LearnerCode code)
{
    public const string EndlessLoop = "This loop never lets time pass. Make sure every iteration awaits a call or a delay.";

    private const string Blocked = "This blocks the thread, so no time can pass. Use `await`.";
    private const string Stuck = "Your program never lets time pass. Look for a loop without `await`, or a call that blocks the thread.";
    private const int MaxBlockedPolls = 5;
    private const int MaxPolls = 450;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan InterruptTimeout = TimeSpan.FromSeconds(2);

    /// <summary>CPU time, so that a busy machine can't fail a right program.</summary>
    private static readonly TimeSpan MaxCpuTime = TimeSpan.FromSeconds(2);

    private static string CpuLimit => $"the limit of {MaxCpuTime.TotalSeconds} s of CPU time";

    private volatile Step? _step;

    public void BeginStep() => _step = new Step(Thread.CurrentThread);

    public void EndStep() => _step = null;

    public void Watch()
    {
        while (true)
        {
            var step = _step;
            Thread.Sleep(PollInterval);
            if (step is not null && step == _step)
            {
                WatchSlowStep(step);
            }
        }
    }

    private void WatchSlowStep(Step step)
    {
        var deadline = GetCpuTime() + MaxCpuTime;
        var blockedPolls = 0;
        for (var polls = 0; step == _step; polls++)
        {
            var isWaiting = step.Thread.ThreadState.HasFlag(ThreadState.WaitSleepJoin);
            blockedPolls = isWaiting ? blockedPolls + 1 : 0;
            if (blockedPolls >= MaxBlockedPolls)
            {
                RefuseBlocked(step.Thread);
            }

            if (GetCpuTime() > deadline)
            {
                RefuseLoop();
            }

            // Little CPU time doesn't prove that the thread is blocked: a runtime once reported 42 times too
            // little on Apple Silicon (dotnet/runtime#91958).
            if (polls >= MaxPolls)
            {
                Protocol.RefuseAtLimit(Stuck, 0);
            }

            Thread.Sleep(PollInterval);
        }
    }

    private void RefuseBlocked(Thread thread)
    {
        AtNextException(line => Protocol.RefuseAtLimit(Blocked, line));
        thread.Interrupt();
        Thread.Sleep(InterruptTimeout);
        Protocol.RefuseAtLimit(Blocked, 0);
    }

    /// <summary>Aborting a running thread can crash .NET. So unless the loop throws, only the code can suggest its line.</summary>
    private void RefuseLoop()
    {
        if (MemoryLimit.IsNear)
        {
            MemoryLimit.Refuse(code.Symbols);
        }

        AtNextException(line => Protocol.Refuse(EndlessLoop, line));
        Thread.Sleep(PollInterval);
        if (BusyLoops.ListLines(code) is [var line])
        {
            Protocol.Refuse($"A loop never lets time pass within {CpuLimit}. It may be this one, because it has no `await`.", line);
        }

        Protocol.Refuse($"A loop never lets time pass within {CpuLimit}. Every iteration must `await` a call or a delay.", 0);
    }

    /// <summary>A thread can read only its own stack, and runs this handler when it throws.</summary>
    private void AtNextException(Action<int> refuse) =>
        AppDomain.CurrentDomain.FirstChanceException += (_, _) => refuse(code.Symbols.GetCurrentLine());

    private static TimeSpan GetCpuTime()
    {
        using var process = System.Diagnostics.Process.GetCurrentProcess();
        return process.TotalProcessorTime;
    }

    private sealed class Step(Thread thread)
    {
        public Thread Thread { get; } = thread;
    }
}
