using System.Diagnostics.Tracing;

namespace Lockstep.Hosting;

/// <summary>Refuses a real timer as it starts, also inside a library. .NET raises its event on the caller's stack.</summary>
internal sealed class RealTimerListener(LearnerCode code) : EventListener
{
    private const string FrameworkSource = "System.Diagnostics.Eventing.FrameworkEventSource";
    private const EventKeywords ThreadTransfer = (EventKeywords)0x10;

    /// <summary>Covers a project that has turned event sources off.</summary>
    public void CheckNoneActive()
    {
        if (System.Threading.Timer.ActiveCount > 0)
        {
            Refuse(0);
        }
    }

    protected override void OnEventSourceCreated(EventSource eventSource)
    {
        if (eventSource.Name == FrameworkSource)
        {
            EnableEvents(eventSource, EventLevel.Informational, ThreadTransfer);
        }
    }

    protected override void OnEventWritten(EventWrittenEventArgs eventData)
    {
        if (eventData.EventName == "ThreadTransferSend")
        {
            Refuse(SimulatedProcess.Running?.GetCurrentLine() ?? code.Symbols.GetCurrentLine());
        }
    }

    private void Refuse(int line)
    {
        var advice = code.Uses.Where(use => use.Line == line).Select(BannedApis.FindTimerAdvice).OfType<string>();
        Protocol.Refuse(
            advice.FirstOrDefault("A library starts a timer on the real clock here. Give it `time` as its `TimeProvider`."),
            line);
    }
}
