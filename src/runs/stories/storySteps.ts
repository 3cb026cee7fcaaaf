import { plainText } from '#engine/narration/wording.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { SAME_CHANGE_MS } from '#engine/simulation/scenarios/sliders.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getEntryMicros } from '../playback/editableScenario.ts';
import { viewingToMicros } from '../playback/playground.ts';
import type { StoryStep } from './story.ts';
import type { StoryRequest } from './storyRequest.ts';

export type TimedStep = { readonly text: string; readonly atMicros?: Micros } & Partial<StoryStep>;

/** Gives each step of *Why?* its moment. One that cites no event is about the request's end. */
export function toStorySteps(steps: readonly TimedStep[], { scenario, endMicros }: StoryRequest): readonly StoryStep[] {
  let latestMicros = 0;
  return steps.map(({ text, atMicros = endMicros, kind = 'case', subject = plainText(text) }) => {
    // A step may look back, but the picture never does.
    latestMicros = Math.max(latestMicros, Math.min(endMicros, findDragEnd(scenario, atMicros)));
    return { kind, text, subject, atMicros: latestMicros };
  });
}

/** A sentence dates a drag by its start, but names its last value, which the picture must show too. */
function findDragEnd(scenario: Scenario, startMicros: Micros): Micros {
  const first = scenario.script.findLast((entry) => getEntryMicros(entry) === startMicros);
  if (first === undefined || !['set', 'slow', 'partition'].includes(first.do)) return startMicros;
  return scenario.script
    .filter((entry) => entry.do === first.do && entry.parameter === first.parameter && entry.target === first.target)
    .map(getEntryMicros)
    .reduce(
      (end, micros) => (micros > end && micros - end <= viewingToMicros(scenario, SAME_CHANGE_MS) ? micros : end),
      startMicros,
    );
}
