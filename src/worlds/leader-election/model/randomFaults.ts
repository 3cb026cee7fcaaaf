import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { draw } from '#engine/simulation/kernel/random.ts';
import type { CommandOf } from '#engine/simulation/kernel/types.ts';
import { faultTimes } from '#engine/simulation/scenarios/faultTimes.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import type { Params } from './parameters.ts';
import { getCoordinators, hasLockService, LOCK_SERVICE, STORAGE } from './protocol/index.ts';
import type { LeaderElection } from './types.ts';

/**
 * Generates a script of random faults, modelled on Jepsen's nemeses: crash, pause, clock skew, partition, one-way link
 * failure, slow disk. The seed determines the script. `faultIntervalMs` is the mean time between faults (0: none), and
 * all faults end at `faultsUntilMs`.
 */
export function generateLeaderElectionFaults(
  parameters: Params,
  seed: number,
): readonly ScenarioEntry<LeaderElection>[] {
  const meanMs = parameters.faultIntervalMs;
  const untilMs = parameters.faultsUntilMs;
  if (meanMs === 0) return [];
  let counter = 0;
  let faults = 0;
  const random = (): number => draw(seed, 'unrest', counter++);
  const coordinators = parameters.coordinators;
  const service = hasLockService(parameters.strategy) ? [LOCK_SERVICE] : [];
  const anyCoordinator = (): string => createAddress('coordinator', 1 + Math.floor(random() * coordinators));
  const victim = (): string => (random() < 0.6 ? 'leader' : anyCoordinator());
  const servers = [...service, STORAGE];
  const anyServer = (): string => servers[Math.floor(random() * servers.length)]!;
  const entries: ScenarioEntry<LeaderElection>[] = [];
  const add = (atMs: number, command: CommandOf<LeaderElection>): void => {
    if (atMs < untilMs) entries.push({ ...command, atMs });
  };
  for (const atMs of faultTimes(meanMs, FIRST_FAULT_MS, untilMs, random)) {
    const durationMs = Math.round(MIN_DURATION_MS + random() * (MAX_DURATION_MS - MIN_DURATION_MS));
    const id = `unrest-${++faults}`;
    const kind = random();
    if (kind < 0.14) {
      // Target an address: by the time of the restart, a role could resolve to another process.
      const target = anyCoordinator();
      add(atMs, { do: 'crash', target });
      add(atMs + durationMs, { do: 'restart', target });
    } else if (kind < 0.2) add(atMs, { do: 'crash', target: 'leader' });
    else if (kind < 0.27) add(atMs, { do: 'restart', target: anyCoordinator() });
    else if (kind < 0.33) add(atMs, { do: 'stop', target: victim() });
    else if (kind < 0.51) add(atMs, { do: 'pause', target: victim(), forMs: durationMs });
    else if (kind < 0.63) {
      const ratePpm = Math.round(MIN_RATE_PPM + random() * (MAX_RATE_PPM - MIN_RATE_PPM));
      add(atMs, { do: 'skew', target: victim(), ratePpm, offsetMs: Math.round((random() - 0.5) * OFFSET_RANGE_MS) });
    } else if (kind < 0.71) {
      add(atMs, { do: 'partition', id, sides: [[anyCoordinator()], ['rest']] });
      add(atMs + durationMs, { do: 'heal', id });
    } else if (kind < 0.87) {
      const first = anyCoordinator();
      const second = random() < 0.7 ? anyServer() : anyCoordinator();
      if (first === second) continue;
      const [from, to] = random() < 0.5 ? [first, second] : [second, first];
      const bothWays = random() < 0.4;
      add(atMs, { do: 'cut', from, to, bothWays });
      add(atMs + durationMs, { do: 'mend', from, to, bothWays });
    } else if (kind < 0.92) {
      const target = anyServer();
      add(atMs, { do: 'crash', target });
      add(atMs + Math.round(durationMs / 4), { do: 'restart', target });
    } else if (kind < 0.96) {
      add(atMs, {
        do: 'slow',
        target: anyServer(),
        factor: 1 + Math.round(random() * MAX_SLOWDOWN),
        forMs: durationMs,
      });
    } else add(atMs, { do: 'elect', target: anyCoordinator() });
  }
  return [...sortByTime(entries), ...endAllFaults(parameters, servers, untilMs)];
}

const FIRST_FAULT_MS = 1_500;
const MIN_DURATION_MS = 300;
const MAX_DURATION_MS = 14_000;
/** Clock rates from 0.4 to 1.8 times real time: more drift than a lease tolerates. */
const MIN_RATE_PPM = 400_000;
const MAX_RATE_PPM = 1_800_000;
const OFFSET_RANGE_MS = 60_000;
const MAX_SLOWDOWN = 100;

/** A stable sort. */
function sortByTime(entries: readonly ScenarioEntry<LeaderElection>[]): readonly ScenarioEntry<LeaderElection>[] {
  return entries
    .map((entry, k) => ({ entry, k }))
    .sort((a, b) => a.entry.atMs - b.entry.atMs || a.k - b.k)
    .map(({ entry }) => entry);
}

/** Ends all faults: partitions, broken links, crashes, pauses, wrong clocks, slow disks. */
function endAllFaults(
  parameters: Params,
  servers: readonly string[],
  atMs: number,
): readonly ScenarioEntry<LeaderElection>[] {
  const entries: ScenarioEntry<LeaderElection>[] = [{ atMs, do: 'heal' }];
  const all = [...getCoordinators(parameters), ...servers];
  for (const target of all) {
    entries.push({ atMs, do: 'resume', target }, { atMs, do: 'restart', target });
    entries.push({ atMs, do: 'skew', target, ratePpm: 1_000_000, offsetMs: 0 });
    for (const to of all) if (to !== target) entries.push({ atMs, do: 'mend', from: target, to, bothWays: false });
  }
  return entries;
}
