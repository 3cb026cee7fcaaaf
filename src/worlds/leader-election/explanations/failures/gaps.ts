import { sumBy } from '#common/utils/math.ts';
import { getEntryMs } from '#engine/narration/runEvents.ts';
import { getLeaderlessGaps, type LeaderlessGap } from '../why/leadershipHistory.ts';
import type { LeaderElectionEvidence as Evidence, LeaderElectionFault as Fault } from './types.ts';

/** The harms of a run in which the leader is missing or changes. */
export const GAP_HARMS = ['leaderlessMs', 'failovers'] as const;

/** A period without a leader. It has no `ended` if it lasts until the end of the run. */
export type Gap = LeaderlessGap & { readonly fromMs: number; readonly toMs: number; readonly durationMs: number };

export const getGaps = (run: Evidence): readonly Gap[] =>
  getLeaderlessGaps(run).map(({ began, ended }) => {
    const fromMs = began === undefined ? 0 : getEntryMs(began);
    const toMs = ended === undefined ? run.endMs : getEntryMs(ended);
    return { began, ended, fromMs, toMs, durationMs: toMs - fromMs };
  });

export const getTotalMs = (periods: readonly { readonly durationMs: number }[]): number =>
  sumBy(periods, ({ durationMs }) => durationMs);

/** Splits gaps wherever a fault begins or ends, and returns the parts for whose start `findFault` has a fault. */
export function findGapParts(
  run: Evidence,
  gaps: readonly Gap[],
  findFault: (atMs: number, gap: Gap) => Fault | undefined,
): readonly { readonly fault: Fault; readonly durationMs: number }[] {
  const changesMs = [...new Set(run.faults.flatMap(({ fromMs, toMs }) => [fromMs, toMs]))].toSorted((a, b) => a - b);
  return gaps.flatMap((gap) => {
    const startsMs = [gap.fromMs, ...changesMs.filter((ms) => ms > gap.fromMs && ms < gap.toMs)];
    return startsMs.flatMap((startMs, index) => {
      const fault = findFault(startMs, gap);
      return fault === undefined ? [] : { fault, durationMs: (startsMs[index + 1] ?? gap.toMs) - startMs };
    });
  });
}

/** Whether a gap began because the leader's deadline passed, or because it learned that its lease was gone. */
export const isExpiry = ({ began }: Gap): boolean =>
  began?.kind === 'leadershipEnded' && ['deadline', 'lost'].includes(began.data.because);
