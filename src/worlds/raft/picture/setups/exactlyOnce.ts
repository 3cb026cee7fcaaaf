import { getProcesses } from '#engine/simulation/kernel/processLookup.ts';
import { fixSwitch } from '#engine/simulation/scenarios/fixRows.ts';
import { total, withRareHarms } from '../../../common/picture/outcome.ts';
import { WORDS } from '../../../common/picture/outcomeWords.ts';
import { findButton, lossSlider } from '../../../common/picture/playgroundControls.ts';
import type { PlaygroundButton, Setup } from '../../../common/picture/setup.ts';
import type { ReplicatedQueueMetricId } from '../../model/metrics/index.ts';
import type { ReplicatedQueue } from '../../model/types.ts';
import { replicatedQueueActions } from '../../model/userActions.ts';
import { exactlyOnceDares } from './dares.ts';
import { clientWait, duplicates, HARMS, unknown } from './outcomes.ts';
import { requestLoadSlider } from './sliders.ts';

const loseReplyButton: PlaygroundButton<ReplicatedQueue> = {
  ...findButton(replicatedQueueActions, 'lose-reply'),
  wait: {
    text: 'the client to submit a job',
    isReady(view) {
      const request = getProcesses(view, 'client')[0]?.data?.asker.open[0];
      // An open request keeps its delivery, so the loss of its reply would seem to defeat the fix just chosen.
      return request?.operation.op === 'submit' && request.delivery === view.parameters.delivery;
    },
  },
};

export const exactlyOnce: Setup<ReplicatedQueue, ReplicatedQueueMetricId> = {
  preset: 'sandbox-exactly-once',
  mainSliderId: 'loss',
  summary: 'A client sends jobs to the servers, and each job should run only once.',
  system: 'A client sends jobs to a group of servers, and a worker should do each job once.',
  matchesSummary: ({ clients, workers, workload }) => clients === 1 && workers > 0 && workload === 'jobs',
  suits: ({ workers }) => workers > 0,
  normalDay: ['operationIntervalMs', 'workers', 'processingMs', 'visibilityTimeoutMs', 'clientTimeoutMs', 'linkMs'],
  buttons: [findButton(replicatedQueueActions, 'lose-request'), loseReplyButton],
  sliders: [requestLoadSlider(6), lossSlider()],
  fixes: [
    {
      id: 'delivery',
      label: 'Delivery',
      against: 'unknown outcomes',
      about: 'This decides whether clients retry, and how safely.',
      options: [
        { id: 'most', label: 'At most once', subject: 'At-most-once delivery', values: { delivery: 'atMostOnce' } },
        {
          id: 'least',
          label: 'At least once',
          subject: 'At-least-once delivery',
          purpose: 'At-least-once delivery retries requests that get no answer, but only from now on.',
          values: { delivery: 'atLeastOnce' },
          improves: ['operationsUnknown'],
          worsens: ['jobsDoneTwice', 'clientWaitMs'],
          fixIds: ['retry-repeatable'],
        },
        {
          id: 'session',
          label: 'Exactly once (session)',
          subject: 'Exactly-once delivery',
          strength: 2,
          purpose: 'A session lets clients retry safely. It only covers requests that are sent from now on.',
          values: { delivery: 'exactlyOnce', replicatesSessions: true },
          improves: ['jobsDoneTwice', 'operationsUnknown'],
          worsens: ['clientWaitMs'],
          fixIds: ['idempotency-key'],
        },
      ],
    },
    fixSwitch({
      id: 'keys',
      label: 'Idempotency keys',
      isPlural: true,
      purpose: 'A key lets the servers recognise a job that is submitted twice. Earlier jobs don’t have one.',
      against: 'duplicates',
      values: { idempotencyKeys: [false, true] },
      improves: ['jobsDoneTwice'],
      fixIds: ['deduplicate'],
    }),
  ],
  outcomes: [
    { ...total('done', 'jobsDone', 'Done', 'job', 'done', 'finished job'), words: WORDS.done },
    clientWait,
    {
      id: 'jobsOpen',
      label: 'Unfinished',
      noun: 'unfinished job',
      words: WORDS.backlog,
      kind: 'waiting',
      limit: 4,
      getLimit: ({ workers }) => 2 * workers + 1,
      describe: (count) => `${count} jobs are unfinished`,
    },
    ...withRareHarms([unknown, duplicates], HARMS),
  ],
  dares: exactlyOnceDares,
};
