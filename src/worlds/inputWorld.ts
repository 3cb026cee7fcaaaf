import type { Catalogue } from '../simulation/scenarios/catalogue.ts';
import { isObject } from '../simulation/scenarios/json.ts';
import { checkScenario } from '../simulation/scenarios/schema.ts';
import type { Checked, Json } from '../simulation/scenarios/types.ts';
import { worldNamedBy } from './namedWorld.ts';

const NOTHING: Catalogue = { worlds: [], presets: [] };

/** Which world anything at all speaks of. What is wrong before its world matters is said first, as `checkScenario` says it. */
export function worldOfInput(input: Json): Checked<string> {
  const early = checkScenario(input, NOTHING);
  const isOnlyUnknown = !early.ok && ['world', 'preset'].includes(early.problem.where);
  const isNamed = isObject(input) && (typeof input.world === 'string' || input.preset !== undefined);
  return isOnlyUnknown && isNamed ? worldNamedBy(input) : (early as Checked<never>);
}
