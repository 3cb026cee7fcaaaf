// The leader-election playground beside etcd's leases, `etcdctl lock` and `consul lock`.
import type { ChildProcess } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CandidateOptions } from '../processes/candidate.ts';
import { EtcdCluster } from '../support/etcdCluster.ts';
import type { Experiment } from '../support/experiment.ts';
import { fork } from '../support/fork.ts';
import { allocatePorts, HOST } from '../support/ports.ts';
import { readVersion } from '../support/programs.ts';
import { startProxy } from '../support/proxy.ts';
import { kill, type Scope } from '../support/scope.ts';
import { at, type Command, simulate } from '../support/simulate.ts';
import { poll, waitFor } from '../support/wait.ts';

const TTL_MS = 6_000;
const SESSION = { strategy: 'session', sessionTimeoutMs: TTL_MS };
const FIRST_SIMULATED_TOKEN = 33;
const KILL_LEADER = at(6_000, 'crash', { target: 'leader' });
/** What a lock's holder runs. It ends once nobody reads its output, even if it has its own process group. */
const PRINT_LOOP = 'while echo working; do sleep 0.5; done';

const simulateElection = (parameters: object, script: Command[], untilMs: number) =>
  simulate({ preset: 'sandbox-leader', parameters, script, untilMs });

async function simulateCutOff(leaderStopsAtDeadline: boolean) {
  const partition = at(6_000, 'partition', { sides: [['coordinator-1'], ['lock-service']] });
  return { leaders: (await simulateElection({ leaderStopsAtDeadline }, [partition], 20_000)).leadersNow };
}

/** One etcd, and a second route to it that can be cut. */
async function startLockService(scope: Scope) {
  const etcd = await EtcdCluster.start(scope, 1);
  const server = etcd.servers[0]!;
  const route = { isCut: false };
  const proxyPort = await startProxy(scope, server.client.port, () => (route.isCut ? 'drop' : 0));
  return { etcd, server, route, proxyPort };
}

/** A leader on the route that can be cut, and a standby. */
async function startCandidates(scope: Scope, leaderOptions: Partial<CandidateOptions> = {}) {
  const service = await startLockService(scope);
  const tokens: number[] = [];
  async function start(port: number, options = {}) {
    const candidate = await fork(scope, 'candidate', { port, ttlMs: TTL_MS, ...options });
    return candidate.on('message', (token: number) => tokens.push(token));
  }
  const leader = await start(service.proxyPort, leaderOptions);
  const oldToken = await waitFor('a leader', () => tokens[0]);
  await start(service.server.client.port);
  const findNewToken = () => tokens.find((token) => token !== oldToken);
  const hasStaleWrite = (newToken: number) => tokens.lastIndexOf(oldToken) > tokens.indexOf(newToken);
  return { ...service, leader, oldToken, findNewToken, hasStaleWrite };
}

/** The returned function says whether the process has run `PRINT_LOOP` since this call. */
function watchWork(child: ChildProcess) {
  let output = '';
  child.stdout!.on('data', (chunk) => {
    output += chunk;
  });
  return () => output.includes('working');
}

const killLeader: Experiment = {
  name: 'kill the leader',
  async observe(scope) {
    const { leader, oldToken, findNewToken } = await startCandidates(scope);
    await kill(leader);
    await sleep(TTL_MS / 2);
    return { waitsForLease: !findNewToken(), tokenRose: (await waitFor('a successor', findNewToken)) > oldToken };
  },
  async simulate() {
    const run = await simulateElection(SESSION, [KILL_LEADER], 20_000);
    return { waitsForLease: run.leaderlessLastMs > TTL_MS / 2, tokenRose: run.token > FIRST_SIMULATED_TOKEN };
  },
};

const cutOffLeader = (stepsDown: boolean): Experiment => ({
  name: `cut off the leader, step down ${stepsDown}`,
  async observe(scope) {
    const { route, findNewToken, hasStaleWrite } = await startCandidates(scope, { stepsDown });
    route.isCut = true;
    const newToken = await waitFor('a successor', findNewToken);
    await sleep(2_000);
    return { leaders: hasStaleWrite(newToken) ? 2 : 1 };
  },
  simulate: () => simulateCutOff(stepsDown),
});

const freezeLeader = (isFenced: boolean): Experiment => ({
  name: `freeze a leader that steps down in time, fencing ${isFenced}`,
  async observe(scope) {
    const candidates = await startCandidates(scope, { stepsDown: true, freezes: true });
    const newToken = await waitFor('a successor', candidates.findNewToken);
    candidates.leader.kill('SIGCONT');
    const sendsStaleWrite = Boolean(await poll(() => candidates.hasStaleWrite(newToken)));
    const { client } = candidates.server;
    const write = async (revision: number) =>
      Boolean(
        isFenced ? (await client.putIf({ key: 'leader', revision }, 'job'))?.succeeded : await client.put('job', 1),
      );
    return { sendsStaleWrite, acceptsNew: await write(newToken), acceptsStale: await write(candidates.oldToken) };
  },
  async simulate() {
    const pause = at(5_500, 'pause', { target: 'leader', forMs: 12_000 });
    const run = await simulateElection({ leaderStopsAtDeadline: true, storageChecksTokens: isFenced }, [pause], 25_000);
    return {
      sendsStaleWrite: run.staleWritesAttempted > 0,
      acceptsNew: run.highestToken > FIRST_SIMULATED_TOKEN,
      acceptsStale: run.staleWritesAccepted > 0,
    };
  },
});

const shortLease: Experiment = {
  name: 'ask for a lease of 1 s',
  difference: { reason: 'minimumLease', simulated: { seconds: 1 } },
  async observe(scope) {
    const { server } = await startLockService(scope);
    return { seconds: Number((await waitFor('a lease', () => server.client.grantLease(1))).TTL) };
  },
  async simulate() {
    const run = await simulateElection({ ...SESSION, sessionTimeoutMs: 1_000 }, [KILL_LEADER], 12_000);
    return { seconds: Math.round(run.leaderlessLastMs / 1_000) };
  },
};

const lockServiceOutage: Experiment = {
  name: 'the lock service is down for two lease times',
  async observe(scope) {
    const { etcd, server, findNewToken } = await startCandidates(scope);
    await sleep(TTL_MS / 2);
    await etcd.kill(server);
    await sleep(2 * TTL_MS);
    etcd.start(server);
    await etcd.waitForLeader();
    await sleep(2 * TTL_MS);
    const lock = await waitFor('a read', () => server.client.get('leader'));
    return { keepsLeader: lock.writes === 1 && !findNewToken() };
  },
  async simulate() {
    const script = [at(6_000, 'crash', { target: 'lock-service' }), at(18_000, 'restart', { target: 'lock-service' })];
    const run = await simulateElection(SESSION, script, 30_000);
    return { keepsLeader: run.leadersNow === 1 && run.token === FIRST_SIMULATED_TOKEN };
  },
};

const etcdctlLock: Experiment = {
  name: 'cut off `etcdctl lock COMMAND`, against step down off',
  async observe(scope) {
    scope.versions.etcdctl = await readVersion('etcdctl', 'version');
    const { server, route, proxyPort } = await startLockService(scope);
    const args = ['lock', `--ttl=${TTL_MS / 1_000}`, 'job', '--', 'sh', '-c', PRINT_LOOP];
    const lock = (port: number) => scope.start('etcdctl', [`--endpoints=${HOST}:${port}`, ...args]);
    const leader = lock(proxyPort);
    await waitFor('a leader', watchWork(leader));
    route.isCut = true;
    await waitFor('a successor', watchWork(lock(server.client.port)));
    await sleep(TTL_MS);
    return { leaders: (await poll(watchWork(leader), 5_000)) ? 2 : 1 };
  },
  simulate: () => simulateCutOff(false),
};

/** Returns the address of the agent's HTTP API. */
async function startConsul(scope: Scope) {
  scope.versions.consul = await readVersion('consul', 'version');
  const port = await allocatePorts(3);
  scope.start('consul', [
    'agent',
    '-dev',
    `-bind=${HOST}`,
    `-client=${HOST}`,
    '-hcl=disable_update_check = true',
    `-hcl=ports { http = ${port}, server = ${port + 1}, serf_lan = ${port + 2}, serf_wan = -1, dns = -1, grpc = -1 }`,
  ]);
  // A session needs the node's health check to pass.
  await waitFor('Consul', async () => {
    const response = await fetch(`http://${HOST}:${port}/v1/health/state/passing`).catch(() => undefined);
    return response?.ok && (await response.json()).length > 0;
  });
  return `${HOST}:${port}`;
}

/** The only measured duration, because a scenario asks learners for it. */
const consulLock: Experiment = {
  name: 'kill `consul lock` with its defaults',
  // The kill can fall anywhere between two renewals, which are 7.5 s apart.
  tolerance: 7,
  async observe(scope) {
    const address = await startConsul(scope);
    const lock = () => scope.start('consul', ['lock', `-http-addr=${address}`, 'job', PRINT_LOOP]);
    const leader = lock();
    await waitFor('a leader', watchWork(leader));
    const hasSuccessor = watchWork(lock());
    await sleep(3_000);
    await kill(leader);
    const killedAt = performance.now();
    await waitFor('a successor', hasSuccessor);
    return { seconds: Math.round((performance.now() - killedAt) / 1_000) };
  },
  async simulate() {
    const script = [at(10_000, 'crash', { target: 'leader' })];
    const run = await simulate({ preset: 'defaults-consul', script, untilMs: 70_000 });
    return { seconds: Math.round(run.leaderlessLastMs / 1_000) };
  },
};

export const leases: Experiment[] = [
  consulLock,
  lockServiceOutage,
  killLeader,
  cutOffLeader(false),
  cutOffLeader(true),
  freezeLeader(false),
  freezeLeader(true),
  shortLease,
  etcdctlLock,
];
