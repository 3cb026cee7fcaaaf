import { createSimulation, msToMicros } from '#engine/simulation/kernel/index.ts';
import { draw } from '#engine/simulation/kernel/random.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import { leaderWithin } from '#worlds/raft/model/invariants/liveness.ts';
import type { RaftMessage } from '#worlds/raft/model/protocol/index.ts';
import type { RaftView } from '#worlds/raft/model/types.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';

/**
 * The setup of Figure 16 of the Raft paper (Ongaro and Ousterhout, ATC 2014; also in Ongaro's dissertation, 9.3): five
 * servers, a crashed leader, and a forced worst case. The survivors' timers all start with the last heartbeat. All logs
 * differ in length, so two of the four survivors cannot win. The crash is uniform within the heartbeat interval, which
 * is half the minimum timeout. Network and disk are calibrated: 0.5 ms ± 50 % one way, and 4 ms ± 50 % to persist a
 * vote, which a candidate does before requesting votes. Pre-vote, check-quorum and leader stickiness are off.
 */
export type TimeoutRange = { readonly minMs: number; readonly maxMs: number };

const CALIBRATED = {
  ...getDefaultParameters(replicatedQueue),
  servers: 5,
  preVote: false,
  checkQuorum: false,
  leaderStickiness: false,
  linkMs: 0.25,
  linkJitterMs: 0.5,
  diskSyncMs: 2,
  diskSyncJitterMs: 4,
  clients: 0,
};

/** Longest first. The crashed leader has the longest log. */
const LOGS = {
  'server-1': '1 1 1 1 1',
  'server-2': '1 1 1 1',
  'server-3': '1 1 1',
  'server-4': '1 1',
  'server-5': '1',
};

/** A cluster without a leader by this time counts as never electing one. */
const MAX_WAIT_MS = 60_000;

/**
 * Milliseconds from the leader's crash until all other servers have heard from the new leader. Infinity if none is
 * elected within a minute.
 */
export function timeWithoutLeaderMs({ minMs, maxMs }: TimeoutRange, seed: number): number {
  const informed = new Set<string>();
  const simulation = createSimulation({
    world: replicatedQueue.kernel,
    parameters: {
      ...CALIBRATED,
      electionTimeoutMinMs: minMs,
      electionTimeoutMaxMs: maxMs,
      heartbeatIntervalMs: minMs / 2,
    },
    seed,
    start: { logs: LOGS },
    script: [{ atMicros: 0, command: { do: 'crash', target: 'server-1' } }],
    onEntry: ({ kind, address, data }) => {
      if (kind === 'messageDelivered' && (data.message as RaftMessage).kind === 'appendEntries') informed.add(address);
    },
  });
  const others = 3;
  while (informed.size < others && simulation.nowMicros < msToMicros(MAX_WAIT_MS)) simulation.step();
  if (informed.size < others) return Number.POSITIVE_INFINITY;
  // The crash time is uniform in the heartbeat interval that began when the timers started.
  const crashMs = draw(seed, 'paper:crash', 0) * (minMs / 2);
  return simulation.nowMicros / 1_000 - crashMs;
}

/** Medians of Figure 16, digitised from the dissertation's vector graphics (Ongaro 2014, CC BY 4.0), in ms. */
export const FIGURE_16_MEDIANS: readonly (TimeoutRange & { readonly medianMs: number; readonly onlyOrder?: true })[] = [
  { minMs: 150, maxMs: 150, medianMs: 41_108, onlyOrder: true },
  { minMs: 150, maxMs: 151, medianMs: 1_198, onlyOrder: true },
  { minMs: 150, maxMs: 155, medianMs: 287, onlyOrder: true },
  { minMs: 150, maxMs: 175, medianMs: 141 },
  { minMs: 150, maxMs: 200, medianMs: 146 },
  { minMs: 150, maxMs: 300, medianMs: 171 },
  { minMs: 12, maxMs: 24, medianMs: 30 },
  { minMs: 25, maxMs: 50, medianMs: 43 },
  { minMs: 50, maxMs: 100, medianMs: 67 },
  { minMs: 100, maxMs: 200, medianMs: 120 },
];

/**
 * Whether the first election ends in a split vote (Ongaro's dissertation, 9.1). Every link's latency is `latencyShare`
 * of the timeout range's width. `failed` servers are down, disks are instant, and all logs are equal.
 */
export function splitsFirstVote(servers: number, failed: number, latencyShare: number, seed: number): boolean {
  const widthMs = 100;
  const parameters = {
    ...CALIBRATED,
    servers,
    linkMs: latencyShare * widthMs,
    linkJitterMs: 0,
    diskSyncMs: 0,
    diskSyncJitterMs: 0,
    electionTimeoutMinMs: 2 * widthMs,
    electionTimeoutMaxMs: 3 * widthMs,
    heartbeatIntervalMs: widthMs,
  };
  const crash = (n: number) => ({ atMicros: 0, command: { do: 'crash', target: `server-${servers - n}` } });
  let winner: number | undefined;
  const simulation = createSimulation({
    world: replicatedQueue.kernel,
    parameters,
    seed,
    script: Array.from({ length: failed }, (_, n) => crash(n)),
    onEntry: ({ kind, data }) => {
      if (kind === 'leaderElected') winner ??= data.term as number;
    },
  });
  while (winner === undefined && simulation.nowMicros < msToMicros(MAX_WAIT_MS)) simulation.step();
  return winner !== 1;
}

/**
 * The closed form: the probability that so many servers time out within one latency of the first that none gets a
 * majority.
 */
export function splitVoteProbability(servers: number, failed: number, latencyShare: number): number {
  const available = servers - failed;
  const colliding = available - Math.floor(servers / 2) + 1;
  let sum = 0;
  for (let k = colliding - 1; k <= available; k++) {
    sum += choose(available, k) * latencyShare ** k * (1 - latencyShare) ** (available - k);
  }
  return sum;
}

function choose(n: number, k: number): number {
  let ways = 1;
  for (let i = 1; i <= k; i++) ways = (ways * (n - k + i)) / i;
  return ways;
}

/** Whether `leaderWithin` holds with random message loss and a leader crash every 10 s. */
export function leadsInTimeUnderLoss(messageLossProbability: number, seed: number): boolean {
  const untilMs = 60_000;
  const script = [];
  for (let atMs = 5_000; atMs < untilMs; atMs += 10_000) {
    script.push({ atMicros: msToMicros(atMs), command: { do: 'crash', target: 'leader' } });
    for (let n = 1; n <= 5; n++) {
      script.push({ atMicros: msToMicros(atMs + 5_000), command: { do: 'restart', target: `server-${n}` } });
    }
  }
  const simulation = createSimulation({
    world: replicatedQueue.kernel,
    parameters: { ...getDefaultParameters(replicatedQueue), clients: 0, messageLossProbability },
    seed,
    script,
    folds: [leaderWithin],
  });
  simulation.runUntil(msToMicros(untilMs));
  const state = simulation.foldState(leaderWithin.id) as typeof leaderWithin.start;
  return (
    leaderWithin.verdict(state, { atMicros: simulation.nowMicros, view: simulation.view as RaftView }).kind !== 'broken'
  );
}
