import { getEntryMicros } from '../../playback/editableScenario.ts';
import { viewingToMicros } from '../../playback/playground.ts';
import type { Micros, Parameters } from '../../simulation/kernel/types.ts';
import {
  type FixOption,
  type FixSetting,
  getRowParameters,
  readOption,
  setsRow,
} from '../../simulation/scenarios/fixRows.ts';
import type { ScenarioEntry } from '../../simulation/scenarios/types.ts';
import type { PlaygroundRun } from '../playgroundRun.ts';

/** In viewing time. Changes this close together are one, such as stepping through a choice. */
const SAME_CHANGE_MS = 2_000;

type ChangedRow = FixSetting & { readonly previous: FixOption | undefined };

export type FixChange = { readonly atMicros: Micros; readonly rows: readonly ChangedRow[] };

/** The latest change under *Fix it* up to a moment. Undefined without one, or if the playground can't name its value. */
export function findFixChange(
  { scenario, playground }: Pick<PlaygroundRun, 'scenario' | 'playground'>,
  viewMicros: Micros,
): FixChange | undefined {
  const entries = scenario.script.filter(
    (entry) => getEntryMicros(entry) <= viewMicros && playground.fixes.some((row) => setsRow(entry, row)),
  );
  const after = applyEntries(scenario.parameters, entries);
  const gapMicros = viewingToMicros(scenario, SAME_CHANGE_MS);
  for (let first = entries.length - 1; first >= 0; first--) {
    const atMicros = getEntryMicros(entries[first]!);
    // Nothing comes before the start, so there is nothing to fork.
    if (atMicros === 0) return undefined;
    if (first > 0 && atMicros - getEntryMicros(entries[first - 1]!) <= gapMicros) continue;
    const before = applyEntries(scenario.parameters, entries.slice(0, first));
    const rows = playground.fixes
      .filter((row) => getRowParameters(row).some((name) => before[name] !== after[name]))
      .map((row) => ({ row, option: readOption(row, after), previous: readOption(row, before) }))
      .filter(({ option, previous }) => option === undefined || option !== previous);
    if (rows.length === 0) continue;
    const isNamed = (changed: (typeof rows)[number]): changed is ChangedRow =>
      changed.option !== undefined && changed.row.appliesTo?.(after) !== false;
    return rows.every(isNamed) ? { atMicros, rows } : undefined;
  }
  return undefined;
}

export const isSameChange = (a: FixChange, b: FixChange): boolean =>
  a.atMicros === b.atMicros &&
  a.rows.length === b.rows.length &&
  a.rows.every(({ option }, index) => option === b.rows[index]!.option);

const applyEntries = (parameters: Parameters, entries: readonly ScenarioEntry[]): Parameters => ({
  ...parameters,
  ...Object.fromEntries(entries.map(({ parameter, value }) => [parameter, value])),
});
