import { formatNumber } from '#common/format/format.ts';
import type { KeyFacts } from '../simulation/machines/machineProcess.ts';
import { withDisplayNames } from '../simulation/scenarios/names.ts';
import type { World } from '../simulation/scenarios/types.ts';

/** The picture shortens these too: "server 4" becomes "S4". */
const ABBREVIATED_NAME = /^(server|coordinator|worker) (\d+)$/;

export function formatFact(world: World, value: KeyFacts[string]): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'number') return formatNumber(value);
  if (value === undefined) return '–';
  const name = withDisplayNames(world, value);
  const [, kind, number] = ABBREVIATED_NAME.exec(name) ?? [];
  return kind === undefined ? name : `${kind.charAt(0).toUpperCase()}${number}`;
}
