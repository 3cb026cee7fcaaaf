import type { Micros } from '../../kernel/types.ts';
import type { Scenario, World } from '../../scenarios/types.ts';
import { lateChangesIn, type RowEnd } from './lateChanges.ts';
import { pricesIn } from './price.ts';
import { playedWith, type Row } from './row.ts';
import { changeWords, lateWords, partWords, timeWords } from './words.ts';

/** A fix with its display texts, as plain data for `postMessage`. */
export type ShownRow = Row & {
  readonly words: string;
  readonly when: string;
  readonly prices: readonly string[];
  /** The scenario with the fix applied. */
  readonly scenario: Scenario;
  /** Absent if a later change has no benefit, or until that has been computed. */
  readonly late?: ShownLate | undefined;
};

/** The partial benefit of applying the fix late, for display. */
export type ShownLate = {
  readonly when: string;
  readonly changes: readonly {
    readonly atMicros: Micros;
    /** The fraction of violations that are prevented: above 0, at most 1. */
    readonly share: number;
    readonly words: string;
  }[];
};

export function rowsShownOf(scenario: Scenario, world: World): (fix: Row) => ShownRow {
  const describeCosts = pricesIn(scenario, world);
  return (fix) => ({
    ...fix,
    words: changeWords(fix, world),
    when: timeWords(fix, scenario.speed),
    prices: describeCosts(fix),
    scenario: playedWith(fix, scenario),
  });
}

export function lateShownOf(scenario: Scenario, world: World, promise: string): (fix: RowEnd) => ShownLate | undefined {
  const findPartialFix = lateChangesIn(scenario, world, promise);
  return (fix) => {
    const late = findPartialFix(fix);
    if (late === undefined) return undefined;
    const changes = late.changes.map((one) => ({
      atMicros: one.atMicros,
      share: 1 - one.breaks / late.lost.value!,
      words: lateWords(late, one),
    }));
    return { when: partWords(late), changes };
  };
}
