import type { Catalogue } from '../simulation/scenarios/catalogue.ts';
import { checkScenario } from '../simulation/scenarios/schema.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import type { FailureText } from './failureTexts.ts';

/** The library scenario that teaches a failure, or else the failure's own case. */
export function getExampleScenario(
  world: string,
  { name, example }: Pick<FailureText, 'name' | 'example'>,
  catalogue: Catalogue,
): Scenario {
  const fields = typeof example === 'string' ? { preset: example } : { world, title: name, seed: 1, ...example };
  const checked = checkScenario({ format: 1, ...fields }, catalogue);
  if (!checked.ok) throw new Error(`The example of “${name}” is invalid: ${checked.problem.sentence}`);
  return checked.value;
}
