using System.Reflection;

namespace Lockstep.Hosting;

/// <summary>
/// Ends the host if a step loops or blocks. Between steps the host reads its input, and ends with that. So it never
/// outlives the command for long, however the command dies.
/// </summary>
internal sealed class Watchdog(Symbols symbols)
{
    public const string EndlessLoop = "This loop never lets time pass.";

    private const string Blocked = "This blocks the thread, so no time can pass. Use `await`.";
    private const int MaxBlockedPolls = 5;
    private const int MaxPolls = 450;

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan InterruptTimeout = TimeSpan.FromSeconds(2);

    /// <summary>CPU time, so that a busy machine can't fail a right program.</summary>
    private static readonly TimeSpan MaxCpuTime = TimeSpan.FromSeconds(2);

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
            if (blockedPolls >= MaxBlockedPolls || polls >= MaxPolls)
            {
                Refuse(Blocked, step.Thread.Interrupt);
            }

            if (GetCpuTime() > deadline)
            {
                Refuse(EndlessLoop, () => Abort(step.Thread));
            }

            Thread.Sleep(PollInterval);
        }
    }

    /// <summary>A thread can read only its own stack, so this makes it throw. If it doesn't, the line stays unknown.</summary>
    private void Refuse(string sentence, Action interrupt)
    {
        AppDomain.CurrentDomain.FirstChanceException += (_, _) => Protocol.Refuse(sentence, symbols.GetCurrentLine());
        new Thread(interrupt.Invoke).Start();
        Thread.Sleep(InterruptTimeout);
        Protocol.Refuse(sentence, 0);
    }

    /// <summary>
    /// <c>ControlledExecution.Run</c> can't wrap the thread pool's work items, so this calls the private method behind it.
    /// A runtime without that method only costs the line.
    /// </summary>
    private static void Abort(Thread thread)
    {
        var getHandle = typeof(Thread).GetMethod("GetNativeHandle", BindingFlags.NonPublic | BindingFlags.Instance);
        var abort = typeof(System.Runtime.ControlledExecution)
            .GetMethod("AbortThread", BindingFlags.NonPublic | BindingFlags.Static);
        if (getHandle is not null)
        {
            abort?.Invoke(null, [getHandle.Invoke(thread, null)]);
        }
    }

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
