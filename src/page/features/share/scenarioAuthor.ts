import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { Json, Scenario } from '#engine/simulation/scenarios/types.ts';
import { findReplayKind } from '#tools/config-check/replayTexts.ts';
import { getCatalogue, getLoadedPreset } from '../../state/catalogues.ts';
import { POLICY_COMPARISON_TITLE } from '../game/round.ts';
import { exampleTitles } from './exampleTitles.prepared.ts';
import { ladderTitles } from './ladderTitles.prepared.ts';

/** The preset of imported logs, whose title may be the file's name. */
const LOG_PRESET = 'your-queue';

/** Whether the app generated the title: for a rule's run, a comparison after a round, a failure's example, or a row of the ladder table. */
function hasGeneratedTitle({ preset, title, rule, code, world }: Scenario, builtIn: Scenario | undefined): boolean {
  if ((rule ?? code) !== undefined || preset === LOG_PRESET || title === builtIn?.title) return true;
  if (builtIn === undefined) {
    if (title === POLICY_COMPARISON_TITLE || exampleTitles.includes(title)) return true;
    // Shrinking a run drops its preset but keeps its title.
    return getCatalogue(world).presets.some((candidate) => candidate.title === title);
  }
  const ladderSuffixes = ['your rule', ...ladderTitles.titles];
  return (
    preset === ladderTitles.preset && ladderSuffixes.some((candidate) => title === `${builtIn.title}: ${candidate}`)
  );
}

/** The author of a scenario's text: undefined if it is built in, empty if it is user-written but unsigned. */
export function getScenarioAuthor(scenario: Scenario): string | undefined {
  const { by, preset, rule, title, question, answers, watch, stops } = scenario;
  const builtIn = getLoadedPreset(preset);
  const isUnchanged = (actual: unknown, original: unknown) =>
    actual === undefined || sortedJson(actual as Json) === sortedJson((original ?? null) as Json);
  const isBuiltInText =
    (findReplayKind(title, watch) !== undefined ||
      (hasGeneratedTitle(scenario, builtIn) && isUnchanged(watch, builtIn?.watch))) &&
    isUnchanged(question, builtIn?.question) &&
    isUnchanged(answers, builtIn?.answers) &&
    // In a rule's run, the app generates the stops to show where a check failed.
    (rule !== undefined || isUnchanged(stops, builtIn?.stops));
  return isBuiltInText ? undefined : (by ?? '');
}
