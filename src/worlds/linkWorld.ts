import type { JsonObject } from '../simulation/scenarios/json.ts';
import { refuseMissingScenario, type SplitLink } from '../simulation/scenarios/linkFormat.ts';
import type { Checked } from '../simulation/scenarios/types.ts';
import { refuse } from '../simulation/scenarios/validation.ts';
import { getWorldIdFromInput } from './inputWorld.ts';
import { resolveWorldId } from './resolveWorldId.ts';

/** Finds a link's world id. `content` is the result of `unpackLink`, or undefined for a short link. */
export function getWorldIdFromLink({ keys }: SplitLink, content: JsonObject | undefined): Checked<string> {
  if (content !== undefined) {
    const world = getWorldIdFromInput(content);
    return world.ok ? world : refuse('link', `in the link, ${world.problem.sentence}`);
  }
  const preset = keys.get('s');
  if (preset === undefined) return refuseMissingScenario();
  const world = resolveWorldId({ preset });
  return world.ok ? world : refuse('s', `the link's s: ${world.problem.sentence}`);
}
