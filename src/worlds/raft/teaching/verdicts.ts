import {
  createFixLookup,
  type RunVerdict,
  type VerdictFix,
  type Verdicts,
  type VerdictsOf,
} from '#engine/curriculum/verdict.ts';
import { fixTexts } from '../explanations/failures/fixTexts.ts';
import type { ReplicatedQueuePresetId } from '../library/index.ts';
import {
  duplicateJobs,
  failoverEvidence,
  lostJobs,
  OPERATIONS,
  STALE_MINORITY,
  showAnswers,
  showJobs,
  showOperations,
  showRoles,
  staleReads,
} from './evidence.ts';

const { getFix, getCode } = createFixLookup(fixTexts);

const failover: RunVerdict<ReplicatedQueuePresetId> = {
  result: 'No leader for {metric.leaderlessLastMs}',
  tone: 'good',
  concept: 'Leader election and terms',
  say: 'When the heartbeats stopped, a follower timed out, started a new **term** and won the [election](leader-election) with a majority of the votes. The servers now refuse messages from older terms.',
  settings: { stack: 'etcd', names: ['electionTimeoutMinMs'] },
  code: { vendor: 'Consul', say: '`raft_multiplier` scales the timeouts (default `5`)' },
  evidence: failoverEvidence,
};

const idempotencyKey = getFix('idempotency-key', {
  price: 'Every server must store keys and replies for as long as a retry might arrive.',
});

const longerElectionTimeout = getFix('longer-election-timeout', {
  say: 'Make the election timeout at least ten round trips.',
});

const readIndexFix: VerdictFix<ReplicatedQueuePresetId> = {
  preset: 'stale-read-index',
  ...getFix('read-index', { price: 'Each read, or batch of reads, takes an extra round trip.' }),
};

const dotNetRetries = { vendor: '.NET', say: '`AddStandardResilienceHandler()` retries `POST` too, by default' };
const dynamoDbToken = { vendor: 'DynamoDB', say: '`ClientRequestToken` deduplicates a transaction for ten minutes' };
const leaseReads = { vendor: 'etcd’s Raft library', say: '`ReadOnlyLeaseBased`; the default is `ReadOnlySafe`' };
const voteRequest = { vendor: 'Raft', say: '`RequestVote` carries `lastLogTerm` and `lastLogIndex`' };
const commitRule = { vendor: 'Raft', say: '`commitIndex` moves to `N` only if `log[N].term == currentTerm`' };
const memberChanges = { vendor: 'etcd', say: '`etcdctl member add --learner`, one member at a time' };
const noLeaderAlert = { vendor: 'etcd', say: 'Alert when `etcd_server_has_leader` is `0`' };
const fsyncMetric = { vendor: 'etcd', say: 'Alert on `etcd_disk_wal_fsync_duration_seconds`' };

const elections = {
  'kill-the-leader': failover,
  'kill-the-leader-no-pre-vote': failover,
  'kill-the-leader-scripted': failover,
  elect: {
    result: 'Server {metric.leader} leads',
    tone: 'good',
    concept: 'Randomised election timeout',
    say: 'Each server waits for a random time, so one of them usually asks for votes first. Once it’s the leader, its [heartbeats](heartbeats) keep resetting the others’ timeouts.',
    settings: { stack: 'etcd', names: ['electionTimeoutMinMs', 'heartbeatIntervalMs'] },
  },
  'split-vote': {
    result: '{metric.termsWithoutLeader} of {metric.termsStarted as term} leaderless',
    tone: 'bad',
    concept: 'Split vote',
    say: 'The followers time out together and vote for themselves, so no candidate gets a majority. Raft breaks these ties by adding random [jitter](jitter) to the timeouts.',
    code: { vendor: 'etcd', say: 'Waits a random time between `--election-timeout` and twice that' },
    evidence: showRoles('lostTerms', 'Each candidate gets only its own vote.', [], 600),
  },
  'two-elections': {
    result: 'Server {metric.leader} wins instead',
    tone: 'good',
    concept: 'Election restriction',
    say: 'A server won’t vote for a candidate whose log is behind its own. Every committed entry is stored on a majority, so a candidate that’s missing one can’t get enough votes.',
    code: voteRequest,
  },
  'too-tight': {
    result: '{metric.termsWithoutLeader} of {metric.termsStarted as term} leaderless',
    tone: 'bad',
    concept: 'Election storm',
    say: 'The timeout was shorter than a round trip, so each election interrupted the one before. The data stayed safe, but the cluster was unavailable. A longer timeout fixes this, but is slower to detect a crash.',
    ownFix: longerElectionTimeout,
    settings: { stack: 'etcd', names: ['electionTimeoutMinMs'] },
    evidence: showRoles('lostTerms', 'Short timeouts cause election after election.', ['timeoutChange']),
  },
  'tune-elections': {
    result: 'No leader for {metric.leaderlessLastMs}',
    tone: 'good',
    concept: 'Random election timeouts',
    say: 'The timeouts differed, so one server asked for votes first and won. This randomness is how Raft avoids a **split vote**, in which no candidate gets a majority.',
    ownFix: longerElectionTimeout,
    settings: { stack: 'etcd', names: ['electionTimeoutMinMs'] },
    evidence: showRoles('leaderless', 'The leader hasn’t been replaced.', ['timeout', 'vote']),
  },
  'who-can-win': {
    result: 'Elected with three entries',
    tone: 'good',
    concept: 'The election restriction',
    say: 'A server won’t vote for a log that’s behind its own. It compares the last entries: the higher term wins, and if the terms are equal, the longer log wins. That’s why a new leader has every committed entry.',
    code: voteRequest,
  },
  disruptive: {
    result: 'Healthy leader steps down',
    tone: 'bad',
    concept: 'Disruptive server',
    say: 'While it was isolated, server 5 kept starting elections, each in a higher term. A leader that sees a higher term steps down, even if it is healthy.',
    settings: { stack: 'etcd', names: ['preVote'] },
    fix: { preset: 'disruptive-with-pre-vote', ...getFix('pre-vote') },
    evidence: showRoles('stepDown', 'The leader hasn’t stepped down.'),
  },
  'disruptive-with-pre-vote': {
    result: 'Still term {metric.term}',
    tone: 'good',
    concept: 'Pre-vote',
    say: 'With pre-vote, a server only raises its term once a majority says it would vote for it. Server 5 couldn’t reach a majority, so it kept its term and rejoins as a follower.',
    settings: { stack: 'etcd', names: ['preVote'] },
    fixCode: getCode('pre-vote'),
    evidence: {
      ...showRoles('leader', 'Server 5 starts no new term, so server 1 stays leader.', ['timeout', 'stepDown']),
      before: 'disruptive',
    },
  },
  'cloudflare-2020': {
    result: 'Healthy leader steps down',
    tone: 'bad',
    concept: 'Partial network partition',
    subject: { kind: 'run', harmId: 'leaderChanges' },
    say: 'Server 3 misses the heartbeats, so it starts a new term. The leader hears of that term through server 2 and steps down, and writes stall during each election. Pre-vote prevents this: a new term needs a majority’s support first.',
    settings: { stack: 'etcd', names: ['preVote'] },
    evidence: showRoles('stepDown', 'The leader hasn’t stepped down.'),
  },
  transfer: {
    result: 'Gap: {metric.transferGapMs}, not {metric.leaderlessLastMs}',
    tone: 'good',
    concept: 'Leadership transfer',
    say: 'The leader tells its successor to start an election immediately, so nobody waits for a timeout. That matters because you deploy far more often than machines crash.',
    code: { vendor: 'etcd', say: '`etcdctl move-leader` before you take the leader down' },
    evidence: showRoles('transfer', 'Only a crash means waiting for a timeout.', ['leaderless', 'timeout']),
  },
} satisfies Partial<VerdictsOf<ReplicatedQueuePresetId>>;

const replication = {
  'two-servers': {
    result: 'Stalled for {metric.sinceCommitMs} so far',
    tone: 'bad',
    concept: 'Majority rule',
    say: 'If each side carried on alone, you’d have [split brain](split-brain). So a commit needs more than half of the servers. With two, that means both, so the cluster can’t tolerate any failure.',
    code: noLeaderAlert,
  },
  'kill-two-kill-three': {
    result: '{metric.serversUp} of {servers} up: no commits',
    tone: 'neutral',
    concept: 'Quorum',
    say: 'A commit needs a [quorum](quorums) of three out of five servers, so the third crash stops all commits. Committed entries stay safe, because any later quorum includes a server that stored them.',
    code: noLeaderAlert,
  },
  'service-fabric-failover': {
    result: 'No quorum after a removal',
    tone: 'bad',
    concept: 'Replica set size',
    say: 'Only members of the replica set count towards a quorum. Where the set could shrink to two, server 1 was removed, so its return didn’t help. Where the set had to keep three members, server 1 stayed in it, so its return restored writes.',
    code: { vendor: 'Service Fabric', say: '`TargetReplicaSetSize="5"` and `MinReplicaSetSize="3"`' },
    evidence: {
      form: 'lanes',
      rows: 'process',
      kinds: ['crash', 'down', 'leader', 'leaderless', 'removal'],
      point: 'leader',
      title: 'Server 1’s return only helps if it’s still a member.',
    },
  },
  'partition-3-2': {
    result: 'Two leaders, two terms',
    tone: 'neutral',
    concept: 'Network partition',
    subject: { kind: 'address', id: 'server-1' },
    say: 'Raft guarantees one leader **per term**, not one at a time. The majority side elected a leader in a newer term, but the old leader is cut off and doesn’t know it’s been replaced.',
    code: {
      vendor: 'etcd’s Raft library',
      say: '`CheckQuorum` (off here) makes an isolated leader step down by itself',
    },
  },
  'minority-writes': {
    result: 'Client 1 never gets an OK',
    tone: 'neutral',
    concept: 'Appended is not committed',
    subject: { kind: 'run', harmId: 'operationsUnknown' },
    say: 'The write never reached a quorum, so servers 1 and 5 deleted (*truncated*) it to match the new leader’s log. That’s safe, because a client only gets its OK after the commit.',
    code: { vendor: 'etcd', say: '`etcd_server_proposals_pending` counts writes that are waiting to commit' },
    evidence: showOperations('truncation', 'x=1 never reached a quorum, so it got no OK.'),
  },
  'figure-7': {
    result: '{metric.discardedEntries} entries truncated',
    tone: 'neutral',
    concept: 'Log matching',
    subject: { kind: 'run', entryKind: 'entriesDiscarded' },
    say: 'The leader finds the last entry where a follower’s log matches its own, and replaces everything after it. The replaced entries were never committed, so no client got an OK for them.',
    code: { vendor: 'Raft', say: '`AppendEntries` checks `prevLogIndex` and `prevLogTerm`' },
  },
  'figure-8': {
    result: 'A committed entry is lost',
    tone: 'bad',
    concept: 'Committing an old term’s entry',
    say: 'Voters judge a log by the term of its last entry first. Server 5’s last entry had a newer term than `x = 1`, so server 5 was elected without having `x = 1`, and then overwrote it.',
    code: commitRule,
    fix: {
      preset: 'figure-8-with-the-rule',
      say: 'Only count copies of entries from the current term.',
      price: 'Older entries have to wait until the new leader commits an empty (no-op) entry.',
    },
  },
  'figure-8-with-the-rule': {
    result: 'No committed entry lost',
    tone: 'good',
    concept: 'Raft’s commit rule',
    say: 'The older entry is overwritten, but it was never committed, so no client got an OK for it. A leader only commits an earlier term’s entry once a majority also has an entry from the leader’s own term.',
    code: commitRule,
  },
  snapshot: {
    result: 'Server 5 gets a snapshot',
    tone: 'good',
    concept: 'Log compaction',
    say: 'Snapshots keep the logs short by replacing old entries. The cost is that a follower that still needs those entries has to be sent the whole state.',
    settings: { stack: 'etcd', names: ['snapshotEveryEntries'] },
    code: { vendor: 'Consul', say: '`raft_snapshot_threshold`' },
  },
  'server-joins': {
    result: 'Server 4 has joined',
    tone: 'good',
    concept: 'Membership change',
    say: 'The list of members is an entry in the log, so all servers agree on it. A new server copies the log before it votes, so nobody has to wait for it. With four members, a majority is now three.',
    code: memberChanges,
  },
  membership: {
    result: 'A committed entry is lost',
    tone: 'bad',
    concept: 'Disjoint quorums',
    say: 'Two leaders each changed the membership, unaware of the other’s change. Their quorums had no server in common, so one leader overwrote what the other had committed.',
    code: memberChanges,
    fix: {
      preset: 'membership-safe',
      say: 'Commit an entry in the new term before changing members.',
      price: 'After an election, a membership change waits for a round trip.',
    },
  },
  'membership-safe': {
    result: 'No committed entry lost',
    tone: 'good',
    concept: 'Single-server membership change',
    say: 'Once the new leader commits an entry, a majority has a newer log than any server with an earlier leader’s conflicting membership change. Such a server can’t win an election, so it can’t overwrite committed entries.',
    code: memberChanges,
  },
  'disk-hangs': {
    result: 'Stalled for {metric.sinceCommitMs} so far',
    tone: 'bad',
    concept: 'Gray failure',
    subject: { kind: 'address', id: 'client-1' },
    say: 'The leader can’t write, but its [heartbeats](heartbeats) continue, so no follower replaces it. A heartbeat only shows that a process is running, not that it’s making progress.',
    code: { vendor: 'HashiCorp Raft', say: 'Sends heartbeats without waiting for the disk' },
    fix: { preset: 'disk-hangs-no-heartbeats', ...getFix('heartbeats-wait-for-disk') },
  },
  'disk-hangs-no-heartbeats': {
    result: 'Server {metric.leader} takes over',
    tone: 'good',
    concept: 'Failover on a disk stall',
    say: 'The heartbeats stop, so the followers assume a crash and elect a new leader. That is why etcd needs fast disks: a slow disk write (`fsync`) can cause an election.',
    code: fsyncMetric,
  },
  'slow-disk': {
    result: '{metric.termsStarted as term}, and no crash',
    tone: 'bad',
    concept: 'Slow disk causes elections',
    subject: { kind: 'run', harmId: 'leaderlessMs' },
    say: '[Heartbeats](heartbeats) and votes wait for disk writes (`fsync`), so a slow disk looks like a crash and causes unnecessary elections. A longer election timeout stops them, but writes stay slow.',
    settings: { stack: 'etcd', names: ['electionTimeoutMinMs'] },
    code: fsyncMetric,
    fix: { preset: 'slow-disk-dedicated', ...getFix('dedicated-disk') },
  },
  'slow-disk-dedicated': {
    result: 'One leader throughout',
    tone: 'good',
    concept: 'Dedicated log disk',
    say: 'The backup no longer competes with the log, so each write to the log (`fsync`) takes milliseconds. The election timeout can stay short, and a real crash is still noticed quickly.',
    code: fsyncMetric,
  },
  'three-continents': {
    result: 'The client waits {metric.operationLatencyLastMs}',
    tone: 'neutral',
    concept: 'Quorum latency',
    say: 'Consensus costs time even when nothing fails. Each write waits for two round trips: one from the client to the leader, and one from the leader to the nearest servers that make a quorum.',
    settings: { stack: 'etcd', names: ['heartbeatIntervalMs', 'electionTimeoutMinMs'] },
    evidence: {
      form: 'lanes',
      rows: 'process',
      fromStart: true,
      kinds: ['roundTripPart'],
      point: 'roundTrip',
      title: 'One write by a client in Europe',
    },
  },
  'chaos-raft': {
    result: 'No committed entry lost',
    tone: 'good',
    concept: 'Safety versus liveness',
    say: 'Crashes, freezes and network partitions cause delays, but never lose a committed entry. Bad timing can make Raft unavailable, but it can’t make it unsafe.',
    code: { vendor: 'etcd', say: 'Watch `etcd_server_leader_changes_seen_total`' },
  },
} satisfies Partial<VerdictsOf<ReplicatedQueuePresetId>>;

const retries = {
  'at-most-once': {
    result: '{metric.effects} of {metric.jobsSubmitted} jobs done',
    tone: 'bad',
    concept: 'At-most-once delivery',
    subject: { kind: 'run', harmId: 'operationsUnknown' },
    say: 'The client doesn’t retry, so a lost request means a lost job: Raft can’t protect what never reaches it. The client can’t tell a lost request from a lost reply, because both end in a timeout.',
    code: { vendor: '.NET', say: '`Retry.DisableForUnsafeHttpMethods()`: no retry for `POST`' },
    fix: {
      preset: 'at-least-once',
      say: 'Retry after a timeout.',
      price: 'The client also resends requests that did arrive.',
    },
    evidence: lostJobs,
  },
  'at-least-once': {
    result: '{metric.jobsDoneTwice as duplicate}',
    tone: 'bad',
    concept: 'At-least-once delivery',
    say: 'Retries made up for the lost requests. But the job whose reply was lost was already queued, so its retry added it a second time. Raft then replicated both copies.',
    code: dotNetRetries,
    fix: { preset: 'exactly-once', ...idempotencyKey },
    evidence: duplicateJobs,
  },
  'exactly-once': {
    result: '{metric.jobsDone} done, {metric.jobsDoneTwice as duplicate}',
    tone: 'good',
    concept: 'Deduplicated retries',
    say: 'Each request carries a number as its idempotency key, so the queue recognises a retry and just repeats its reply. [Exactly-once](exactly-once) is really at-least-once delivery plus deduplication.',
    code: dynamoDbToken,
    fixCode: getCode('idempotency-key'),
    evidence: showJobs('recognised', 'The queue had no retry to recognise.'),
  },
  'lost-reply': {
    result: '{metric.jobsDoneTwice as duplicate}',
    tone: 'bad',
    concept: 'Duplicate from a retry',
    say: 'The retry added the job a second time. [Consensus](consensus) stores every command it gets, and can’t know that two requests were meant as one.',
    code: dotNetRetries,
    fix: { preset: 'lost-reply-with-sessions', ...idempotencyKey },
    evidence: duplicateJobs,
  },
  'lost-reply-with-sessions': {
    result: '{metric.jobsDoneTwice as duplicate}',
    tone: 'good',
    concept: 'Client sessions',
    say: 'The queue recognised the retry by its key: the client’s [session](client-sessions) ID plus the request’s number. Keys and replies are replicated to every server, so a new leader recognises a retry too.',
    code: dynamoDbToken,
    fixCode: getCode('idempotency-key'),
    evidence: showJobs('recognised', 'The queue had no retry to recognise.'),
  },
} satisfies Partial<VerdictsOf<ReplicatedQueuePresetId>>;

const staleReadsInPartition: RunVerdict<ReplicatedQueuePresetId> = {
  result: 'Stale reads, no writes',
  tone: 'neutral',
  concept: 'CAP: available only for reads',
  say: 'The minority side answers reads with old data, but its writes still need a quorum. Availability in [CAP](cap) includes writes, so both sides would have to accept them and merge them later.',
  code: { vendor: 'etcd', say: '`--consistency=s` (serializable). In Consul, `?stale`' },
  fixCode: { recipe: 'etcd', shows: ['--consistency=s'] },
};

const reads = {
  'stale-read': {
    result: 'Stale read: {metric.lastRead}, not {metric.lastWrite}',
    tone: 'bad',
    concept: 'Linearizability violated',
    say: 'The old leader doesn’t know it’s been replaced, so it returned an old value. That violates [linearizability](linearizability), which says that a read must see every write that was confirmed before the read began.',
    code: { vendor: 'Consul', say: 'The `default` mode allows this briefly, around a leader change' },
    fix: readIndexFix,
    evidence: staleReads,
  },
  'stale-read-index': {
    result: 'No stale read',
    tone: 'good',
    concept: 'ReadIndex',
    say: 'A leader only answers once a quorum confirms that it still leads, and it has applied every entry committed before the read (up to the *commit index*). The old leader can’t reach a quorum, so the read waits.',
    code: { vendor: 'etcd', say: '`--consistency=l` (linearizable), the default. In Consul, `?consistent`' },
    fixCode: getCode('read-index'),
    evidence: showOperations('unansweredRead', 'Server 1 has no quorum, so the read waits.'),
  },
  'stale-read-lease': {
    result: '{metric.operationsFailed as read} refused',
    tone: 'good',
    concept: 'Lease reads',
    say: 'After a quorum answers its heartbeats, a leader can’t be replaced for a while. During that [lease](leases), it answers reads alone, which saves messages but relies on clocks. The old leader’s lease had expired, so it refused the read.',
    code: leaseReads,
    evidence: showOperations('unansweredRead', 'Server 1’s lease has expired, so it refuses the read.'),
  },
  'stale-read-lease-drift': {
    result: 'Stale read: {metric.lastRead}, not {metric.lastWrite}',
    tone: 'bad',
    concept: 'Clock drift',
    say: 'The lease had expired, but by the old leader’s slow clock it was still valid, so that leader returned its old value. Leases don’t need clocks to show the same time, but they do need them to run at the same speed.',
    code: leaseReads,
    fix: readIndexFix,
    evidence: staleReads,
  },
  'cap-consistent': {
    result: 'The majority waited {metric.bigSideUnavailableMs}',
    tone: 'neutral',
    concept: 'CAP: choosing consistency',
    subject: { kind: 'run', harmId: 'operationsUnknown' },
    say: 'The minority side can’t know the latest value, so it doesn’t answer. The majority side only had to wait for one election.',
    code: { vendor: 'etcd', say: '`--consistency=l` (linearizable), the default. In Consul, `?consistent`' },
    evidence: showAnswers('unavailable', 'Only the majority side gets answers.', ['available', 'wait', 'newLeader']),
  },
  'cap-stale': {
    ...staleReadsInPartition,
    evidence: showAnswers('minorityStaleAnswer', STALE_MINORITY, ['confirmedWrites']),
  },
  'cap-two-sides': { ...staleReadsInPartition, evidence: { form: 'ledger', kinds: OPERATIONS, title: STALE_MINORITY } },
  'cap-wait': {
    result: 'No answer for {metric.smallSideUnavailableMs}',
    tone: 'neutral',
    concept: 'CAP: waiting is unavailability',
    subject: { kind: 'address', id: 'client-2' },
    say: 'Retries hide the errors, but they can’t create a quorum. The answers are correct, but so late that a waiting user sees an outage.',
    code: { vendor: 'etcd', say: '`WithRequireLeader(ctx)` fails a request if its member has no leader' },
    evidence: {
      form: 'lanes',
      rows: 'process',
      kinds: ['partition', 'answer', 'wait', 'newLeader'],
      title: 'Clients wait until a leader has a quorum.',
    },
  },
} satisfies Partial<VerdictsOf<ReplicatedQueuePresetId>>;

export const verdicts: Verdicts = {
  ...elections,
  ...replication,
  ...retries,
  ...reads,
} satisfies VerdictsOf<ReplicatedQueuePresetId>;
