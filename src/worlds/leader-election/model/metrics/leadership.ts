import type { Micros } from '../../../../simulation/kernel/types.ts';
import { type ActingLeader, updateActingLeaders } from '../protocol/actingLeaders.ts';
import type { Entry, View } from '../types.ts';

/** Statistics on the periods during which a condition held: the finished ones and the current one. */
export type PeriodStats = {
  readonly sinceMicros: Micros | undefined;
  readonly totalMicros: Micros;
  readonly longestMicros: Micros;
  /** The duration of the period with which the run began, once that has ended. */
  readonly firstMicros?: Micros;
  /** The duration of the latest finished period. */
  readonly lastMicros: Micros | undefined;
  readonly count: number;
  /**
   * When the latest period ended, and the statistics before that. They are restored if the condition holds again in the
   * same instant.
   */
  readonly ended: { readonly atMicros: Micros; readonly before: PeriodStats } | undefined;
};

const EMPTY_PERIOD_STATS: PeriodStats = {
  sinceMicros: undefined,
  totalMicros: 0,
  longestMicros: 0,
  lastMicros: undefined,
  count: 0,
  ended: undefined,
};

/** Which coordinators act as leader, in true simulated time. */
export type LeadershipStats = {
  readonly acting: readonly ActingLeader[];
  /** Periods without a leader. The first one starts with the run, and counts only towards the total. */
  readonly leaderless: PeriodStats;
  /** Split-brain periods, with two or more leaders. */
  readonly split: PeriodStats;
};

export const INITIAL_LEADERSHIP_STATS: LeadershipStats = {
  acting: [],
  leaderless: { ...EMPTY_PERIOD_STATS, sinceMicros: 0 },
  split: EMPTY_PERIOD_STATS,
};

/** Applies a trace entry. */
export function updateLeadershipStats(before: LeadershipStats, entry: Entry, view: View): LeadershipStats {
  const acting = updateActingLeaders(before.acting, entry, view);
  if (acting === before.acting) return before;
  const { atMicros } = entry;
  const isFirst = before.leaderless.totalMicros === 0 && before.leaderless.sinceMicros === 0;
  return {
    acting,
    leaderless: isFirst
      ? { ...EMPTY_PERIOD_STATS, totalMicros: atMicros, firstMicros: atMicros }
      : updatePeriods(before.leaderless, acting.length === 0, atMicros),
    split: updatePeriods(before.split, acting.length > 1, atMicros),
  };
}

/** Starts or ends a period. Zero-length periods and zero-length interruptions are ignored. */
function updatePeriods(periods: PeriodStats, isActive: boolean, atMicros: Micros): PeriodStats {
  const { sinceMicros, ended } = periods;
  if (isActive === (sinceMicros !== undefined)) return periods;
  if (sinceMicros === undefined)
    return ended?.atMicros === atMicros ? ended.before : { ...periods, sinceMicros: atMicros };
  const micros = atMicros - sinceMicros;
  if (micros === 0) return { ...periods, sinceMicros: undefined };
  return {
    ...periods,
    sinceMicros: undefined,
    totalMicros: periods.totalMicros + micros,
    longestMicros: Math.max(periods.longestMicros, micros),
    lastMicros: micros,
    count: periods.count + 1,
    ended: { atMicros, before: { ...periods, ended: undefined } },
  };
}

/** The duration of the current period so far, or 0 if there is none. */
export function getCurrentPeriodMicros({ sinceMicros }: PeriodStats, nowMicros: Micros): Micros {
  return sinceMicros === undefined ? 0 : nowMicros - sinceMicros;
}
