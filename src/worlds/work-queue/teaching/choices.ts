import type { Choice } from '#engine/curriculum/choice.ts';
import type { WorkQueuePresetId } from '../library/index.ts';
import { lostJobs, secondResult, showCalls } from './evidence.ts';

const lostInOutage = { after: 'recover', figure: 'lost', min: 1 } as const;
const jobsLost = '{metric.lost as job} lost';

export const outlastAnOutage: Choice<WorkQueuePresetId> = {
  problem: 'retry-at-once',
  question: 'With immediate retries, a six-second outage loses jobs. Which change saves them all?',
  say: 'Wait longer after each failure',
  result: jobsLost,
  rightAt: 1,
  wrong: [
    {
      say: 'Give each job ten attempts',
      set: { retryStrategy: 'immediate', maxAttempts: 10 },
      failsWhen: lostInOutage,
      result: jobsLost,
      because:
        'With no delay between them, even {maxAttempts} attempts run out before the outage ends. They also add load to the struggling photo store.',
      rightWhen: 'This change helps when failures are rare and independent of each other.',
      evidence: lostJobs,
    },
    {
      say: 'Share the jobs among eight workers',
      set: { retryStrategy: 'immediate', workers: 8 },
      failsWhen: lostInOutage,
      result: `${jobsLost} so far`,
      because:
        'All workers call the same photo store, so each job still uses up its attempts long before the outage ends.',
      rightWhen: 'This change helps when valid jobs are waiting for a free worker.',
      evidence: lostJobs,
    },
  ],
};

const stillWaiting = { figure: 'timeInSystemP99Ms', min: 18_000 } as const;

export const breakUpAHerd: Choice<WorkQueuePresetId> = {
  problem: 'herd',
  question: 'Twelve jobs fail together and then retry in waves. Which change gets them done sooner?',
  say: 'Make each delay random',
  result: 'No more waves',
  rightAt: 2,
  wrong: [
    {
      say: 'Make each delay longer',
      set: { jitter: 'none', backoffBaseMs: 1_000, backoffCapMs: 8_000 },
      failsWhen: stillWaiting,
      result: 'Slower waves',
      because:
        'All the jobs still have the same delay, so they retry together. The photo store just sits idle for longer between waves.',
      rightWhen: 'This change helps when the attempts run out before an outage ends.',
      evidence: { ...showCalls('The waves are the same, only further apart.'), before: 'herd' },
    },
    {
      say: 'Add another four workers',
      set: { jitter: 'none', workers: 16 },
      failsWhen: stillWaiting,
      result: 'The same waves',
      because:
        'No job was waiting for a worker. The bottleneck is the photo store, which serves {dependencyConcurrency} calls from each wave and refuses the rest.',
      rightWhen: 'This change helps when the workers are the bottleneck.',
      evidence: { ...showCalls('Nothing has changed.'), before: 'herd' },
    },
  ],
};

const duplicate = { figure: 'duplicates', min: 1 } as const;
const duplicates = '{metric.duplicates as duplicate}';

export const storeEachResultOnce: Choice<WorkQueuePresetId> = {
  problem: 'visibility-too-short',
  question: 'A slow job is delivered to two workers. Which change stops its result from being saved twice?',
  say: 'Store each result under its job’s key',
  result: duplicates,
  rightAt: 0,
  wrong: [
    {
      say: 'Let the queue drop duplicate messages',
      set: { idempotent: false, deduplicationMs: 300_000 },
      failsWhen: duplicate,
      result: `${duplicates} so far`,
      concept: 'Deduplication in the queue',
      because:
        'SQS FIFO and Service Bus drop a message that’s *submitted* twice. But this job was submitted once and *delivered* twice.',
      rightWhen: 'This change helps when a producer retries a submission.',
      evidence: secondResult,
    },
    {
      say: 'Deliver jobs in order (FIFO)',
      set: { idempotent: false, fifoGroups: 1 },
      failsWhen: duplicate,
      result: `${duplicates} so far`,
      because:
        'A FIFO (first in, first out) queue only makes *later* jobs wait. It still delivers the slow job again when the visibility timeout runs out.',
      rightWhen: 'This change helps when jobs must run in order.',
      evidence: secondResult,
    },
  ],
};
