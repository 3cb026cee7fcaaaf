import type { JsonObject } from '../simulation/scenarios/json.ts';
import { refuseMissingScenario, type SplitLink } from '../simulation/scenarios/linkFormat.ts';
import type { Checked } from '../simulation/scenarios/types.ts';
import { refuse } from '../simulation/scenarios/validation.ts';
import { worldOfInput } from './inputWorld.ts';
import { worldNamedBy } from './namedWorld.ts';

/** Which world a link speaks of. `content` is what `unpackLink` (`linkPacking.ts`) gave, undefined for the short form. */
export function worldOfLink({ keys }: SplitLink, content: JsonObject | undefined): Checked<string> {
  if (content !== undefined) {
    const world = worldOfInput(content);
    return world.ok ? world : refuse('link', `in the link, ${world.problem.sentence}`);
  }
  const s = keys.get('s');
  if (s === undefined) return refuseMissingScenario();
  const world = worldNamedBy({ preset: s });
  return world.ok ? world : refuse('s', `the link's s: ${world.problem.sentence}`);
}
