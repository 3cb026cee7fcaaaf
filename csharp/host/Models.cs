namespace Lockstep;

/// <summary>A job for a worker or a coordinator.</summary>
/// <param name="Id">The same in every delivery.</param>
/// <param name="DeliveryCount">How many times the queue has delivered it, from 1. For a coordinator, 0.</param>
/// <param name="Receipt">Identifies this delivery. For a coordinator, null.</param>
public sealed record Job(int Id, int DeliveryCount, string? Receipt);

/// <summary>A resized photo.</summary>
/// <param name="Source">The receipt of the delivery that it was made from.</param>
public sealed record Thumbnail(string Source);

/// <summary>The right to lead, for a limited time.</summary>
/// <param name="Token">The fencing token, which rises with each new lease.</param>
public sealed record Lease(long Token);

/// <summary>An assignment that has not been written yet.</summary>
/// <param name="JobId">The job to assign.</param>
/// <param name="Worker">The worker that gets it.</param>
public sealed record Plan(int JobId, string Worker);

/// <summary>A request to a load balancer or a Raft client.</summary>
/// <param name="Id">Unique, and the same when an app repeats its request.</param>
/// <param name="Kind">"submit" for a job, "write" or "read". For a load balancer, null.</param>
public sealed record Request(int Id, string? Kind);

/// <summary>A server's answer.</summary>
/// <param name="Ok">False if the server has refused the request.</param>
/// <param name="Value">The value of a read.</param>
/// <param name="Leader">After a refusal, the leader, if that server knows one.</param>
public sealed record Response(bool Ok, int? Value, string? Leader);
