import { findProcessFault } from '#engine/narration/activeFaults.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import { hasLockService } from '../../model/protocol/addresses.ts';
import { isStale, NO_FENCE, passFence } from '../../model/protocol/fence.ts';
import type { Entry } from '../../model/types.ts';
import type { LeaderElectionEvidence as Evidence, LeaderElectionHarmId as HarmId } from './types.ts';

export const OVERLAP_INVARIANTS = ['atMostOneLeader', 'leaderKnowsItLeads'] as const;
export const BAD_WRITE_HARMS = ['staleWritesAccepted', 'jobsDoneTwice'] as const;
/** The harms of a run in which two coordinators lead. */
export const OVERLAP_HARMS = [...BAD_WRITE_HARMS, 'splitBrainMs', ...OVERLAP_INVARIANTS] as const;

const MIN_DUPLICATE_SHARE = 0.25;

export type Write = Entry<'writeAccepted'>;

/** A coordinator is put in charge while another one still believes that it leads. */
export type Takeover = {
  readonly entry: Entry;
  readonly atMs: number;
  /** The id of the entry from which both count as leaders. */
  readonly sinceId: number;
  /** The settings at that time. */
  readonly parameters: Params;
  readonly successor: Address;
  readonly deposed: Address;
  /** Whether the deposed leader was paused at that time. */
  readonly isPaused: boolean;
};

function getAllTakeovers(run: Evidence): readonly Takeover[] {
  const leaders = new Set<Address>();
  const takeovers: Takeover[] = [];
  const add = (entry: Entry, successor: Address, deposed: Address, sinceId: number) => {
    if (successor === deposed) return;
    const atMs = getEntryMs(entry);
    const parameters = run.getParametersAt(atMs);
    const isPaused = findProcessFault(deposed, run, sinceId)?.kind === 'paused';
    takeovers.push({ entry, atMs, sinceId, parameters, successor, deposed, isPaused });
  };
  let grant: Entry<'leaseGranted'> | undefined;
  for (const entry of run.recorded.entries) {
    const { id, kind, address } = entry;
    if (kind === 'leadershipEnded' || kind === 'crashed') leaders.delete(address);
    if (entry.kind === 'leaseGranted') {
      grant = entry;
      for (const leader of leaders) add(entry, entry.data.holder, leader, id);
    }
    if (kind !== 'leadershipBegan') continue;
    if (!hasLockService(run.parameters.strategy)) for (const leader of leaders) add(entry, address, leader, id);
    // A lease can go to the next holder while the news of its grant is still on the way.
    else if (grant !== undefined) add(grant, grant.data.holder, address, id);
    leaders.add(address);
  }
  return takeovers;
}

/** The writes that storage accepted after one of a later leader. */
export function getStaleWrites(run: Evidence): readonly Write[] {
  let fence = NO_FENCE;
  return run.all('writeAccepted', ({ data: { token, from } }) => {
    const before = fence;
    fence = passFence(fence, token, from);
    return isStale(before, token, from);
  });
}

/** Each job's accepted writes, for the jobs that took effect more than once. */
export function getDuplicatedJobs(run: Evidence) {
  const duplicates = run.all('effectApplied', ({ data }) => data.times === 2);
  const writes = new Map(duplicates.map(({ data }) => [data.itemId, [] as Write[]]));
  for (const write of run.all('writeAccepted')) writes.get(write.data.jobId)?.push(write);
  return [...writes].map(([jobId, jobWrites]) => ({ jobId, writes: jobWrites }));
}

/** The writes of the duplicated jobs that have a trait. It explains nothing if only a small share of them has it. */
export function getWritesOfDuplicates(
  run: Evidence,
  hasTrait: (writes: readonly Write[]) => boolean,
): readonly Write[] {
  const jobs = getDuplicatedJobs(run);
  const matching = jobs.filter(({ writes }) => hasTrait(writes));
  return matching.length < MIN_DUPLICATE_SHARE * jobs.length ? [] : matching.flatMap(({ writes }) => writes);
}

/** The writes of the duplicated jobs that more than one coordinator assigned. */
export const getCompetingWrites = (run: Evidence): readonly Write[] =>
  getWritesOfDuplicates(run, (writes) => new Set(writes.map(({ data }) => data.from)).size > 1);

/** The takeovers that can have done a harm. Wrong data needs a bad write from one of the two leaders. */
export function getTakeovers(run: Evidence, harmId: HarmId): readonly Takeover[] {
  const takeovers = getAllTakeovers(run);
  if (harmId !== 'staleWritesAccepted' && harmId !== 'jobsDoneTwice') return takeovers;
  const badWrites = harmId === 'staleWritesAccepted' ? getStaleWrites(run) : getCompetingWrites(run);
  return takeovers.filter(({ entry, atMs, sinceId, deposed, successor, parameters }) => {
    const nextId =
      run.first('leadershipBegan', ({ id, address }) => id > sinceId && address === deposed)?.id ?? Infinity;
    // Without a lock service, the successor's token can be the lower one.
    const writers =
      harmId === 'staleWritesAccepted' && entry.kind !== 'leaseGranted' ? [deposed, successor] : [deposed];
    return badWrites.some(
      (write) =>
        writers.includes(write.data.from) && write.id < nextId && getEntryMs(write) >= atMs - 2 * parameters.linkMs,
    );
  });
}
