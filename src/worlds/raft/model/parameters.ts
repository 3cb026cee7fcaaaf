import type { Env } from '#engine/simulation/kernel/types.ts';
import { HOUR_MS, MAX_JOB_MS } from '#engine/simulation/scenarios/commands.ts';
import {
  choice,
  count,
  factor,
  group,
  ms,
  off,
  on,
  type ParamsOf,
  probability,
} from '#engine/simulation/scenarios/parameterBuilder.ts';
import type { ParameterDescription } from '#engine/simulation/scenarios/types.ts';

/** The rules that make Raft safe. Switching any of them off lets some invariant be violated. */
export const ruleParameters = group('Rules of Raft', {
  commitsOwnTermOnly: on(
    'Count copies only for entries of the current term',
    'A leader counts copies only for entries of its own term. If this is off, it also counts older entries, and committed data can get lost (Raft paper, figure 8).',
    { unsafe: { false: 'a leader commits entries of earlier terms by counting their copies' } },
  ),
  voteSurvivesRestart: on(
    'Keep votes on disk',
    'A server remembers its vote after a restart. If this is off, it may vote twice in one term.',
    { unsafe: { false: 'a server forgets its vote when it restarts' } },
  ),
  answersAfterSync: on(
    'Write to disk before answering',
    'A server answers only when the data is safe on its disk. If this is off, a crash may make it forget what it confirmed.',
    { unsafe: { false: 'a server answers before its data is on disk' } },
  ),
  checksLogUpToDate: on(
    'Vote only for up-to-date logs',
    'A server votes only for a candidate whose log is at least as up to date as its own. If this is off, a leader may lack committed entries.',
    { unsafe: { false: 'a server also votes for a candidate whose log is behind' } },
  ),
  refusesStaleTerm: on(
    'Refuse messages from old terms',
    'A server doesn’t obey a leader from an older term. If this is off, a leader that was replaced can still overwrite logs.',
    { unsafe: { false: 'a server obeys a leader of an old term' } },
  ),
  changesAfterOwnCommit: on(
    'Commit before changing members',
    'A leader may change the members only after it has committed an entry in its own term. If this is off, there can be two majorities without a common member.',
    { unsafe: { false: 'a new leader changes the members before it has committed an entry of its own term' } },
  ),
  replicatesSessions: on(
    'Replicate client sessions',
    'All servers remember which requests they have applied. If this is off, only the leader remembers, and the next leader may repeat them.',
    { unsafe: { false: 'a new leader doesn’t know the clients’ sessions' } },
  ),
  randomisesTimeout: on(
    'Random election timeouts',
    'Every election timeout has a random length. If this is off, all servers wait equally long and ask for votes at the same time.',
    { unsafe: { false: 'all servers have the same election timeout' } },
  ),
});

// No type annotation here: it would erase the names and types that `Params` is inferred from.
const definitions = [
  ...group('Cluster', {
    servers: count(
      'Servers',
      'How many servers the cluster starts with. More than half of them must be running and able to reach each other.',
      5,
      { min: 1, max: 31, changes: 'restart', role: 'given' },
    ),
    spareServers: count(
      'Spare servers',
      'Servers that are running but don’t belong to the cluster until someone adds them.',
      0,
      { max: 4, words: { 0: 'none' }, changes: 'restart', role: 'given' },
    ),
  }),
  ...group('Elections', {
    electionTimeoutMinMs: ms(
      'Shortest election timeout',
      'The shortest time that a server waits to hear from a leader before it asks for votes.',
      150,
      {
        min: 1,
        staysBelow: 'electionTimeoutMaxMs',
        hiddenCosts: {
          raised: 'It takes longer to replace a crashed leader.',
          lowered: 'A short freeze or delay can then get a healthy leader replaced.',
        },
      },
    ),
    // etcd allows a timeout of 50 s (`maxElectionMs`), and waits up to twice as long.
    electionTimeoutMaxMs: ms(
      'Longest election timeout',
      'The longest time that a server waits to hear from a leader. Each wait is random, so that the servers don’t all ask for votes at the same time.',
      300,
      {
        min: 1,
        sliderMax: 60_000,
        max: 100_000,
        hiddenCosts: { raised: 'It takes longer to replace a crashed leader.' },
      },
    ),
    heartbeatIntervalMs: ms(
      'Heartbeat interval',
      'How often the leader tells the followers that it’s still alive.',
      50,
      { min: 1, staysBelow: 'electionTimeoutMinMs', onlyLowered: true },
    ),
    preVote: on('Pre-vote', 'Before a server starts a new term, it asks the others whether they would vote for it.'),
    checkQuorum: on(
      'Check quorum',
      'A leader steps down when it has not heard from a majority for an election timeout.',
    ),
    leaderStickiness: on(
      'Leader stickiness',
      'A server that has just heard from its leader won’t vote for anyone else. Lease reads rely on this.',
    ),
  }),
  ...group('Log and snapshots', {
    noOpAtTermStart: on(
      'No-op entry at the start of a term',
      'A new leader first appends an entry without a command. When that is committed, everything before it is committed too.',
    ),
    maxEntriesPerAppend: count(
      'Maximum entries per message',
      'The leader puts at most this many log entries into one message.',
      64,
      { min: 1, max: 1_024, scale: 'log' },
    ),
    maxInFlightAppends: count(
      'Maximum messages in flight',
      'How many messages with entries the leader can send to a follower before it has to wait for a reply.',
      8,
      { min: 1, max: 256, scale: 'log' },
    ),
    snapshotEveryEntries: count(
      'Entries between snapshots',
      'After this many entries a server saves its whole state and deletes the entries that led to it.',
      0,
      { max: 100_000, scale: 'log', words: { 0: 'no snapshots' }, isZeroUnlimited: true },
    ),
    entriesKeptAfterSnapshot: count(
      'Entries kept after a snapshot',
      'A server keeps this many of the entries that its snapshot replaces. That way, a follower that’s only slightly behind doesn’t need the snapshot.',
      0,
      { max: 100_000, scale: 'log', words: { 0: 'none' } },
    ),
    snapshotChunks: count(
      'Chunks per snapshot',
      'The leader sends a snapshot in this many chunks to a server that is too far behind.',
      4,
      { min: 1, max: 64 },
    ),
  }),
  ...group('Membership', {
    membershipMode: choice('Membership changes', 'How servers are added or removed while the cluster is running.', {
      joint: [
        'Joint consensus',
        'For a while, a majority of the old members and a majority of the new ones must both agree.',
      ],
      single: [
        'One server at a time',
        'Each change is one entry in the log. It takes effect as soon as it’s appended.',
      ],
    }),
    learnersFirst: on('New servers catch up first', 'A new server has to be up to date before it may vote.'),
  }),
  ...group('Network and disks', {
    linkMs: ms('Network delay', 'How long a message takes, one way.', 10, {
      max: 10_000,
      appliesToNew: 'messages',
      role: 'hardware',
      phrase: (value) => `a message takes ${value}`,
    }),
    linkJitterMs: ms('Network jitter', 'The most that a random delay can add to a message’s travel time.', 4, {
      max: 10_000,
      words: { 0: 'none' },
      role: 'hardware',
      phrase: (value) => `a message can be up to ${value} late`,
    }),
    geography: choice(
      'Server locations',
      'Whether the servers are all in one place or far apart.',
      {
        oneSite: ['One site', 'Every message takes the network delay.'],
        threeContinents: [
          'Three continents',
          'Servers 1 and 2 and client 1 are in Europe, servers 3 and 4 in America, server 5 in Asia. One way, a message takes 40 ms between Europe and America, 80 ms between America and Asia, and 110 ms between Europe and Asia.',
        ],
      },
      { role: 'hardware', phrase: () => 'the servers are on three continents' },
    ),
    messageLossProbability: probability('Message loss', 'How likely it is that a message gets lost.', 0, {
      appliesToNew: 'messages',
      role: 'fault',
      phrase: (value) => `${value} of the messages get lost`,
    }),
    messageDuplicationProbability: probability(
      'Message duplication',
      'How likely it is that a message arrives twice.',
      0,
      { role: 'fault', phrase: (value) => `${value} of the messages arrive twice` },
    ),
    diskSyncMs: ms('Disk write time', 'How long it takes until the data is safe on a server’s disk.', 2, {
      sliderMax: 5_000,
      max: 60_000,
      words: { 0: 'immediately' },
      role: 'hardware',
      phrase: (value) => `a disk write takes ${value}`,
    }),
    diskSyncJitterMs: ms('Disk jitter', 'The most that a random delay can add to a disk write.', 0, {
      sliderMax: 5_000,
      max: 60_000,
      words: { 0: 'none' },
      role: 'hardware',
      phrase: (value) => `a disk write can take up to ${value} longer`,
    }),
    duringDiskWrites: choice(
      'While the disk writes',
      'What a leader still does while its disk is writing. This matters most when the disk hangs.',
      {
        everything: [
          'It sends entries',
          'The others get new entries immediately and can commit them without the leader’s disk.',
        ],
        heartbeats: [
          'It sends heartbeats',
          'The others get new entries only when the leader’s disk has them. HashiCorp Raft works like this.',
        ],
        nothing: [
          'It sends nothing',
          'Even the heartbeats wait for the disk, as in etcd. If it hangs, the others elect a new leader.',
        ],
      },
      { role: 'hardware', phrase: () => 'a leader waits for its disk before it sends' },
    ),
    clockDriftBound: factor(
      'Assumed clock drift',
      'The servers assume that no clock runs faster than another by more than this factor. Only lease reads depend on it.',
      1.1,
    ),
  }),
  ...group('Clients', {
    clients: count('Clients', 'How many clients there are.', 1, { max: 9, changes: 'now', role: 'workload' }),
    workload: choice(
      'Workload',
      'What the clients do on their own.',
      {
        nothing: ['Nothing', 'They do only what you tell them to do.'],
        writes: ['Writes', 'They write values.'],
        jobs: ['Jobs', 'They submit jobs to the queue.'],
        readsAndWrites: ['Reads and writes', 'They alternate between reads and writes.'],
      },
      { default: 'writes', hearers: ['client'], role: 'workload' },
    ),
    operationIntervalMs: ms(
      'Time between requests',
      'How long a client waits after one request before it starts the next.',
      60,
      { min: 1, sliderMax: 60_000, max: HOUR_MS, hearers: ['client'], role: 'workload' },
    ),
    operationCount: count(
      'Total requests',
      'After this many requests, counted over all clients, the clients stop.',
      0,
      { max: 100_000, scale: 'log', words: { 0: 'no limit' }, hearers: ['client'], role: 'workload' },
    ),
    operationsOpenMost: count(
      'Parallel requests',
      'How many requests a client can have in flight at the same time.',
      1,
      {
        min: 1,
        max: 64,
        role: 'workload',
      },
    ),
    delivery: choice(
      'Retries',
      'What a client does when it gets no answer.',
      {
        atMostOnce: ['At-most-once', 'The client gives up. Its request may or may not have been applied.'],
        atLeastOnce: ['At-least-once', 'The client retries. The cluster may then apply the request twice.'],
        exactlyOnce: [
          'Exactly-once',
          'The client retries with an idempotency key: its session and request number. The cluster recognises the key and repeats its reply.',
        ],
      },
      {
        default: 'exactlyOnce',
        unsafe: { atMostOnce: 'clients never retry', atLeastOnce: 'clients retry without an idempotency key' },
      },
    ),
    clientTimeoutMs: ms('Client timeout', 'How long a client waits for an answer before it retries or gives up.', 200, {
      min: 1,
      sliderMax: 60_000,
      max: HOUR_MS,
    }),
    readMode: choice(
      'Reads',
      'What a server has to know before it answers a read.',
      {
        readIndex: ['ReadIndex', 'The leader first asks a quorum whether it still leads.'],
        lease: [
          'Lease',
          'The leader answers immediately if a majority has confirmed it recently. This relies on the clocks.',
        ],
        leaderLocal: [
          'From memory',
          'A server that believes it leads answers immediately. That can violate linearizability.',
        ],
        stale: ['Stale', 'Any server answers from its own copy, even if that is out of date.'],
      },
      {
        unsafe: {
          leaderLocal: 'a leader answers reads from memory, without checking that it still leads',
          stale: 'any server answers reads from its own log',
        },
        hiddenCosts: { lease: 'Reads then rely on the clocks.' },
      },
    ),
    idempotencyKeys: off(
      'Idempotency keys',
      'Each job carries its own key, and the queue accepts each key only once, even without a client session.',
    ),
  }),
  ...group('Workers', {
    workers: count('Workers', 'How many workers take jobs from the queue.', 0, {
      max: 9,
      changes: 'now',
      role: 'capacity',
    }),
    processingMs: ms('Processing time', 'How long a worker takes for a job.', 100, {
      sliderMax: 600_000,
      max: MAX_JOB_MS,
      step: 10,
      appliesToNew: 'attempts',
      role: 'workload',
      phrase: (value) => `a job takes ${value}`,
    }),
    visibilityTimeoutMs: ms(
      'Visibility timeout',
      'How long the queue hides a job after delivering it. If the worker has not finished by then, the queue can deliver the job again.',
      2_000,
      {
        min: 1,
        sliderMax: 600_000,
        max: 12 * HOUR_MS,
        hiddenCosts: { raised: 'The jobs of a crashed worker wait longer.' },
      },
    ),
    maxReceiveCount: count(
      'Maximum deliveries',
      'After this many deliveries the job goes to the dead-letter queue.',
      3,
      { max: 1_000, scale: 'log', words: { 0: 'off' }, isZeroUnlimited: true, sane: [3, 20] },
    ),
    failureProbability: probability('Failure rate', 'The probability of a transient failure in each attempt.', 0, {
      role: 'fault',
      phrase: (value) => `${value} of the attempts fail`,
    }),
    pollIntervalMs: ms('Polling interval', 'How long an idle worker waits before it asks for a job again.', 50, {
      min: 1,
      sliderMax: 60_000,
      max: HOUR_MS,
    }),
  }),
  ...ruleParameters,
  ...group('Random faults', {
    faultIntervalMs: ms(
      'Time between faults',
      'The average time between two random faults: crashes, freezes, wrong clocks, network partitions, slow disks, and servers that are added or removed.',
      0,
      { step: 10, words: { 0: 'no faults' }, changes: 'restart', role: 'given' },
    ),
    faultsUntilMs: ms('End of the faults', 'At this time the random faults end and everything works again.', 8_000, {
      max: 3_600_000,
      step: 100,
      changes: 'restart',
      role: 'given',
    }),
  }),
];

/** The replicated queue's parameters, in display order. */
export const replicatedQueueParameters: readonly ParameterDescription[] = definitions;

export type Params = ParamsOf<typeof definitions>;

export type RaftEnv = Env<Params>;
