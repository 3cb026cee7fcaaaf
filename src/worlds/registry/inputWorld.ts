import type { Catalogue } from '#engine/simulation/scenarios/catalogue.ts';
import { isJsonObject } from '#engine/simulation/scenarios/json.ts';
import { checkScenario } from '#engine/simulation/scenarios/schema.ts';
import type { Checked, Json } from '#engine/simulation/scenarios/types.ts';
import { resolveWorldId } from './resolveWorldId.ts';

const EMPTY_CATALOGUE: Catalogue = { worlds: [], presets: [] };

/**
 * Finds the world id in unvalidated input. Errors that don't depend on the world come first, worded as in
 * `checkScenario`.
 */
export function getWorldIdFromInput(input: Json): Checked<string> {
  const precheck = checkScenario(input, EMPTY_CATALOGUE);
  const isLookupError = !precheck.ok && ['world', 'preset'].includes(precheck.problem.where);
  const isNamed = isJsonObject(input) && (typeof input.world === 'string' || input.preset !== undefined);
  return isLookupError && isNamed ? resolveWorldId(input) : (precheck as Checked<never>);
}
