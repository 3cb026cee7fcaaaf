namespace Lockstep.Hosting;

/// <summary>The clocks and timers of the process that is running when this is created.</summary>
internal sealed class SimulatedTime : TimeProvider
{
    private readonly SimulatedProcess _process = SimulatedProcess.Current;

    public override TimeZoneInfo LocalTimeZone => TimeZoneInfo.Utc;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch.AddTicks(ToTicks(_process.Input.NowMs));

    public override long GetTimestamp() => ToTicks(_process.Input.ElapsedMs);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new SimulatedTimer(_process, () => callback(state), SimulatedProcess.Current.GetCurrentLine());
        timer.Change(dueTime, period);
        return timer;
    }

    private static long ToTicks(double ms) => (long)Math.Round(ms * TimeSpan.TicksPerMillisecond);

    private sealed class SimulatedTimer(SimulatedProcess owner, Action tick, int line) : ITimer
    {
        private int _sleepId;
        private bool _isDisposed;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            // A library's finalizer or pool may dispose of a timer while its process isn't running.
            if (_isDisposed || SimulatedProcess.Running != owner)
            {
                return false;
            }

            owner.CancelSleep(_sleepId);
            if (dueTime != Timeout.InfiniteTimeSpan)
            {
                _sleepId = owner.Send(new Call("sleep", [dueTime.TotalMilliseconds], line), _ => Fire(period));
            }

            return true;
        }

        public void Dispose() => _isDisposed |= Change(Timeout.InfiniteTimeSpan, TimeSpan.Zero);

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }

        private void Fire(TimeSpan period)
        {
            if (period > TimeSpan.Zero)
            {
                Change(period, period);
            }

            tick();
        }
    }
}
