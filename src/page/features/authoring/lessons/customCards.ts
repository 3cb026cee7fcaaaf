import { findStep, getLessonPath } from '#engine/curriculum/lessonPath.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { CustomLesson } from '#engine/simulation/scenarios/customLesson.ts';
import type { JsonObject } from '#engine/simulation/scenarios/json.ts';
import { diffFromPreset } from '#engine/simulation/scenarios/scenario.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { describeValue } from '#engine/simulation/scenarios/validation.ts';
import type { Session } from '#runs/playback/session.ts';
import { getLoadedPreset } from '../../../state/catalogues.ts';
import { type LessonPosition, setLessonState } from '../../../state/lessonPosition.ts';
import { createVerifiedLink } from '../../../state/links.ts';
import { longRuns } from '../../../state/longRuns.ts';
import { loadStepScenario } from '../../lessons/stepRun.ts';
import { getCustomContent } from './adaptCustomLesson.ts';

/** Creates a card for the scenario: a diff from its preset if it has one, without what it inherits from `lesson`. */
export function createCustomCard(scenario: Scenario, lesson?: CustomLesson): { readonly run: JsonObject } {
  const preset = getLoadedPreset(scenario.preset);
  const { format: _, ...whole } = scenario;
  const fields = preset ? { preset: preset.preset, seed: scenario.seed, ...diffFromPreset(scenario, preset) } : whole;
  const isInherited = (key: string) => (key === 'by' || key === 'lang') && scenario[key] === lesson?.[key];
  const own = Object.entries(fields).filter(([key, value]) => value !== undefined && !isInherited(key));
  return { run: Object.fromEntries(own) as JsonObject };
}

let latestRequestId = 0;

/**
 * Navigates to a card's first step, or to its step `stepId`, from any page. With the player's `session`, the step
 * starts again if its run is already open. Returns an error message on failure.
 */
export async function openCard(
  lesson: CustomLesson,
  { stepId, ...position }: LessonPosition & { readonly card: number; readonly stepId?: string },
  session?: Session,
): Promise<string | undefined> {
  const requestId = ++latestRequestId;
  const initialHash = location.hash;
  const content = await getCustomContent(lesson).load();
  const step =
    stepId === undefined ? content.cards[position.card]!.steps[0]! : findStep(getLessonPath(content), stepId)?.step;
  if (step === undefined) return `this lesson has no step ${describeValue(stepId)}`;
  const checked = await loadStepScenario(step);
  // The user navigated elsewhere while the run was loading.
  if (requestId !== latestRequestId || initialHash !== location.hash) return undefined;
  if (!checked.ok) return checked.problem.sentence;
  const viewMs = 'atMs' in step ? step.atMs : undefined;
  const link = createVerifiedLink(checked.value, { stageView: step.view, viewMs });
  const viewMicros = viewMs === undefined ? undefined : msToMicros(viewMs);
  session?.getState().open({ ...checked.value }, { viewMicros, stageView: step.view, isUrlNavigation: true });
  if (link === undefined) longRuns.open(checked.value);
  else location.hash = link;
  setLessonState({ lesson: position, step: { id: step.id } });
  return undefined;
}
