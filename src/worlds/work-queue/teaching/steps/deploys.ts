import type { Detour } from '#engine/curriculum/step.ts';
import type { WorkQueuePresetId } from '../../library/index.ts';

export const deploys: Detour<WorkQueuePresetId> = {
  label: 'Deploys and SIGTERM',
  steps: [
    {
      kind: 'run',
      id: 'deploy-mid-job',
      title: 'A deploy during a long job',
      preset: 'deploy-mid-job',
      minutes: 3,
      say: 'Every deploy is a [planned stop](planned-stops). A worker gets SIGTERM and stops taking jobs. If it’s still running after a *grace period* of {gracePeriodMs}, it’s killed. Here a job takes {processingMs}.\n\nWatch worker 1.',
      notes:
        'These runs also suit a later meeting. Before the bet, ask: *how long is your longest job, and how long is your grace period?* Few people know both.',
      sections: ['deploy-mid-job'],
    },
    {
      kind: 'read',
      id: 'graceful-shutdown',
      title: 'Finish, or release',
      preset: 'deploy-mid-job',
      atMs: 35_000,
      minutes: 2,
      say: 'In a [graceful shutdown](graceful-shutdown), the worker can finish its job, which needs a longer grace period. Or it can release the job just before the grace period ends, as Sidekiq does. The job then returns to the queue immediately, but the work so far is wasted.',
      notes:
        'Let the room choose, try both under *Details › What if*, and name the cost: slow deploys, or repeated work. A released job can go to the worker that is stopped next, and be interrupted again. For a job of an hour, neither is good: split it, or save its progress. A crash gives no warning, so the result must still be idempotent.',
      sections: ['deploy-mid-job'],
    },
    {
      kind: 'run',
      id: 'signal-ignored',
      title: 'A signal that never arrives',
      preset: 'signal-ignored',
      minutes: 3,
      say: 'This worker has code for a graceful shutdown. But it’s started by a shell script, which doesn’t pass SIGTERM on.\n\nWatch worker 1 during its grace period.',
      notes:
        'Someone will suggest a longer grace period. That helps only if the queue happens to be empty when the grace period ends.',
      sections: ['signal-ignored'],
    },
    {
      kind: 'read',
      id: 'check-the-signal',
      title: 'Does your signal arrive?',
      preset: 'signal-ignored',
      atMs: 30_000,
      minutes: 1,
      say: 'If every stop takes the whole grace period, even when the worker is idle, SIGTERM probably isn’t reaching your program. Use the [exec form](https://docs.docker.com/reference/build-checks/json-args-recommended) in your Dockerfile, which starts the program without a shell. In a shell script, start the program with `exec`.',
      sections: ['signal-ignored'],
    },
  ],
};

export const batches: Detour<WorkQueuePresetId> = {
  label: 'A failure in a batch',
  steps: [
    {
      kind: 'run',
      id: 'whole-batch',
      title: 'One bad photo in a batch',
      preset: 'whole-batch',
      minutes: 4,
      say: 'A worker fetches {fetchCount} jobs at a time, and job {poisonItems} is a poison message. The worker reports one result for the whole batch, as AWS Lambda does by default.\n\nWatch the jobs before and after job {poisonItems}.',
      notes:
        'Ask: *what happens if someone sends these dead letters back?* If they share a batch again, all of it happens again.',
      sections: ['whole-batch'],
    },
    {
      kind: 'read',
      id: 'per-job-failures',
      title: 'One result for each job',
      preset: 'whole-batch',
      atMs: 35_000,
      minutes: 1,
      say: 'Jobs before the poison message ran on every delivery, and those after it never ran. The whole batch became dead letters, as it would even with idempotent jobs. To retry only what failed [in Lambda](#/cloud), turn on `ReportBatchItemFailures` *and* return the ids of the failed jobs.',
      sections: ['whole-batch'],
    },
  ],
};
