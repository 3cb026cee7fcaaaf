import { isJsonObject } from '#engine/simulation/scenarios/json.ts';
import { type LinkView, readView } from '#engine/simulation/scenarios/linkFormat.ts';
import type { Checked, Json, World } from '#engine/simulation/scenarios/types.ts';
import { accept, refuse } from '#engine/simulation/scenarios/validation.ts';

/** These belong to the reader's page. */
const APPEARANCE_KEYS = ['theme', 'ui'];

/** Reads the field `view` of a run's file, which has the keys that its link would have for the moment, the card and so on. */
export function readFileView(
  content: Json,
  run: { readonly world: World; readonly untilMs: number },
): Checked<LinkView | undefined> {
  const text = isJsonObject(content) ? content.view : undefined;
  if (typeof text !== 'string') return accept(undefined);
  const keys = [...new URLSearchParams(text)].filter(([key]) => !APPEARANCE_KEYS.includes(key));
  const view = readView(new Map(keys), run);
  return view.ok ? view : refuse('view', view.problem.sentence.replace("the link's", "the view's"));
}
