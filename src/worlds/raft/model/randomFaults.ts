import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import { draw } from '#engine/simulation/kernel/random.ts';
import type { CommandOf } from '#engine/simulation/kernel/types.ts';
import { faultTimes } from '#engine/simulation/scenarios/faultTimes.ts';
import type { Params } from './parameters.ts';
import type { RaftScriptEntry, ReplicatedQueue } from './types.ts';

/**
 * Generates a script of random faults, modelled on Jepsen's nemeses: kill, pause, clock skew, partition, one-way link
 * failure, slow disk, membership change. The seed determines the script. `faultIntervalMs` is the mean time between
 * faults (0: none), and all faults end at `faultsUntilMs`.
 */
export function generateReplicatedQueueFaults(parameters: Params, seed: number): readonly RaftScriptEntry[] {
  const meanMs = parameters.faultIntervalMs;
  const untilMs = parameters.faultsUntilMs;
  if (meanMs === 0) return [];
  let counter = 0;
  const random = (): number => draw(seed, 'unrest', counter++);
  const servers = parameters.servers + parameters.spareServers;
  const anyServer = (): string => createAddress('server', 1 + Math.floor(random() * servers));
  const victim = (): string => (random() < 0.4 ? 'leader' : anyServer());
  const entries: RaftScriptEntry[] = [];
  const add = (atMs: number, entry: CommandOf<ReplicatedQueue>): void => {
    if (atMs < untilMs) entries.push({ ...entry, atMs });
  };
  let jobs = 0;
  for (const atMs of faultTimes(meanMs, FIRST_FAULT_MS, untilMs, random)) {
    const durationMs = Math.round(MIN_FAULT_MS + random() * (MAX_FAULT_MS - MIN_FAULT_MS));
    const id = `unrest-${entries.length}`;
    const kind = random();
    if (kind < 0.22) {
      // Target an address: by the time of the restart, a role could resolve to another server.
      const target = anyServer();
      add(atMs, { do: 'crash', target });
      add(atMs + durationMs, { do: 'restart', target });
    } else if (kind < 0.3) add(atMs, { do: 'crash', target: 'leader' });
    else if (kind < 0.38) add(atMs, { do: 'restart', target: anyServer() });
    else if (kind < 0.46) add(atMs, { do: 'pause', target: victim(), forMs: durationMs });
    else if (kind < 0.54) {
      const ratePpm = Math.round(MIN_CLOCK_RATE_PPM + random() * (MAX_CLOCK_RATE_PPM - MIN_CLOCK_RATE_PPM));
      add(atMs, {
        do: 'skew',
        target: victim(),
        ratePpm,
        offsetMs: Math.round((random() - 0.5) * MAX_CLOCK_OFFSET_MS),
      });
    } else if (kind < 0.66) {
      const alone = random() < 0.4;
      const side = alone ? [victim()] : [...new Set([anyServer(), anyServer(), 'client-1'])];
      add(atMs, { do: 'partition', id, sides: [side, ['rest']] });
      add(atMs + durationMs, { do: 'heal', id });
    } else if (kind < 0.78) {
      const from = anyServer();
      const to = anyServer();
      if (from === to) continue;
      const bothWays = random() < 0.4;
      add(atMs, { do: 'cut', from, to, bothWays });
      add(atMs + durationMs, { do: 'mend', from, to, bothWays });
    } else if (kind < 0.84) {
      add(atMs, { do: 'slow', target: victim(), factor: 1 + Math.round(random() * MAX_SLOWDOWN), forMs: durationMs });
    } else if (kind < 0.89) add(atMs, { do: 'transfer', target: anyServer() });
    else if (kind < 0.95) add(atMs, { do: random() < 0.5 ? 'addServer' : 'removeServer', target: anyServer() });
    else if (kind < 0.98) add(atMs, { do: 'elect', target: anyServer() });
    else add(atMs, { do: 'submit', item: FIRST_JOB_ID + jobs++ });
  }
  return [...sortByTime(entries), ...endAllFaults(servers, untilMs)];
}

const FIRST_FAULT_MS = 300;
/** Far from the job ids that the workload and the user submit. */
const FIRST_JOB_ID = 7_001;
const MIN_FAULT_MS = 20;
const MAX_FAULT_MS = 900;
/** Clock rates from 0.7 to 1.3 times real time. */
const MIN_CLOCK_RATE_PPM = 700_000;
const MAX_CLOCK_RATE_PPM = 1_300_000;
const MAX_CLOCK_OFFSET_MS = 2_000;
const MAX_SLOWDOWN = 20;

/** A stable sort. */
function sortByTime(entries: readonly RaftScriptEntry[]): readonly RaftScriptEntry[] {
  return entries
    .map((entry, k) => ({ entry, k }))
    .sort((a, b) => a.entry.atMs - b.entry.atMs || a.k - b.k)
    .map(({ entry }) => entry);
}

/** Ends every fault: partitions, broken links, crashes, pauses, wrong clocks. */
function endAllFaults(servers: number, atMs: number): readonly RaftScriptEntry[] {
  const entries: RaftScriptEntry[] = [{ atMs, do: 'heal' }];
  for (let n = 1; n <= servers; n++) {
    const target = createAddress('server', n);
    entries.push({ atMs, do: 'resume', target }, { atMs, do: 'restart', target });
    entries.push({ atMs, do: 'skew', target, ratePpm: 1_000_000, offsetMs: 0 });
    for (let other = 1; other <= servers; other++) {
      if (other !== n)
        entries.push({ atMs, do: 'mend', from: target, to: createAddress('server', other), bothWays: false });
    }
  }
  return entries;
}
