/// <summary>What <c>Decision.GiveUp</c> leads to. Your rule doesn't call it: the simulation does.</summary>
interface IDeadLetterQueue
{
    /// <param name="reason">Why the last attempt failed.</param>
    void Add(IWorkItem item, string reason);
}
