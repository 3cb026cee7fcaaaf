import { findProcessFault } from '#engine/narration/activeFaults.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import type { Silence } from '#engine/narration/runHistory.ts';
import type { Address, Micros } from '#engine/simulation/kernel/values.ts';
import type { ElectionHistory, Entry } from '../../model/types.ts';

/** A period without a leader. */
export type LeaderlessGap = {
  /** The entry at which the previous leader crashed, was paused or stepped down; undefined before the first leader. */
  readonly began: Entry<LeadershipChange> | undefined;
  /** The entry at which the next leader started or the previous one resumed; undefined while the gap is ongoing. */
  readonly ended: Entry<LeadershipChange> | undefined;
};

const LEADERSHIP_CHANGES = ['leadershipBegan', 'leadershipEnded', 'crashed', 'paused', 'resumed'] as const;

type LeadershipChange = (typeof LEADERSHIP_CHANGES)[number];

/** The entry at which this coordinator became leader, if it still believes that it leads (even while paused). */
export function findLeadershipStart(
  who: Address,
  run: ElectionHistory,
  beforeId = Number.POSITIVE_INFINITY,
): Entry<'leadershipBegan'> | undefined {
  const isBefore = ({ address, id }: Entry) => address === who && id < beforeId;
  const last = run.last(['leadershipBegan', 'leadershipEnded', 'crashed'], isBefore);
  return last?.kind === 'leadershipBegan' ? last : undefined;
}

/** The `leadershipBegan` entries of all coordinators that believe that they lead (even while paused), oldest first. */
export function getLeadershipStarts(
  run: ElectionHistory,
  beforeId = Number.POSITIVE_INFINITY,
): readonly Entry<'leadershipBegan'>[] {
  const all = new Set(run.all('leadershipBegan', ({ id }) => id < beforeId).map(({ address }) => address));
  return [...all].flatMap((who) => findLeadershipStart(who, run, beforeId) ?? []).sort((a, b) => a.id - b.id);
}

/**
 * All periods without a leader. A paused leader doesn't count, nor does one that resumes and steps down in the same
 * instant.
 */
export function getLeaderlessGaps(run: Pick<ElectionHistory, 'all'>): readonly LeaderlessGap[] {
  const gaps: LeaderlessGap[] = [{ began: undefined, ended: undefined }];
  const leading = new Set<Address>();
  const paused = new Set<Address>();
  for (const entry of LEADERSHIP_CHANGES.flatMap((kind) => run.all(kind)).sort((a, b) => a.id - b.id)) {
    const { kind, address } = entry;
    if (kind === 'leadershipBegan') leading.add(address);
    if (kind === 'leadershipEnded' || kind === 'crashed') leading.delete(address);
    if (kind === 'paused') paused.add(address);
    if (kind === 'resumed' || kind === 'crashed') paused.delete(address);
    const hasLeader = [...leading].some((leader) => !paused.has(leader));
    const last = gaps.at(-1)!;
    const isOpen = last.ended === undefined;
    if (hasLeader && isOpen) gaps[gaps.length - 1] = { ...last, ended: entry };
    else if (!hasLeader && !isOpen) {
      if (last.ended!.atMicros === entry.atMicros) gaps[gaps.length - 1] = { ...last, ended: undefined };
      else gaps.push({ began: entry, ended: undefined });
    }
  }
  return gaps.filter(({ began, ended }) => ended === undefined || ended.atMicros > (began?.atMicros ?? 0));
}

export const findGapAt = (run: ElectionHistory, atMicros: Micros): LeaderlessGap | undefined =>
  getLeaderlessGaps(run).find(
    ({ began, ended }) => (began?.atMicros ?? 0) <= atMicros && (ended === undefined || ended.atMicros > atMicros),
  );

export const getGapMs = ({ began, ended }: LeaderlessGap): number | undefined =>
  ended && getEntryMs(ended) - (began === undefined ? 0 : getEntryMs(began));

export const isDuringGap = ({ began, ended }: LeaderlessGap, { id }: Entry): boolean =>
  id > (began?.id ?? 0) && id < (ended?.id ?? Number.POSITIVE_INFINITY);

/** The newest leader that is not paused. */
export const findActingLeader = (run: ElectionHistory): Entry<'leadershipBegan'> | undefined =>
  getLeadershipStarts(run).findLast(({ address }) => findProcessFault(address, run) === undefined);

/** The period from the start of a timer to an entry that its expiry caused. */
export function getSilenceBefore(entry: Entry, run: ElectionHistory): Silence {
  const timer = run.get(entry.causeId);
  const timerStart = timer && run.get(timer.causeId);
  return { address: entry.address, sinceMicros: timerStart?.atMicros ?? 0, untilMicros: entry.atMicros };
}
