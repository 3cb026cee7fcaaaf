import { sumBy } from '#common/utils/math.ts';
import { findProcessFault, getParametersAt } from '#engine/narration/activeFaults.ts';
import { findOnset, listChanges } from '#engine/narration/onset.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import type { RunHistory } from '#engine/narration/runHistory.ts';
import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address, KernelEntry, TraceEntry, WorldTypes } from '#engine/simulation/kernel/types.ts';
import { findSlowdown, NOW } from './faultExplanations.ts';

/*
 * Compares the arrival rate with a pool's capacity under the settings and faults in force, and finds what tipped it. The
 * capacity is an estimate, so it selects the changes to name, and a sentence may state it only as “about”.
 */

/** The processes that share a world's jobs. */
export type Pool<W extends WorldTypes = WorldTypes> = {
  readonly kind: 'worker' | 'app';
  getSize(parameters: W['params']): number;
  /** How long one job occupies a process. */
  getJobMs(parameters: W['params'], slowFactor: number): number;
  /** Whether a running process gets jobs. By default it does. */
  isAvailable?(address: Address, run: RunHistory<W>, atId: number): boolean;
  /** The kind of entry with which a new process becomes available, if that takes time. */
  readonly readyKind?: string;
};

/** Rates are in jobs per second. */
type Load = {
  readonly arrivalRate: number;
  readonly capacity: number;
  readonly availableCount: number;
  /** The crashes, pauses and slowdowns that lower the capacity. */
  readonly faults: readonly TraceEntry[];
};

/** Its `faults` are only those to blame. */
export type Overload = Load & {
  readonly pool: Pool;
  /** The entry ids of its period. */
  readonly fromId: number;
  readonly toId: number;
  /** The changes of settings that are in force, and add to it. */
  readonly settings: readonly KernelEntry<'parameterChanged'>[];
  /** Set if only its backlog is left: the change that ended these rates. */
  readonly end: TraceEntry | undefined;
};

/** A smaller excess than this rounding is no overload. */
const roundRate = (rate: number): number => Number(rate.toFixed(rate < 1 ? 2 : 1));

/** The load at an entry id, as if the `ignored` faults had not happened. */
export function getLoad(pool: Pool, run: RunHistory, atId: number, ignored: readonly TraceEntry[] = []): Load {
  const parameters = getParametersAt(run, atId);
  const members = Array.from({ length: pool.getSize(parameters) }, (_, index) => {
    const address = createAddress(pool.kind, index + 1);
    const outage = findProcessFault(address, run, atId);
    const slowdown = findSlowdown(address, run, atId);
    const fault = outage ?? slowdown?.start;
    if (fault && ignored.includes(fault)) return { rate: 1_000 / pool.getJobMs(parameters, 1) };
    if (outage || pool.isAvailable?.(address, run, atId) === false) return { rate: 0, fault };
    return { rate: 1_000 / pool.getJobMs(parameters, slowdown?.factor ?? 1), fault };
  });
  return {
    arrivalRate: Number(parameters.arrivalRatePerSecond),
    capacity: roundRate(sumBy(members, ({ rate }) => rate)),
    availableCount: members.filter(({ rate }) => rate > 0).length,
    faults: members.flatMap(({ fault }) => fault ?? []),
  };
}

const getExcess = ({ arrivalRate, capacity }: Load): number => arrivalRate - capacity;

/**
 * The overload that makes jobs wait at an entry id: the one in force, or else the one that left the most of the backlog.
 * `holder` is the process that has the backlog, where each has a queue of its own.
 */
export function findOverload(pool: Pool, run: RunHistory, atId = NOW, holder?: Address): Overload | undefined {
  if (getExcess(getLoad(pool, run, atId)) > 0) return attributeOverload(pool, run, atId);
  // A slow process builds up a queue of its own, whatever the pool can do.
  if (holder !== undefined && findSlowdown(holder, run, atId, NOW)) return undefined;
  const backlogId = findBacklogStartId(pool, run, atId, holder);
  const ready = pool.readyKind === undefined ? [] : run.all(pool.readyKind, ({ id }) => id <= atId);
  const changes = [...listChanges(run, atId), ...ready].sort((a, b) => a.id - b.id);
  const periods: { load: Load; end: TraceEntry; excessJobs: number }[] = [];
  for (const [index, end] of changes.entries()) {
    if (end.id <= backlogId) continue;
    const load = getLoad(pool, run, end.id - 1);
    const seconds = (end.atMicros - (changes[index - 1]?.atMicros ?? 0)) / 1_000_000;
    // A change that leaves the rates as they are doesn't end a period.
    const previous = periods.at(-1);
    const carried = previous && hasSameRates(previous.load, load) ? previous.excessJobs : 0;
    periods.push({ load, end, excessJobs: carried + getExcess(load) * seconds });
  }
  const worst = periods.sort((a, b) => a.excessJobs - b.excessJobs).at(-1);
  if (worst === undefined || worst.excessJobs < 1) return undefined;
  const past = attributeOverload(pool, run, worst.end.id - 1, worst.end);
  // Newer faults keep the backlog from draining.
  const newer = getLoad(pool, run, atId).faults.filter(({ id }) => id >= worst.end.id);
  return { ...past, faults: [...past.faults, ...newer] };
}

const hasSameRates = (a: Load, b: Load): boolean => a.arrivalRate === b.arrivalRate && a.capacity === b.capacity;

/** A job's way to a free process can take this long. */
const MAX_TRANSIT_MS = 1_000;

/** The arrival of the last job that met no backlog. */
function findBacklogStartId(pool: Pool, run: RunHistory, atId: number, holder: Address | undefined): number {
  const arrivals = new Map(run.all('itemCreated').map((entry) => [entry.data.itemId, entry]));
  const maxWaitMs = Math.max(MAX_TRANSIT_MS, pool.getJobMs(getParametersAt(run, atId), 1));
  const prompt = run.last('workStarted', (start) => {
    const arrival = arrivals.get(start.data.itemId);
    if (arrival === undefined || start.id > atId || start.address !== (holder ?? start.address)) return false;
    return getEntryMs(start) - getEntryMs(arrival) <= maxWaitMs;
  });
  return arrivals.get(prompt?.data.itemId)?.id ?? 0;
}

function attributeOverload(pool: Pool, run: RunHistory, atId: number, end?: TraceEntry): Overload {
  const load = getLoad(pool, run, atId);
  const onset = findOnset((id) => getExcess(getLoad(pool, run, id)) > 0, run, atId);
  const earlier = onset?.kind === 'parameterChanged' ? load.faults.filter(({ id }) => id < onset.id) : [];
  const isOutage = load.availableCount === 0;
  // The pool coped with these faults until a setting changed. They are no cause if it is overloaded without them too.
  const absorbed = !isOutage && getExcess(getLoad(pool, run, atId, earlier)) > 0 ? earlier : [];
  return {
    ...load,
    pool,
    fromId: onset?.id ?? 0,
    toId: atId,
    faults: load.faults.filter((fault) => !absorbed.includes(fault)),
    settings: isOutage ? [] : findHarmfulSettings(pool, run, onset?.id ?? 0, atId),
    end,
  };
}

/** The last change of each setting whose value loads the pool more than that at the start, or that before the onset. */
function findHarmfulSettings(pool: Pool, run: RunHistory, onsetId: number, atId: number): Overload['settings'] {
  const current = getParametersAt(run, atId);
  const baselines = [getParametersAt(run, 0), getParametersAt(run, onsetId - 1)];
  const getUtilization = (parameters: typeof current) =>
    (Number(parameters.arrivalRatePerSecond) * pool.getJobMs(parameters, 1)) / pool.getSize(parameters);
  const changes = run.all(
    'parameterChanged',
    ({ id, data }) => id <= atId && data.value !== run.setting(data.name, id - 1),
  );
  return [...new Map(changes.map((change) => [change.data.name, change])).values()]
    .filter(({ data: { name } }) =>
      baselines.some((baseline) => getUtilization({ ...current, [name]: baseline[name]! }) < getUtilization(current)),
    )
    .sort((a, b) => a.id - b.id);
}
