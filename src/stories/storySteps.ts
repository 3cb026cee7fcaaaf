import { plainText } from '../narration/wording.ts';
import type { Micros } from '../simulation/kernel/types.ts';
import type { StoryStep } from './story.ts';

export type TimedStep = { readonly text: string; readonly atMicros?: Micros } & Partial<StoryStep>;

/** Gives each step of *Why?* its moment. One that cites no event is about the asked moment. */
export function toStorySteps(steps: readonly TimedStep[], askedMicros: Micros): readonly StoryStep[] {
  let latestMicros = 0;
  return steps.map(({ text, atMicros = askedMicros, kind = 'case', subject = plainText(text) }) => {
    // A step may look back, but the picture never does.
    latestMicros = Math.max(latestMicros, atMicros);
    return { kind, text, subject, atMicros: latestMicros };
  });
}
