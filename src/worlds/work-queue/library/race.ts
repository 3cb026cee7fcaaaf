import { formatMsInWords } from '#common/format/duration.ts';
import type { ParamOverrides } from '#engine/simulation/kernel/types.ts';
import type { WorkQueue } from '../model/types.ts';
import { workQueueScenario } from './define.ts';

const visibilityTimeoutMs = 2_500;

/** One job of random size, so the seed decides whether it is done in time. */
const raceParameters = {
  workers: 2,
  itemCount: 1,
  visibilityTimeoutMs,
  itemSize: 'exponential',
  lateDeleteAccepted: true,
} as const satisfies ParamOverrides<WorkQueue>;

export const race = workQueueScenario('race', {
  title: 'A race against the timeout',
  seed: 1,
  watch: 'Watch the ring around the job.',
  parameters: raceParameters,
  untilMs: 20_000,
  headline: 'duplicates',
  shownWhen: { figure: 'completions', min: 1 },
  question: `Some photos take longer than the visibility timeout of ${formatMsInWords(visibilityTimeoutMs)}. Is the next job done once or twice?`,
  answers: [
    {
      text: 'It depends on the photo.',
      right: true,
      because: 'A small photo is done in time. A large one takes longer, so the queue delivers the job a second time.',
    },
    { text: 'Once, because there is only one job.' },
    { text: 'Twice, because there are two workers.' },
  ],
  expects: [{ figure: 'completions', atMs: 20_000, min: 1, max: 1 }],
});

export const raceLargePhoto = workQueueScenario('race-large-photo', {
  title: 'One large photo',
  seed: 5,
  watch: 'Watch the ring around the job.',
  parameters: raceParameters,
  untilMs: 20_000,
  headline: 'duplicates',
  shownWhen: { promise: 'eachJobTakesEffectOnce', is: 'broken' },
  question: 'A worker is too slow to delete its job before the visibility timeout runs out. What does that worker do?',
  answers: [
    { text: 'It stops, because the queue tells it to.' },
    { text: 'It passes its progress to another worker.' },
    {
      text: 'It carries on and stores its result.',
      right: true,
      because:
        'Nobody warns a worker about the timeout. This worker stores its result in time, but its delete arrives too late, so a second worker gets the job and stores a result too.',
    },
  ],
  // Expectations must hold on other seeds too, so a test pins this seed's duplicate.
  expects: [{ figure: 'completions', atMs: 20_000, min: 1, max: 1 }],
});
