import { formatExactMs } from '#common/format/duration.ts';
import { type Challenge, type Check, invariantHeld } from '#engine/curriculum/challenge.ts';
import { getRunMetric } from '../../registry/runMetric.ts';
import type { SharedStatePresetId } from '../library/index.ts';
import type { SharedState } from '../model/types.ts';

const untilMs = 15_000;
const JOB_COUNT = 6;

const holds = (invariantId: string, sentence: string): Check => ({
  sentence,
  met: (result) => invariantHeld(result, invariantId),
});
const noDuplicate = holds('eachJobTakesEffectOnce', 'No job counts twice.');
const noConflict: Check = {
  sentence: 'No app has to retry.',
  met: (result) => getRunMetric(result, 'conflicts') === 0,
};
const allDone: Check = {
  sentence: `All ${JOB_COUNT} jobs are done within ${formatExactMs(untilMs)}.`,
  met: (result) => getRunMetric(result, 'completions') === JOB_COUNT,
};

/** Several settings fix each race, so the goals also ask about their prices. */
export const challenge: Challenge = {
  lesson: '06-shared-state',
  choices: ['counting', 'claiming', 'scheduling'],
  goals: [
    {
      preset: 'lose-a-like-scripted',
      title: 'Two simultaneous likes',
      untilMs,
      checks: [holds('noLikeLost', 'No like is lost.'), noConflict],
    },
    {
      preset: 'lock-convoy',
      title: 'A backlog and a crash',
      untilMs,
      changes: { itemCount: JOB_COUNT },
      script: [{ atMs: 2_500, do: 'crash', target: 'app-1' }],
      checks: [noDuplicate, holds('noJobLost', 'No job is left undone.'), allDone],
    },
    { preset: 'cron-times-three', title: 'Cron on three apps', untilMs, checks: [noDuplicate] },
  ],
} satisfies Challenge<SharedState, SharedStatePresetId>;
