import { createSimulation, msToMicros, type Parameters, type TraceEntry } from '#engine/simulation/kernel/index.ts';
import { draw } from '#engine/simulation/kernel/random.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { toKernelScript } from '#engine/simulation/scenarios/scenario.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { leaderElectionCheckers } from '#worlds/leader-election/model/invariants/index.ts';
import { strategies } from '#worlds/leader-election/model/protocol/index.ts';
import { world as leaderElection } from '#worlds/leader-election/world.ts';

/*
 * Experiments that compare the leader election world with the guarantees of real lock services. Most run without jobs,
 * to isolate the election.
 */

const DEFAULTS = getDefaultParameters(leaderElection);

/** Kubernetes' client-go, `leaderelection.go`: LeaseDuration, RenewDeadline, RetryPeriod, JitterFactor. */
const KUBERNETES: Parameters = {
  strategy: 'lease',
  expiryJudgedBy: 'standby',
  leaseDurationMs: 15_000,
  renewDeadlineMs: 10_000,
  retryPeriodMs: 2_000,
  retryJitterFactor: 1.2,
};

/** No network or disk latency, as the published arithmetic assumes, and no jobs. */
const NO_LATENCY: Parameters = { arrivalRatePerSecond: 0, linkMs: 0, linkJitterMs: 0, lockServiceDiskSyncMs: 0 };

type ElectionTrial = { readonly entries: readonly TraceEntry[]; readonly isBroken: (invariantId: string) => boolean };

/** Runs a scenario, recording only the trace entries of `recordedKinds`. */
function runElection(
  overrides: Parameters,
  script: readonly ScenarioEntry[],
  seed: number,
  untilMs: number,
  recordedKinds: readonly string[],
): ElectionTrial {
  const parameters = { ...DEFAULTS, ...overrides };
  const entries: TraceEntry[] = [];
  const scenario = {
    format: 1,
    world: 'leader-election',
    title: '',
    speed: 1,
    seed,
    untilMs,
    parameters,
    script,
  } as const;
  const simulation = createSimulation({
    world: leaderElection.kernel,
    parameters,
    seed,
    script: toKernelScript(scenario, leaderElection),
    folds: leaderElectionCheckers,
    onEntry: (entry) => {
      if (recordedKinds.includes(entry.kind)) entries.push(entry);
    },
  });
  simulation.runUntil(msToMicros(untilMs));
  const ending = { atMicros: simulation.nowMicros, view: simulation.view };
  return {
    entries,
    isBroken: (invariantId) => {
      const checker = leaderElectionCheckers.find(({ id }) => id === invariantId)!;
      return checker.verdict(simulation.foldState(invariantId), ending).kind === 'broken';
    },
  };
}

const seconds = (entry: TraceEntry | undefined) => (entry === undefined ? Number.NaN : entry.atMicros / 1e6);

/** A random time between two bounds, in milliseconds, rounded to a microsecond. */
function randomTimeMs(seed: number, purpose: string, fromMs: number, toMs: number): number {
  return Math.round((fromMs + draw(seed, `paper:${purpose}`, 0) * (toMs - fromMs)) * 1_000) / 1_000;
}

/**
 * Crashes the leader. Returns the seconds until another process holds the lease, since the last renewal and since the
 * crash.
 */
export function measureTakeover(seed: number): { readonly sinceRenewal: number; readonly sinceCrash: number } {
  const crashMs = randomTimeMs(seed, 'crash', 20_000, 30_000);
  const script = [{ atMs: crashMs, do: 'crash', target: 'leader' }];
  const recordedKinds = ['leaseGranted', 'leaseRenewed'];
  const { entries } = runElection({ ...KUBERNETES, ...NO_LATENCY }, script, seed, 60_000, recordedKinds);
  const next = entries.find(({ kind, data }) => kind === 'leaseGranted' && data.token === 34);
  const last = entries.filter(({ data }) => data.token === 33).at(-1);
  return { sinceRenewal: seconds(next) - seconds(last), sinceCrash: seconds(next) - crashMs / 1_000 };
}

/** Cuts the leader off from the lock service. Returns the seconds from its last renewal until it steps down. */
export function measureStepDown(seed: number): number {
  const script = [{ atMs: randomTimeMs(seed, 'cut', 20_000, 30_000), do: 'cut', from: 'leader', to: 'lock-service' }];
  const recordedKinds = ['leaseGranted', 'leaseRenewed', 'leadershipEnded'];
  const { entries } = runElection({ ...KUBERNETES, ...NO_LATENCY }, script, seed, 60_000, recordedKinds);
  const end = entries.find(({ kind }) => kind === 'leadershipEnded');
  const last = entries.filter(({ kind, data }) => kind !== 'leadershipEnded' && data.token === 33).at(-1);
  return seconds(end) - seconds(last);
}

/**
 * Offsets each clock by up to a day, with rates that differ by a factor between `fromRatio` and `toRatio`, then cuts
 * the leader off from the lock service. Returns whether two processes ever led at once.
 */
export function hasTwoLeaders(seed: number, fromRatio: number, toRatio: number): boolean {
  const random = (purpose: string) => draw(seed, `paper:${purpose}`, 0);
  const ratio = fromRatio + random('ratio') * (toRatio - fromRatio);
  // The leader has the slow clock. The true rate is the geometric mean of the slow and the fast one.
  const slowPpm = Math.round(1_000_000 / Math.sqrt(ratio));
  const fastPpm = Math.floor(slowPpm * ratio);
  const day = 86_400_000;
  const script: ScenarioEntry[] = [1, 2, 3].map((n) => ({
    atMs: 0,
    do: 'skew',
    target: `coordinator-${n}`,
    offsetMs: Math.round((random(`offset:${n}`) - 0.5) * 2 * day),
    ratePpm: n === 1 ? slowPpm : fastPpm,
  }));
  script.push({
    atMs: randomTimeMs(seed, 'cut', 20_000, 30_000),
    do: 'cut',
    from: 'coordinator-1',
    to: 'lock-service',
  });
  const conditions = { arrivalRatePerSecond: 0, linkMs: 20, linkJitterMs: 200, messageLossProbability: 0.02 };
  return runElection({ ...KUBERNETES, ...conditions }, script, seed, 90_000, []).isBroken('atMostOneLeader');
}

/** Crashes the first of the candidates and counts the watches that fire, with ZooKeeper's recipe or the naive one. */
export function countWatchesFired(candidates: number, watchesPredecessorOnly: boolean, seed: number): number {
  const parameters = { strategy: 'session', coordinators: candidates, watchesPredecessorOnly, linkJitterMs: 100 };
  const script = [{ atMs: randomTimeMs(seed, 'crash', 5_000, 8_000), do: 'crash', target: 'leader' }];
  const run = runElection({ ...parameters, arrivalRatePerSecond: 0 }, script, seed, 15_000, ['watchFired']);
  return run.entries.length;
}

/** Runs Consul's lock under random faults. Counts the invalidations, and the grants within the lock delay after one. */
export function countGrantsInLockDelay(seed: number): { readonly grants: number; readonly invalidations: number } {
  const lockDelayMs = 15_000;
  const parameters = { strategy: 'lockDelay', lockDelayMs, faultIntervalMs: 4_000, faultsUntilMs: 100_000 };
  const recordedKinds = ['leaseExpired', 'leaseGranted'];
  const { entries } = runElection({ ...parameters, arrivalRatePerSecond: 0 }, [], seed, 120_000, recordedKinds);
  let grants = 0;
  let invalidations = 0;
  let expiredMicros = Number.NEGATIVE_INFINITY;
  for (const { kind, atMicros } of entries) {
    if (kind === 'leaseExpired') {
      invalidations++;
      expiredMicros = atMicros;
    } else if (atMicros - expiredMicros < msToMicros(lockDelayMs)) grants++;
  }
  return { grants, invalidations };
}

/** Every strategy, plus the lease whose expiry the service decides. */
export const ELECTION_VARIANTS: { readonly [label: string]: Parameters } = {
  ...Object.fromEntries(strategies.map(({ id }) => [id, { strategy: id }])),
  'lease, judged by the service': { strategy: 'lease', expiryJudgedBy: 'service' },
};

/**
 * Parameters with random message loss. The configured time limit is minimal, so only the bound derived from the
 * parameters applies.
 */
export function getLossyParameters(variant: string, messageLossProbability: number): Parameters {
  return {
    ...DEFAULTS,
    ...ELECTION_VARIANTS[variant],
    messageLossProbability,
    someoneLeadsWithinMs: 1,
    arrivalRatePerSecond: 0.1,
  };
}

/** Whether a leader always emerged in time, both without crashes and with two leader crashes. */
export function leadsInTime(variant: string, loss: number, seed: number): boolean {
  const crashes: readonly ScenarioEntry[] = [
    { atMs: randomTimeMs(seed, 'crash', 5_000, 15_000), do: 'crash', target: 'leader' },
    ...[1, 2, 3].map((n) => ({ atMs: 75_000, do: 'restart', target: `coordinator-${n}` })),
    { atMs: randomTimeMs(seed, 'crash again', 80_000, 90_000), do: 'crash', target: 'leader' },
  ];
  return [[], crashes].every(
    (script) =>
      !runElection(getLossyParameters(variant, loss), script, seed, 150_000, []).isBroken('someoneLeadsEventually'),
  );
}

const STRATEGIES = ['lease', 'session', 'lockDelay'];

/** Whether storage ever accepts a stale write under random crashes, pauses, clock skew and cuts. */
export function acceptsStaleWrite(seed: number, storageChecksTokens: boolean): boolean {
  const parameters = {
    strategy: STRATEGIES[seed % STRATEGIES.length]!,
    expiryJudgedBy: seed % 2 === 0 ? 'standby' : 'service',
    storageChecksTokens,
    faultIntervalMs: 2_500,
    faultsUntilMs: 30_000,
    prepareMs: 800,
    lockDelayMs: 1_000,
    linkJitterMs: 100,
    messageLossProbability: 0.02,
  };
  return runElection(parameters, [], seed, 40_000, []).isBroken('noStaleWriteAccepted');
}
