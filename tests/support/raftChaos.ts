import { msToMicros } from '#engine/simulation/kernel/index.ts';
import { draw } from '#engine/simulation/kernel/random.ts';
import { getDefaultParameters } from '#engine/simulation/scenarios/parameters.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { startRun } from '#runs/analysis/run.ts';
import { chaosRaft } from '#worlds/raft/library/chaosRaft.ts';
import { world as replicatedQueue } from '#worlds/raft/world.ts';

export type RaftChaosOptions = {
  /** Overrides for the parameters of the preset `chaos-raft`. */
  readonly parameters?: Readonly<Record<string, unknown>>;
  readonly untilMs?: number;
};

/** Metrics are left out for speed: only the invariants matter here. */
const WORLD = { ...replicatedQueue, metrics: [] };

/** Runs `chaos-raft` with a seed. Returns the time and reason of each violation, by invariant id. */
export function findChaosViolations(
  seed: number,
  { parameters, untilMs }: RaftChaosOptions = {},
): ReadonlyMap<string, string> {
  const allParameters = {
    ...getDefaultParameters(replicatedQueue),
    ...chaosRaft.parameters,
    ...parameters,
  } as Scenario['parameters'];
  const simulation = startRun({ ...chaosRaft, seed, parameters: allParameters }, WORLD);
  simulation.runUntil(msToMicros(untilMs ?? chaosRaft.untilMs));
  const ending = { atMicros: simulation.nowMicros, view: simulation.view };
  const broken = new Map<string, string>();
  for (const { id, verdict } of WORLD.checkers) {
    const result = verdict(simulation.foldState(id), ending);
    if (result.kind === 'broken') broken.set(id, `${result.atMicros / 1_000} ms: ${result.because}`);
  }
  return broken;
}

/** Cluster parameters derived from a seed: any size, any network conditions, and any options that keep Raft safe. */
export function randomClusterParameters(seed: number): Readonly<Record<string, unknown>> {
  let counter = 0;
  const pick = <T>(...choices: readonly T[]): T =>
    choices[Math.floor(draw(seed, 'varied', counter++) * choices.length)]!;
  return {
    servers: pick(1, 2, 3, 3, 4, 5, 5, 6, 7),
    spareServers: pick(0, 1, 2),
    membershipMode: pick('joint', 'single'),
    learnersFirst: pick(true, false),
    snapshotEveryEntries: pick(0, 4, 25),
    snapshotChunks: pick(1, 4),
    preVote: pick(true, false),
    checkQuorum: pick(true, true, false),
    leaderStickiness: pick(true, false),
    noOpAtTermStart: pick(true, true, false),
    maxEntriesPerAppend: pick(1, 5, 64),
    maxInFlightAppends: pick(1, 3, 8),
    clients: pick(1, 3),
    workers: pick(0, 2),
    workload: pick('writes', 'jobs', 'readsAndWrites'),
    operationsOpenMost: pick(1, 4),
    delivery: pick('atMostOnce', 'atLeastOnce', 'exactlyOnce', 'exactlyOnce'),
    idempotencyKeys: pick(true, false),
    messageLossProbability: pick(0, 0.03, 0.1),
    messageDuplicationProbability: pick(0, 0.05, 0.2),
    linkJitterMs: pick(0, 30, 80),
    diskSyncMs: pick(0, 5, 20),
    diskSyncJitterMs: pick(0, 10),
    faultIntervalMs: pick(80, 150),
    entriesKeptAfterSnapshot: pick(0, 2, 30),
    duringDiskWrites: pick('everything', 'heartbeats', 'nothing'),
  };
}

/** The invariants that these parameters do not guarantee. */
export function getUnguaranteedInvariants(parameters: Readonly<Record<string, unknown>>): readonly string[] {
  const { delivery, messageDuplicationProbability, preVote } = parameters;
  const mayDuplicate =
    delivery === 'atLeastOnce' || (delivery === 'atMostOnce' && (messageDuplicationProbability as number) > 0);
  return [
    // Without client sessions, a duplicated command is applied twice (dissertation §6.3).
    ...(mayDuplicate ? ['linearizable', 'eachJobTakesEffectOnce'] : []),
    // Without pre-vote, a partitioned server rejoins with a higher term (dissertation §9.6).
    ...(preVote === false ? ['leaderUndisturbed'] : []),
  ];
}
