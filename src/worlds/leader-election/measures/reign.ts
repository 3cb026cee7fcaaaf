import type { Micros } from '../../../kernel/types.ts';
import { type ActingLeader, updateActingLeaders } from '../protocol/actingLeaders.ts';
import type { Entry, View } from '../types.ts';

/** How long a state lasted, in spells: the finished ones, and the present one. */
export type Spells = {
  readonly sinceMicros: Micros | undefined;
  readonly totalMicros: Micros;
  readonly longestMicros: Micros;
  /** The latest finished spell. */
  readonly lastMicros: Micros | undefined;
  readonly count: number;
  /** What they were before the latest one ended, and when: it goes on if the state begins again in the same instant. */
  readonly ended: { readonly atMicros: Micros; readonly before: Spells } | undefined;
};

const NO_SPELLS: Spells = {
  sinceMicros: undefined,
  totalMicros: 0,
  longestMicros: 0,
  lastMicros: undefined,
  count: 0,
  ended: undefined,
};

/** Which coordinators act as leader, by true simulated time. */
export type Reign = {
  readonly acting: readonly ActingLeader[];
  /** Spells without a leader. The first one begins with the run; it counts only in the total. */
  readonly leaderless: Spells;
  /** Spells with two or more leaders. */
  readonly split: Spells;
};

export const NO_REIGN: Reign = { acting: [], leaderless: { ...NO_SPELLS, sinceMicros: 0 }, split: NO_SPELLS };

/** After an entry at a coordinator. */
export function followReign(before: Reign, entry: Entry, view: View): Reign {
  const acting = updateActingLeaders(before.acting, entry, view);
  if (acting === before.acting) return before;
  const { atMicros } = entry;
  const isFirst = before.leaderless.totalMicros === 0 && before.leaderless.sinceMicros === 0;
  return {
    acting,
    leaderless: isFirst
      ? { ...NO_SPELLS, totalMicros: atMicros }
      : followSpell(before.leaderless, acting.length === 0, atMicros),
    split: followSpell(before.split, acting.length > 1, atMicros),
  };
}

/** The state begins or ends now. A spell without duration does not count, and neither does an interruption without one. */
function followSpell(spells: Spells, isSo: boolean, atMicros: Micros): Spells {
  const { sinceMicros, ended } = spells;
  if (isSo === (sinceMicros !== undefined)) return spells;
  if (sinceMicros === undefined)
    return ended?.atMicros === atMicros ? ended.before : { ...spells, sinceMicros: atMicros };
  const micros = atMicros - sinceMicros;
  if (micros === 0) return { ...spells, sinceMicros: undefined };
  return {
    sinceMicros: undefined,
    totalMicros: spells.totalMicros + micros,
    longestMicros: Math.max(spells.longestMicros, micros),
    lastMicros: micros,
    count: spells.count + 1,
    ended: { atMicros, before: { ...spells, ended: undefined } },
  };
}

/** How long the present spell has lasted; 0 if there is none. */
export function presentMicros({ sinceMicros }: Spells, nowMicros: Micros): Micros {
  return sinceMicros === undefined ? 0 : nowMicros - sinceMicros;
}
