// The Raft playgrounds beside etcd.
import { setTimeout as sleep } from 'node:timers/promises';
import { EtcdClient } from '../support/etcdClient.ts';
import { EtcdCluster, type EtcdServer } from '../support/etcdCluster.ts';
import type { Experiment } from '../support/experiment.ts';
import { startProxy } from '../support/proxy.ts';
import { range } from '../support/range.ts';
import { at, type Command, simulate } from '../support/simulate.ts';
import { poll, waitFor } from '../support/wait.ts';

const SEVERAL_TIMEOUTS_MS = 7_000;
/** etcd has no flag that turns these off. */
const LIKE_ETCD = { checkQuorum: true, leaderStickiness: true };
const SCRIPTED_CLIENTS = { workload: 'nothing', delivery: 'atMostOnce', clients: 2 };

const commits = async ({ client }: EtcdServer) => Boolean(await poll(() => client.put('probe', 1)));
const countWrites = async ({ client }: EtcdServer, key = 'x') =>
  (await waitFor('a read', () => client.get(key))).writes;

/** Makes server 1 the leader, and returns the state at each time. */
function simulateAt(timesMs: number[], parameters: object, commands: Command[], preset = 'sandbox-raft') {
  const script = [at(1, 'elect', { target: 'server-1' }), ...commands];
  return Promise.all(timesMs.map((untilMs) => simulate({ preset, parameters, script, untilMs })));
}

const crash = (ms: number, target: string) => at(ms, 'crash', { target });
const cutOff = (ms: number, ...side: string[]) => at(ms, 'partition', { sides: [side, ['rest']] });
const write = (ms: number, client: string, value: number) => at(ms, 'write', { client, key: 'x', value });
const isConfirmed = (run: Awaited<ReturnType<typeof simulate>>) =>
  run.processes['client-1'].data.latest.status === 'ok';

const defaults: Experiment = {
  name: 'start with the default flags of etcd',
  async observe(scope) {
    const etcd = await EtcdCluster.start(scope, 5);
    return { commits: await commits(await etcd.waitForLeader()) };
  },
  async simulate() {
    const flags = ['--set', 'election-timeout=1000', 'heartbeat-interval=100', 'pre-vote=true'];
    const run = await simulate({ preset: 'sandbox-raft', untilMs: 10_000 }, flags);
    return { commits: run.commits > 0 };
  },
};

const killLeader: Experiment = {
  name: 'kill the leader',
  async observe(scope) {
    const etcd = await EtcdCluster.start(scope, 5);
    const old = await etcd.waitForLeader();
    let confirmed = 0;
    for (const value of range(20)) if (await old.client.put('x', value)) confirmed++;
    await etcd.kill(old);
    const next = await etcd.waitForLeader();
    return {
      commits: await commits(next),
      termRose: next.term > old.term,
      lost: confirmed - (await countWrites(next)),
    };
  },
  async simulate() {
    const [before, end] = await simulateAt([1_550, 4_000], {}, [crash(1_500, 'server-1')]);
    return {
      commits: end.commits > before.commits,
      termRose: end.term > before.highestTerm,
      lost: end.acknowledgedLost,
    };
  },
};

const loseQuorum: Experiment = {
  name: 'kill two of five, then a third, then restart one',
  async observe(scope) {
    const etcd = await EtcdCluster.start(scope, 5);
    const leader = await etcd.waitForLeader();
    const [first, second, third] = etcd.except(leader);
    await etcd.kill(first!);
    await etcd.kill(second!);
    const commitsWithThree = await commits(leader);
    await etcd.kill(third!);
    const commitsWithTwo = Boolean(await leader.client.put('x', 1));
    etcd.start(third!);
    const commitsAgain = await commits(leader);
    return { commitsWithThree, commitsWithTwo, commitsAgain, keepsTimedOutWrite: (await countWrites(leader)) === 1 };
  },
  async simulate() {
    const [three, two, end] = await simulateAt(
      [990, 1_990, 6_000],
      { ...SCRIPTED_CLIENTS, ...LIKE_ETCD, preVote: true },
      [
        crash(500, 'server-2'),
        crash(500, 'server-3'),
        write(600, 'client-1', 1),
        crash(1_000, 'server-4'),
        write(1_010, 'client-1', 2),
        at(2_000, 'restart', { target: 'server-4' }),
      ],
    );
    return {
      commitsWithThree: isConfirmed(three),
      commitsWithTwo: isConfirmed(two),
      commitsAgain: end.commits > two.commits,
      keepsTimedOutWrite: end.processes['server-1'].data.state.values.x === 2,
    };
  },
};

const minorityLeader = (label: string, parameters: object): Experiment => ({
  name: `leader in the minority, ${label}`,
  async observe(scope) {
    const etcd = await EtcdCluster.start(scope, 5);
    const old = await etcd.waitForLeader();
    etcd.minority = [old, etcd.except(old)[0]!];
    const minorityCommits = Boolean(await old.client.put('x', 1));
    const majorityCommits = await commits(await etcd.waitForLeader(etcd.except(...etcd.minority)));
    await sleep(3_000);
    const leaders = (await etcd.listLeaders()).length;
    etcd.minority = [];
    return { minorityCommits, majorityCommits, leaders, discardsWrite: (await countWrites(old)) === 0 };
  },
  async simulate() {
    const script = [cutOff(1_000, 'server-1', 'server-2', 'client-1'), write(1_010, 'client-1', 1), at(4_000, 'heal')];
    const [before, apart, end] = await simulateAt([990, 3_990, 6_000], { ...SCRIPTED_CLIENTS, ...parameters }, script);
    return {
      minorityCommits: isConfirmed(apart),
      majorityCommits: apart.commits > before.commits,
      leaders: apart.leadersNow,
      discardsWrite: end.discardedEntries > 0,
    };
  },
});

const rejoin = (preVote: boolean): Experiment => ({
  name: `a cut-off follower returns, pre-vote ${preVote}`,
  async observe(scope) {
    const etcd = await EtcdCluster.start(scope, 5, { preVote });
    const leader = await etcd.waitForLeader();
    const follower = etcd.except(leader)[0]!;
    const firstTerm = leader.term;
    etcd.minority = [follower];
    await Promise.all([commits(leader), sleep(SEVERAL_TIMEOUTS_MS)]);
    const termRose = follower.term > firstTerm;
    etcd.minority = [];
    await waitFor('the follower to return', () => follower.client.put('x', 1));
    return { termRose, forcesElection: leader.term > firstTerm };
  },
  async simulate() {
    const script = [cutOff(1_000, 'server-5'), at(2_050, 'heal')];
    const [before, apart, end] = await simulateAt([990, 2_040, 4_000], { ...LIKE_ETCD, preVote }, script);
    return { termRose: apart.highestTerm > before.term, forcesElection: end.term > before.term };
  },
});

/** Real times are ten times the simulated ones, so that scheduling delays don't matter. */
const slowNetwork = ({ timeoutMs, waitMs }: { timeoutMs: number; waitMs: number }): Experiment => ({
  name: `election timeout ${timeoutMs}-${2 * timeoutMs}, round trip 120`,
  async observe(scope) {
    const etcd = await EtcdCluster.start(scope, 5, { preVote: false, electionTimeoutMs: 10 * timeoutMs });
    const old = await etcd.waitForLeader();
    const client = new EtcdClient(etcd.except(old)[0]!.client.port, 6_000);
    etcd.delayMs = 600;
    await etcd.kill(old);
    return { commits: Boolean(await poll(() => client.put('x', 1), 10 * waitMs)) };
  },
  async simulate() {
    const timers = { electionTimeoutMinMs: timeoutMs, electionTimeoutMaxMs: 2 * timeoutMs, heartbeatIntervalMs: 10 };
    const script = [at(1_000, 'set', { parameter: 'linkMs', value: 60 }), crash(1_000, 'server-1')];
    const [before, end] = await simulateAt([1_001, 1_000 + waitMs], { ...LIKE_ETCD, ...timers }, script);
    return { commits: end.commits > before.commits };
  },
});

const minorityRead = (readMode: 'readIndex' | 'stale'): Experiment => ({
  name: `read in the minority after x went from 1 to 2, ${readMode}`,
  async observe(scope) {
    const etcd = await EtcdCluster.start(scope, 5);
    const leader = await etcd.waitForLeader();
    const follower = etcd.except(leader)[0]!;
    await follower.client.put('x', 1);
    etcd.minority = [follower];
    await leader.client.put('x', 2);
    const read = async ({ client }: EtcdServer) =>
      (await client.get('x', { serializable: readMode === 'stale' }))?.value ?? 'no answer';
    return { minority: await read(follower), majority: await read(leader) };
  },
  async simulate() {
    const script = [
      write(500, 'client-2', 1),
      cutOff(1_000, 'server-5', 'client-1'),
      write(1_100, 'client-2', 2),
      at(2_000, 'read', { client: 'client-1', key: 'x', at: 'server-5' }),
      at(2_000, 'read', { client: 'client-2', key: 'x', at: 'server-1' }),
    ];
    const [end] = await simulateAt([4_000], { ...SCRIPTED_CLIENTS, readMode }, script, 'sandbox-reads');
    function read(client: string) {
      const { status, result } = end.processes[client].data.latest;
      return status === 'ok' ? result.value : 'no answer';
    }
    return { minority: read('client-1'), majority: read('client-2') };
  },
});

const loseMessage = (
  kind: 'request' | 'reply',
  delivery: 'atMostOnce' | 'atLeastOnce',
  { idempotencyKeys = false } = {},
): Experiment => ({
  name: `lose a ${kind}, ${delivery}${idempotencyKeys ? ', with a key' : ''}`,
  async observe(scope) {
    const etcd = await EtcdCluster.start(scope, 3);
    const leader = await etcd.waitForLeader();
    let isLosing = true;
    const client = new EtcdClient(
      await startProxy(scope, leader.client.port, ({ isReply }) =>
        isLosing && isReply === (kind === 'reply') ? 'drop' : 0,
      ),
    );
    const submit = () => (idempotencyKeys ? client.create('job') : client.put('job', 1));
    let reply = await submit();
    isLosing = false;
    if (delivery === 'atLeastOnce') reply ??= await submit();
    return { confirmed: Boolean(reply), applied: await countWrites(leader, 'job') };
  },
  async simulate() {
    const drop = at(900, 'drop', { kind, [kind === 'reply' ? 'to' : 'from']: 'client-1' });
    const script = [drop, at(1_000, 'submit', { client: 'client-1' })];
    const parameters = { workload: 'nothing', delivery, idempotencyKeys };
    const [end] = await simulateAt([4_000], parameters, script, 'sandbox-exactly-once');
    return { confirmed: isConfirmed(end), applied: end.effects };
  },
});

export const raft: Experiment[] = [
  defaults,
  killLeader,
  loseQuorum,
  minorityLeader('check quorum on', { checkQuorum: true }),
  {
    ...minorityLeader('as the playground opens', {}),
    difference: { reason: 'checkQuorum', simulated: { leaders: 2 } },
  },
  rejoin(false),
  rejoin(true),
  slowNetwork({ timeoutMs: 50, waitMs: 1_200 }),
  slowNetwork({ timeoutMs: 300, waitMs: 6_000 }),
  minorityRead('readIndex'),
  minorityRead('stale'),
  loseMessage('request', 'atMostOnce'),
  loseMessage('reply', 'atMostOnce'),
  loseMessage('reply', 'atLeastOnce'),
  loseMessage('reply', 'atLeastOnce', { idempotencyKeys: true }),
];
