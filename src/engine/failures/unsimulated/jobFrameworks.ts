import type { UnsimulatedFailures } from '../failureTexts.ts';
import { PRODUCT_SOURCES } from '../productSources.ts';
import { QUEUE_SOURCES } from '../queueSources.ts';

const HANGFIRE = 'https://github.com/HangfireIO/Hangfire/blob/c236dd0f93/src/Hangfire.Core';
const OBAN_WORKER = 'https://github.com/oban-bg/oban/blob/2939e3134d/lib/oban/worker.ex';
const RQ = 'https://github.com/rq/rq/blob/aa666a8a60';
const SIDEKIQ = 'https://github.com/sidekiq/sidekiq/blob/1bb4aa06e5/lib/sidekiq';

export const jobFrameworks: UnsimulatedFailures = {
  'work-queue/unknown-job-type': {
    name: 'Worker doesn’t know the job’s type',
    symptoms: [
      'During a deploy, workers that still run the old code discard or fail a newly added kind of job',
      'Queued or scheduled jobs fail with “class not found” after we renamed, moved or removed their class',
      'A task is unknown or not registered on some workers, but runs on others',
      'MassTransit moves messages to the skipped queue, because no consumer handles their type',
    ],
    errorTexts: [
      {
        text: 'Received unregistered task of type',
        product: 'Celery',
        source: 'https://github.com/celery/celery/blob/5dc781f0bd/celery/worker/consumer/consumer.py',
        certainBecause: 'The worker reports that it has no task of that name.',
      },
      {
        text: 'UnknownJobClassError',
        product: 'Active Job',
        source: 'https://github.com/rails/rails/pull/53770',
        certainBecause: 'Rails raises it only if it can’t find the job’s class.',
      },
      {
        text: 'uninitialized constant',
        product: 'Active Job',
        source: 'https://github.com/rails/rails/pull/52557',
        isGeneric: true,
      },
      {
        text: 'Job is incomplete class',
        product: 'Laravel',
        source: 'https://github.com/laravel/framework/issues/49533',
        certainBecause: 'The worker couldn’t load the job’s class.',
      },
      { text: 'Invalid attribute name', product: 'RQ', source: `${RQ}/rq/utils.py`, isGeneric: true },
      { text: 'unknown worker:', product: 'Oban', source: OBAN_WORKER, isGeneric: true },
      { text: 'module is not a worker', product: 'Oban', source: OBAN_WORKER },
      { text: 'JobLoadException', product: 'Hangfire', source: `${HANGFIRE}/Storage/InvocationData.cs` },
      {
        text: 'target method was not found',
        product: 'Hangfire',
        source: `${HANGFIRE}/States/BackgroundJobStateChanger.cs`,
      },
    ],
    page: {
      group: 'failing',
      names: ['unknown job type', 'unregistered task', 'NotRegistered', 'version skew'],
      cause:
        'A job carries only the name of its class or task, and the worker has no code for that name. Often a deploy updated the producers before the workers, or renamed a class while its jobs were waiting. The worker may also have missed an import, or share its queue with another app. Celery discards such a job, while Sidekiq retries it.',
      confirm: [
        'The job fails before its code starts, and the error names its class or task.',
        'Compare the failures with your deploys. If they end with the rollout, old workers took new jobs. If they go on, look for a worker that wasn’t restarted, a missing import or an old name.',
        'In Celery, `celery -A proj inspect registered` lists each worker’s tasks. Sidekiq and Active Job raise a `NameError` for the job’s class. RQ, Oban and Laravel also give the missing name in the error, and Hangfire gives it in the inner exception.',
      ],
      confirmSources: [QUEUE_SOURCES.celeryMonitoring, `${SIDEKIQ}/processor.rb`],
      confusedWith: ['work-queue/poison-message', 'work-queue/dead-lettered-poison'],
      fixes: ['update-workers', 'resend-unknown-jobs', 'deploy-workers-first'],
      productNotes: [
        {
          product: 'Celery',
          fix: 'Add the task’s module to `imports` if the worker doesn’t load it. Keep the worker’s log, because it shows the body of each discarded message, although it cuts off long ones.',
          sources: [QUEUE_SOURCES.celerySettings],
        },
        {
          product: 'Active Job',
          fix: 'Don’t discard a job for this error, so that a retry can reach an updated worker. Sidekiq retries 25 times by default.',
          sources: [`${SIDEKIQ}/job_retry.rb`],
        },
        {
          product: 'Laravel',
          fix: 'Workers keep their old code until you run `php artisan queue:restart`. Then run `php artisan queue:retry` with the failed jobs’ ids.',
          sources: [PRODUCT_SOURCES.laravelQueues],
        },
        {
          product: 'RQ',
          fix: 'Requeue the jobs from the `FailedJobRegistry`.',
          sources: [`${RQ}/docs/docs/jobs.md`],
        },
        {
          product: 'Oban',
          fix: 'Call `Oban.retry_job` for each job that has run out of attempts.',
          sources: ['https://github.com/oban-bg/oban/blob/2939e3134d/lib/oban.ex'],
        },
        {
          product: 'Hangfire',
          fix: 'Requeue the jobs from the dashboard’s page of failed jobs.',
          sources: [`${HANGFIRE}/Dashboard/Pages/FailedJobsPage.cshtml`],
        },
        {
          product: 'MassTransit',
          check: 'By default, a message that no consumer takes moves to the endpoint’s `_skipped` queue.',
          fix: 'Add the consumer, and then move the messages back.',
          sources: [
            'https://github.com/MassTransit/MassTransit/blob/b5b4f508e5/src/MassTransit/Configuration/ReceivePipeConfigurationExtensions.cs',
          ],
        },
      ],
    },
    nearest: 'poison-with-limit',
  },
  'work-queue/priority-starvation': {
    name: 'Strict priorities starve a queue',
    symptoms: [
      'Low-priority jobs wait for hours or forever, as long as more important ones keep arriving',
      'The workers are busy with the first queue in their list, and never get to the last one',
      'The default queue is starved and only drains at night, when the high-priority or critical queue is empty',
    ],
    page: {
      group: 'backlog',
      names: ['queue starvation', 'priority queue', 'queue weights'],
      cause:
        'With strict priorities, a worker takes a job from a lower queue only when every higher queue is empty. If urgent jobs alone keep all workers busy, the other jobs never start. Nothing fails, so there is no error to see.',
      confirm: [
        'The oldest job of a low-priority queue keeps getting older, while the same workers finish newer jobs of a higher priority.',
        'Check that some worker listens to the waiting queue at all. In Sidekiq, compare each `Sidekiq::Queue`’s `latency`. Queues without weights, as in `-q critical -q low`, are read in strict order.',
        'Laravel’s `queue:work --queue=high,low` is strict too, and so are RQ’s default order of queues and Oban’s `priority` within one queue.',
      ],
      confirmSources: [
        QUEUE_SOURCES.sidekiqApi,
        `${SIDEKIQ}/capsule.rb`,
        PRODUCT_SOURCES.laravelQueues,
        `${RQ}/docs/docs/workers.md`,
        OBAN_WORKER,
      ],
      confusedWith: ['work-queue/backlog', 'work-queue/noisy-tenant', 'work-queue/no-workers'],
      fixes: ['weigh-queues', 'reserve-workers', 'more-workers'],
    },
    nearest: 'noisy-tenant',
  },
};
