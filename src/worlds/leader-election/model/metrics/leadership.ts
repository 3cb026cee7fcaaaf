import { findBlockingRule } from '#engine/simulation/kernel/network.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { type ActingLeader, updateActingLeaders } from '../protocol/actingLeaders.ts';
import { STORAGE } from '../protocol/addresses.ts';
import type { Entry, Kind, View } from '../types.ts';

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
  /** Periods in which nobody can assign jobs, because there's no leader or every leader is cut off. */
  readonly downtime: PeriodStats;
  /** Set if the latest downtime began with a leader that was cut off, or has had one since. */
  readonly cutOff: CutOff | undefined;
};

/** A leader, a service that it needs, and the network rule between them. */
type CutOff = { readonly leader: Address; readonly service: Address; readonly ruleId: string };

export const NETWORK_KINDS: readonly Kind[] = ['partitioned', 'healed', 'linkCut', 'linkMended'];

/** A leader hears of jobs from the job board, and assigns them by writing to storage. It can do both without a lease. */
export function findCutOff(leader: Address, view: View): CutOff | undefined {
  const toStorage = findBlockingRule(view.rules(), leader, STORAGE);
  const rule = toStorage ?? findBlockingRule(view.rules(), BROKER, leader);
  return rule && { leader, service: toStorage ? STORAGE : BROKER, ruleId: rule.id };
}

export const INITIAL_LEADERSHIP_STATS: LeadershipStats = {
  acting: [],
  leaderless: { ...EMPTY_PERIOD_STATS, sinceMicros: 0 },
  split: EMPTY_PERIOD_STATS,
  downtime: { ...EMPTY_PERIOD_STATS, sinceMicros: 0 },
  cutOff: undefined,
};

/** Applies a trace entry. */
export function updateLeadershipStats(before: LeadershipStats, entry: Entry, view: View): LeadershipStats {
  const acting = updateActingLeaders(before.acting, entry, view);
  if (acting === before.acting && !NETWORK_KINDS.includes(entry.kind)) return before;
  const { atMicros } = entry;
  const cutOffs = acting.flatMap(({ who }) => findCutOff(who, view) ?? []);
  const isDown = cutOffs.length === acting.length;
  const earlierCutOff = before.downtime.sinceMicros === undefined ? undefined : before.cutOff;
  return {
    acting,
    leaderless: updateGaps(before.leaderless, acting.length === 0, atMicros),
    split: updatePeriods(before.split, acting.length > 1, atMicros),
    downtime: updateGaps(before.downtime, isDown, atMicros),
    cutOff: isDown ? (cutOffs.at(-1) ?? earlierCutOff) : before.cutOff,
  };
}

/** The gap with which the run starts counts only towards the total. */
function updateGaps(gaps: PeriodStats, isActive: boolean, atMicros: Micros): PeriodStats {
  const endsFirstGap = !isActive && gaps.totalMicros === 0 && gaps.sinceMicros === 0;
  if (endsFirstGap) return { ...EMPTY_PERIOD_STATS, totalMicros: atMicros, firstMicros: atMicros };
  return updatePeriods(gaps, isActive, atMicros);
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
