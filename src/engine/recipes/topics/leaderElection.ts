import { compiled, EF_CORE, names, POSTGRESQL, run } from '../checks.ts';
import { getRegion } from '../getRegion.ts';
import type { Recipes } from '../recipe.ts';
import { DOTNET } from '../techStack.ts';

/** Source: the renewal loop of `LeaderElector` in kubernetes/client-go, kubernetes-client/csharp and /java. */
const MARGIN_TRAP =
  'With these values, your margin for clock drift is 3 s: the 15 s lease, minus the 10 s renew deadline, minus one 2 s retry period, which the Go, C# and Java clients wait before that deadline starts.';

const describeToken = (name: string): string =>
  `\`${name}\` is the fencing token, a number that rises with each new leader. Get it from your lease once, when you start to lead. A Kubernetes Lease counts it in \`leaseTransitions\` (\`LeaderTransitions\` in the C# and Java clients). Check in the same read that you’re the holder. In a lease table, add 1 to a column whenever the holder changes.`;

/** Source: `LeaseLock` in kubernetes-client/java, and `MetaObjectLock` in /csharp, which cache the version that they read. */
const LEASE_TOKEN_TRAP =
  'Read it once, when you start to lead. Check the holder in the same read, or a frozen leader gets its successor’s fencing token. Don’t share the elector’s `LeaseLock`, because a read changes the version that its next update expects. Use a new identity at each start. Deleting the Lease resets the number.';

export const leaderElectionRecipes = {
  lease: {
    title: 'Elect one leader with a lease',
    blocks: [
      {
        stacks: DOTNET,
        label: 'On Kubernetes',
        check: run('a Kubernetes API server, with a stand-in for the client’s HTTP layer'),
        language: 'csharp',
        code: getRegion('lease'),
        excerpts: [['new LeaderElector', 'OnStartedLeading', 'LeadAsync', 'OnStoppedLeading']],
        trap: `The elector only raises events; your work must stop when its cancellation token fires. The pod’s role needs \`get\`, \`create\` and \`update\` on \`leases\`. ${MARGIN_TRAP} This client doesn’t check it.`,
      },
      {
        stacks: ['java'],
        label: 'On Kubernetes',
        check: names('Kubernetes’ Java client'),
        language: 'java',
        code: `\
var config = new LeaderElectionConfig(new LeaseLock("default", "scheduler", podName, apiClient),
    Duration.ofSeconds(15), Duration.ofSeconds(10), Duration.ofSeconds(2));
try (var elector = new LeaderElector(config)) { // close() releases the lease
    Runtime.getRuntime().addShutdownHook(new Thread(() -> { scheduler.stop(); elector.close(); }));
    elector.run(scheduler::start, scheduler::stop);
}`,
        excerpts: [['new LeaderElectionConfig', 'Duration', 'new LeaderElector', 'elector.run']],
        trap: `\`run\` blocks, and returns when the lease is lost. \`scheduler::stop\` must really stop the work. Exit if \`start\` fails, or an idle leader keeps renewing. ${MARGIN_TRAP}`,
      },
      {
        stacks: ['aws', 'java'],
        label: 'PostgreSQL, without Kubernetes',
        check: POSTGRESQL,
        language: 'sql',
        code: `\
-- Every instance runs this every 2 s. A row back means that you lead.
UPDATE leases
SET token = token + CASE WHEN holder = @me THEN 0 ELSE 1 END,
    holder = @me, expires = now() + interval '15 seconds'
WHERE name = 'scheduler' AND (holder = @me OR expires < now())
RETURNING token;`,
        trap: 'Insert the row first, with an expiry in the past. Make `@me` new at each process start. Stop working 10 s after you sent the last successful renewal, timed with a monotonic clock.',
      },
    ],
    notes: { azure: 'Without Kubernetes, you can lease a blob, for 15 to 60 s or for ever. It guards only that blob.' },
    related: ['release', 'fencing'],
  },
  release: {
    title: 'Release the lease when you stop',
    blocks: [
      {
        stacks: DOTNET,
        label: 'On Kubernetes',
        check: run('a Kubernetes API server'),
        language: 'csharp',
        code: getRegion('release'),
        excerpts: [['if (', '{', 'HolderIdentity', 'UpdateAsync', '}']],
        trap: 'The C# client has no `ReleaseOnCancel`. With a null holder, a C# standby never takes over.',
      },
      {
        stacks: ['aws', 'java'],
        label: 'PostgreSQL, without Kubernetes',
        check: POSTGRESQL,
        language: 'sql',
        code: `\
UPDATE leases SET expires = '-infinity' WHERE name = 'scheduler' AND holder = @me;`,
        trap: 'Stop the work first. A standby takes over as soon as the lease is free.',
      },
    ],
    notes: { java: 'On Kubernetes, the elector’s `close()` releases the lease.' },
    related: ['lease'],
  },
  fencing: {
    title: 'Make the storage check a fencing token',
    blocks: [
      {
        stacks: DOTNET,
        label: 'EF Core',
        check: EF_CORE,
        language: 'csharp',
        code: getRegion('fencing-ef-core'),
        excerpts: [['db.Assignments', '.Where', '.ExecuteUpdateAsync']],
        note: describeToken('token'),
        trap: 'The check must be inside the write. Use `<=`, or the leader’s own second write fails. A missing row also gives 0 rows, so create it first or upsert. A row is protected only after the new leader has written to it.',
      },
      {
        stacks: ['aws', 'java'],
        label: 'PostgreSQL, also for a row that may not exist yet',
        check: POSTGRESQL,
        language: 'sql',
        code: `\
INSERT INTO assignments (id, worker, token) VALUES (@id, @worker, @token)
ON CONFLICT (id) DO UPDATE SET worker = excluded.worker, token = excluded.token
WHERE assignments.token <= excluded.token; -- 0 rows: step down`,
        excerpts: [['INSERT', 'ON CONFLICT', 'WHERE']],
        note: describeToken('@token'),
        trap: 'The check must be inside the write. Use `<=`, or the leader’s own second write fails. A row is protected only after the new leader has written to it.',
      },
      {
        stacks: ['aws'],
        label: 'DynamoDB',
        check: compiled('AWSSDK.DynamoDBv2 4.1'),
        language: 'csharp',
        code: getRegion('fencing-dynamodb'),
        note: describeToken('token'),
        trap: 'The check must be inside the write. Use `<=`, or the leader’s own second write fails. Without `attribute_not_exists`, the first write is refused. An item is protected only after the new leader has written to it.',
      },
      {
        stacks: DOTNET,
        label: 'The fencing token, from a Kubernetes Lease',
        check: compiled('KubernetesClient 21.0'),
        language: 'csharp',
        code: getRegion('fencing-kubernetes'),
        trap: LEASE_TOKEN_TRAP,
      },
      {
        stacks: ['java'],
        label: 'The fencing token, from a Kubernetes Lease',
        check: run('Kubernetes’ Java client, with a stand-in for its HTTP layer and the API server'),
        language: 'java',
        code: `\
var lease = new LeaseLock("default", "scheduler", podName, apiClient).get(); // throws ApiException
if (!podName.equals(lease.getHolderIdentity())) return;
int token = lease.getLeaderTransitions();`,
        trap: LEASE_TOKEN_TRAP,
      },
    ],
    related: ['lease'],
  },
} as const satisfies Recipes;
