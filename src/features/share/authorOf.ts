import { sortedJson } from '../../simulation/scenarios/json.ts';
import type { Json, Scenario } from '../../simulation/scenarios/types.ts';
import { catalogueOf, presetHere } from '../../state/catalogues.ts';
import { BESIDE_TITLE } from '../game/round.ts';
import { ladderTitles } from './ladderTitles.prepared.ts';

/** A log has the name of its file, if its owner wants that. */
const LOG = 'your-queue';

/** Whether the page gives this title: to the run of a rule, after a round, and to what a lesson's table opens. */
function isTitleOfPage({ preset, title, rule, code, world }: Scenario, ours: Scenario | undefined): boolean {
  if ((rule ?? code) !== undefined || preset === LOG || title === ours?.title) return true;
  if (ours === undefined) {
    // A search takes away what a run doesn't need, and leaves it its title.
    return title === BESIDE_TITLE || catalogueOf(world).presets.some((one) => one.title === title);
  }
  const ofTable = ['your rule', ...ladderTitles.titles];
  return preset === ladderTitles.preset && ofTable.some((one) => title === `${ours.title}: ${one}`);
}

/** Who wrote what this scenario says: undefined where its words are ours, empty where nobody put a name to them. */
export function authorOf(scenario: Scenario): string | undefined {
  const { by, preset, rule, question, answers, watch, stops } = scenario;
  const ours = presetHere(preset);
  const isOurs = (said: unknown, known: unknown) =>
    said === undefined || sortedJson(said as Json) === sortedJson((known ?? null) as Json);
  const areOurs =
    isTitleOfPage(scenario, ours) &&
    isOurs(question, ours?.question) &&
    isOurs(answers, ours?.answers) &&
    isOurs(watch, ours?.watch) &&
    // In the run of a rule, the page says where a check failed.
    (rule !== undefined || isOurs(stops, ours?.stops));
  return areOurs ? undefined : (by ?? '');
}
