import { formatChecklist } from '#engine/curriculum/checklist.ts';
import type { Check, Detour, Step } from '#engine/curriculum/step.ts';
import { createFixLookup } from '#engine/curriculum/verdict.ts';
import { fixTexts } from '../../explanations/failures/fixTexts.ts';
import type { WorkQueuePresetId } from '../../library/index.ts';
import { rescueDeadLetters } from '../goals.ts';

const cloudDefaults: Detour<WorkQueuePresetId> = {
  label: 'SQS, Service Bus and Pub/Sub',
  steps: [
    {
      kind: 'run',
      id: 'defaults-sqs',
      title: 'Amazon SQS',
      preset: 'defaults-sqs',
      minutes: 2,
      say: 'Each cloud queue runs with its default settings and gets a slow job and a poison message. These workers don’t renew the timeout, although your client library may.\n\n**Amazon SQS** has a visibility timeout of {visibilityTimeoutMs}. Watch job 1.',
      sections: ['defaults-sqs'],
    },
    {
      kind: 'run',
      id: 'noisy-tenant',
      title: 'One tenant’s bulk import',
      preset: 'noisy-tenant',
      minutes: 3,
      say: 'Many customers, or **tenants**, share one queue. One tenant imports 30 jobs in one go, drawn as narrow grey cards. The picture compares an ordinary queue with a fair queue, which SQS offers if each message names its tenant.',
    },
    {
      kind: 'run',
      id: 'defaults-service-bus',
      title: 'Azure Service Bus',
      preset: 'defaults-service-bus',
      minutes: 2,
      say: '**Azure Service Bus** calls its visibility timeout a lock, which lasts {visibilityTimeoutMs}. Job 1 takes {processingMs}, and job 2 is a poison message.',
      sections: ['defaults-service-bus'],
    },
    {
      kind: 'run',
      id: 'defaults-pub-sub',
      title: 'Google Pub/Sub',
      preset: 'defaults-pub-sub',
      minutes: 2,
      say: '**Google Pub/Sub** gives a subscriber {visibilityTimeoutMs} to acknowledge a message. Job 1 takes {processingMs}.\n\nThe page [In the cloud](#/cloud) compares all the settings.',
      sections: ['defaults-pub-sub'],
    },
  ],
};

const stillBroken: Detour<WorkQueuePresetId> = {
  label: 'What if the queue crashes?',
  steps: [
    {
      kind: 'run',
      id: 'broker-dies',
      title: 'The queue crashes',
      preset: 'broker-dies',
      minutes: 3,
      say: 'If a worker crashes, another takes over. But there is only one queue. It crashes at {script.crash.atMs} and restarts after {script.crash..restart}.\n\nWatch the workers and the uploads.',
      sections: ['broker-dies'],
    },
    {
      kind: 'read',
      id: 'second-queue',
      title: 'A second queue?',
      preset: 'broker-dies',
      atMs: 26_000,
      minutes: 1,
      say: 'This queue recovered its jobs from disk, but most uploads during the outage never became jobs. If you add a second queue, the two must agree on which worker has which job. That takes [consensus](consensus), the topic of Workshop 4.',
      notes:
        'Ask: *what does your queue keep on disk?* It has to keep every job that it has accepted and that nobody has deleted yet, or a crash loses jobs.',
      sections: ['broker-dies'],
    },
  ],
};

const furtherReading: Detour<WorkQueuePresetId> = {
  label: 'C# notes and further reading',
  steps: [
    {
      kind: 'read',
      id: 'take-it-further',
      title: 'Take it further',
      preset: 'idempotent',
      atMs: 15_000,
      minutes: 0.5,
      say: `- [For C# developers](#/csharp): the exercises and the simulation’s interfaces in C#.
- [Not modelled](#/limits): what the simulation leaves out. It only has the failures we thought of.
- [Further reading](#/reading): what to read next, and why.`,
      hidesRun: true,
    },
    {
      kind: 'read',
      id: 'reading',
      title: 'What to read first',
      preset: 'herd-with-jitter',
      atMs: 3_000,
      minutes: 0.5,
      say: `- [Exponential Backoff and Jitter](https://aws.amazon.com/blogs/architecture/exponential-backoff-and-jitter/), AWS: short, with measurements.
- [Amazon SQS visibility timeout](https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-visibility-timeout.html): the exact rules.
- [Designing Data-Intensive Applications](https://dataintensive.net/), Kleppmann and Riccomini: the chapters on the trouble with distributed systems and on stream processing.`,
      hidesRun: true,
    },
  ],
};

const strategies: Step<WorkQueuePresetId> = {
  kind: 'read',
  id: 'strategies',
  title: 'Every fix has a cost',
  preset: 'retry-at-once',
  atMs: 10_000,
  minutes: 3,
  say: 'Each row of the table runs the same jobs, with a fix for a problem in the row above. Backoff and jitter cost time, a dead-letter queue needs someone to check it, and idempotency needs a key for each job.',
  notes:
    'Ask: *which fix ends the losses?* Backoff saves the valid jobs, and a dead-letter queue keeps the poison message. Then ask: *what makes a duplicate harmless?* Idempotency does. The last column shows what each fix costs in time.',
  sections: ['strategies'],
  part: 'ladder',
  replaces: ['ladder'],
  more: [cloudDefaults],
};

const thisWeek: Step<WorkQueuePresetId> = {
  kind: 'ask',
  id: 'this-week',
  title: 'One thing for this week',
  preset: 'dead-letters',
  atMs: 16_500,
  minutes: 5,
  recalls: 'where-is-the-job',
  say: 'Do you still agree with your earlier answer? Pick one queue at work to look at this week. For SQS with Lambda, [check your configuration](#/check?stack=sqs-lambda).',
  question: 'Which queue is it, and what will you check there?',
  field: 'check-this-week',
  answer: `Good things to check:

- Is a job deleted only after the work is done?
- Does the visibility timeout outlast the longest job?
- What’s the delivery limit, and who is alerted to dead letters?
- Which key makes a duplicate harmless?`,
  hidesRun: true,
  notes: 'Everyone writes, and three people read theirs aloud.',
  sections: ['this-week'],
  mentions: [{ of: ['where-is-the-job'], text: 'Do you still agree with your earlier answer?' }],
};

const deadLetters: Step<WorkQueuePresetId> = {
  kind: 'run',
  id: 'dead-letters',
  title: 'Monday morning',
  preset: 'dead-letters',
  minutes: 3.5,
  say: 'You’re on call, and a bug has sent jobs {poisonItems} to the dead-letter queue. Sending them back to the main queue is called a **redrive**.',
  notes:
    'Many people press *Redrive* first and see the jobs fail again. Ask who gets an alert when a dead letter arrives. If nobody does, those jobs are as good as lost.',
  sections: ['dead-letters'],
  goal: rescueDeadLetters,
  more: [
    {
      label: 'What if there are 400?',
      steps: [
        {
          kind: 'ask',
          id: 'many-dead-letters',
          title: 'A full dead-letter queue',
          preset: 'dead-letters',
          atMs: 16_500,
          minutes: 3,
          question: 'On Monday morning, you find 400 dead letters. What do you do first?',
          answer:
            'Group the jobs by why they failed, and fix the cause. Send a few jobs back and watch them. Then send the rest, at a rate that the store can handle.',
          misconception: 'Sending them back solves the problem.',
          sections: ['monday'],
        },
        {
          kind: 'read',
          id: 'after-redrive',
          title: 'After the fix',
          preset: 'dead-letters',
          atMs: 24_000,
          minutes: 1,
          say: 'With the cause fixed, the redrive worked. But the jobs returned as *new* messages. The queue no longer knows their age or their order, so an old update can arrive after a newer one.',
          sections: ['monday', 'dead-letters'],
        },
      ],
    },
  ],
};

const { getFix } = createFixLookup(fixTexts);

const checklist: readonly Check[] = [
  {
    of: ['naive', 'worker-dies', 'starter', 'build'],
    text: '**At-least-once:** do you delete a job only after the work?',
    whereToLook:
      'Look for the call that deletes or acknowledges it, such as `DeleteMessage` or `CompleteMessageAsync`. If that comes first, delivery is **at-most-once**, and a crash loses the job.',
  },
  {
    of: ['race', 'visibility-too-short'],
    text: '**Visibility timeout:** does yours outlast your slowest job?',
    whereToLook:
      'Look for `VisibilityTimeout` in SQS or `lockDuration` in Service Bus, and compare it with the longest job in your logs.',
  },
  {
    of: ['exponential', 'herd-with-jitter', 'build'],
    text: '**Backoff:** does each of your retries wait longer than the last?',
    whereToLook: 'Look for the delay in your retry policy, and in any loop around a call.',
  },
  {
    of: ['herd-with-jitter', 'rule'],
    text: '**Jitter:** are your retry delays random?',
    whereToLook: 'Look for a random factor in the delay, such as Polly’s `UseJitter`.',
  },
  {
    of: ['poison', 'build', 'dead-letters'],
    text: '**Poison messages:** does your queue ever give up on a job?',
    whereToLook:
      'Look for `maxReceiveCount` in SQS or `maxDeliveryCount` in Service Bus, and for an alert on the **dead-letter queue**.',
  },
  {
    of: ['idempotent', 'last-level'],
    text: '**Idempotency:** what happens if one of your jobs runs twice?',
    whereToLook: 'Look for a unique key that is saved in the same transaction as the job’s effect.',
  },
];

export const reflect: readonly Step<WorkQueuePresetId>[] = [
  {
    kind: 'read',
    id: 'where-to-retry',
    title: 'Two places to retry',
    preset: 'retry-at-once',
    atMs: 5_500,
    minutes: 2,
    say: '**Retrying inside the worker**, as shown here, only suits short delays, because the worker stays busy, the visibility timeout keeps running, and a crash resets the attempt count.\n\n**Returning the job to the queue** frees the worker. Any worker can retry the job, and the queue counts its deliveries.',
    notes:
      'The picture shows retries inside the worker, without any wait. Ask who wrote a retry loop, and who called `queue.release`. A loop that outlasts the visibility timeout shares its job with a second worker, and the delivery limit never sees its attempts. A returned job starts from the beginning, and later jobs may overtake it. Polly and the SDKs retry inside the worker, so many systems do both, and the attempts multiply.',
    mentions: [
      {
        of: ['build'],
        text: 'Ask who wrote a retry loop, and who called `queue.release`.',
        otherwise: 'Ask who has written such a retry loop.',
      },
    ],
    more: [{ label: 'On call: rescue the dead letters', steps: [deadLetters] }],
  },
  {
    kind: 'read',
    id: 'recap',
    title: 'Check these on Monday',
    preset: 'idempotent',
    atMs: 15_000,
    minutes: 2,
    hidesRun: true,
    part: 'takeaways',
    checks: checklist,
    moreFixes: [
      { ...getFix('ack-after-work'), of: ['naive', 'starter', 'build'] },
      { ...getFix('backoff'), of: ['build'] },
      { ...getFix('dead-letter-queue'), of: ['poison', 'build', 'dead-letters'] },
      { ...getFix('retry-in-queue'), of: ['build', 'where-to-retry'] },
      { ...getFix('idempotent'), of: ['last-level'] },
      { ...getFix('heartbeat'), of: ['visibility-too-short'] },
    ],
    say: formatChecklist(checklist),
    notes:
      'Ask one pair what their program still gets wrong. Everyone names the check that they will do first. With ten minutes to spare, press *Tools* and open “All fixes compared, and your own queue”.',
    mentions: [...checklist, { of: ['build'], text: 'Ask one pair what their program still gets wrong.' }],
    more: [
      { label: 'All fixes compared, and your own queue', steps: [strategies, thisWeek] },
      stillBroken,
      furtherReading,
    ],
  },
];
