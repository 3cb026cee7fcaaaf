import { isJsonObject } from '../../simulation/scenarios/json.ts';
import { type LinkView, readView } from '../../simulation/scenarios/linkFormat.ts';
import { writeView } from '../../simulation/scenarios/linkPacking.ts';
import { withRemovedFields } from '../../simulation/scenarios/scenario.ts';
import type { Checked, Json, Scenario } from '../../simulation/scenarios/types.ts';
import { accept, refuse } from '../../simulation/scenarios/validation.ts';
import { getLoadedPreset, getLoadedWorld } from '../../state/catalogues.ts';

/* A run's file is its scenario. The field `view` has the keys that its link would have for the moment, the card and so on. */

/** These belong to the reader's page. */
const APPEARANCE_KEYS = ['theme', 'ui'];

export function writeRunFile(scenario: Scenario, view: LinkView): string {
  const contents = withRemovedFields(scenario, getLoadedPreset(scenario.preset));
  return `${JSON.stringify({ ...contents, view: writeView(view) || undefined }, null, 2)}\n`;
}

/** `scenario` is what `checkScenario` has made of the file's content. */
export function readFileView(content: Json, { world, untilMs }: Scenario): Checked<LinkView | undefined> {
  const text = isJsonObject(content) ? content.view : undefined;
  if (typeof text !== 'string') return accept(undefined);
  const keys = [...new URLSearchParams(text)].filter(([key]) => !APPEARANCE_KEYS.includes(key));
  const view = readView(new Map(keys), { world: getLoadedWorld(world)!, untilMs });
  return view.ok ? view : refuse('view', view.problem.sentence.replace("the link's", "the view's"));
}
