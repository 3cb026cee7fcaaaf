import { formatNumber } from '../format/format.ts';
import type { KeyFacts } from '../simulation/machines/machineProcess.ts';
import { withDisplayNames } from '../simulation/scenarios/names.ts';
import { applyTerms } from '../simulation/scenarios/terms.ts';
import type { World } from '../simulation/scenarios/types.ts';

export function formatFact(world: World, value: KeyFacts[string]): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'number') return formatNumber(value);
  if (value === undefined) return '–';
  // "server-4" becomes "S4", as on the stage.
  const [, kind, number] = /^([a-z]+)-(\d+)$/.exec(value) ?? [];
  return kind === undefined
    ? withDisplayNames(world, value)
    : `${applyTerms(world, kind).charAt(0).toUpperCase()}${number}`;
}
