import { PAIRING_NOTES } from '#engine/curriculum/facilitating.ts';
import type { Detour, Step } from '#engine/curriculum/step.ts';
import type { WorkQueuePresetId } from '../../library/index.ts';

const tips: Detour<WorkQueuePresetId> = {
  label: 'Tips for the sliders',
  steps: [
    {
      kind: 'read',
      id: 'tip-choices',
      title: 'Four choices',
      preset: 'retry-at-once',
      minutes: 0.5,
      say: `- **Retries:** immediately, or through the queue?
- **Attempts:** how many for each job?
- **Delays:** the first delay, its [growth](exponential-backoff), its cap, and [jitter](jitter).
- **Dead letters:** after how many deliveries?`,
    },
    {
      kind: 'read',
      id: 'tip-outage',
      title: 'Outlast the outage',
      preset: 'exponential',
      atMs: 9_000,
      minutes: 0.5,
      say: 'Check the total of your delays, shown below the settings. If it’s shorter than the outage, even the last attempt can fail. Jitter shortens the delays on average, so allow one or two extra attempts.',
    },
    {
      kind: 'read',
      id: 'tip-poison',
      title: 'Give up in time',
      preset: 'poison',
      atMs: 7_000,
      minutes: 0.5,
      say: 'More attempts help a job outlast an outage. But a poison message always fails, so it wastes a worker’s time on every attempt you allow. No number of attempts is best for both cases, so look for a compromise.',
    },
    {
      kind: 'read',
      id: 'tip-dead-letters',
      title: 'Keep dead letters rare',
      preset: 'poison-with-limit',
      atMs: 9_000,
      minutes: 0.5,
      say: 'Jobs that become dead letters during the outage aren’t lost, but someone has to send them all back. Each retry through the queue counts as a *delivery*, so a delivery limit below your number of attempts makes a job a dead letter before it has used them all.',
    },
  ],
};

const realBackoff: Detour<WorkQueuePresetId> = {
  label: 'Backoff in your stack',
  steps: [
    {
      kind: 'read',
      id: 'backoff-in-the-worker',
      title: 'Waiting in the worker',
      preset: 'exponential',
      atMs: 9_000,
      minutes: 0.5,
      say: 'Here, a failed job waits in the queue, which frees its worker. Retry libraries such as Polly and the SDKs wait *inside* the worker while the visibility timeout keeps running. Use them for short delays, and leave long delays to the queue.',
    },
    {
      kind: 'read',
      id: 'backoff-in-the-queue',
      title: 'Waiting in the queue',
      preset: 'exponential',
      atMs: 9_000,
      minutes: 0.5,
      recipe: 'delayed-redelivery',
      say: `- **SQS:** call \`ChangeMessageVisibility\` with the delay.
- **Service Bus:** schedule a copy with a new message id, complete the original, and count the attempts yourself.
- **Pub/Sub:** set \`minimumBackoff\` and \`maximumBackoff\` in the subscription’s \`retryPolicy\`.`,
    },
  ],
};

const retryRule: Step<WorkQueuePresetId> = {
  kind: 'code',
  id: 'rule',
  title: 'After a failed attempt',
  preset: 'retry-at-once',
  minutes: 15,
  exercise: 'after-failure',
  sliders: `Find settings that work in both situations.

- **An outage** of {script.outage..recover}: all jobs must be done.
- **A poison message**: it must become a dead letter, and all other jobs must be done.`,
  notes: `Work in pairs. One types. Before each change, the other says which check will turn green. They swap after each green check. Say: *first make one check green.* Call out the time after 5 and 10 minutes.

The first success takes one small change: \`retryAfter(2000)\` instead of \`retryNow()\`. Then all jobs come back together. To pass all four checks, wait longer each time and make the wait random.

People often try these first. *50 immediate attempts*: survives nothing and keeps retrying the poison message. *No limit*: survives the outage, but the poison message never leaves. *Random waits up to four seconds*: spreads the jobs, but never backs off. Send quick pairs to the stress test.

With the sliders these settings work: backoff from a base of about half a second, doubled each time, with a cap above the length of the outage; one or two more attempts than in the scenario *Retry with backoff*; full jitter; and as many deliveries as attempts.

After the stress test, ask: *would you ship 97 of 100?* Not if the other three lose jobs, because production runs far more than a hundred days.`,
  ifRunningLate: 'After ten minutes, read the first hint aloud.',
  sections: ['your-turn', 'rule', 'designed', 'attack'],
  replaces: ['your-turn', 'designed', 'stress-test', 'stress-test-sliders'],
  say: 'This worker retries immediately and loses jobs. Change its **retry policy** to handle an outage, many jobs failing together, and a job that always fails.',
  more: [
    {
      label: 'For C# developers',
      steps: [
        {
          kind: 'read',
          id: 'csharp',
          title: 'For C# developers',
          preset: 'retry-at-once',
          minutes: 0.5,
          say: '[The C# page](#/csharp) shows how to write an exercise’s function in C#, and which interface matches each part of the simulation.',
          sections: ['one-is-not-enough'],
          hidesRun: true,
        },
      ],
    },
    tips,
  ],
};

export const implement: readonly Step<WorkQueuePresetId>[] = [
  {
    kind: 'read',
    id: 'your-worker',
    title: 'Three things to get right',
    preset: 'retry-at-once',
    atMs: 11_000,
    minutes: 1,
    say: 'Next, you’ll write a worker that has to:\n\n- Process every job [at least once](at-least-once), so none is lost.\n- Move poison messages to a [dead-letter queue](dead-letter-queues) for a person to check.\n- Survive an outage, unlike the workers in the picture.',
    notes:
      'Form pairs now, with one laptop each. Each point is one level, and the code carries over from level to level.',
    sections: [],
    needs: ['build'],
  },
  {
    kind: 'program',
    id: 'build',
    title: 'Build the worker',
    preset: 'retry-at-once',
    program: 'worker',
    task: 'build',
    levels: ['failures', 'poison', 'outage'],
    minutes: 20,
    notes: `${PAIRING_NOTES}

*Failures*, 4 minutes: move the delete to the end. A \`catch\` alone fails, because a killed process never reaches it.

*Poison*, 8 minutes: catch the error, release the job, and dead-letter it at its third delivery. Giving up at the first error also sets valid jobs aside.

*Outage*, 8 minutes: that limit now dead-letters valid jobs. Never give up on \`Unavailable\`, and release with a growing delay.`,
    ifRunningLate: 'Do *Failures* together on the screen, and read each hint aloud after four minutes.',
    sections: [],
    more: [{ label: 'Write a retry policy with jitter', steps: [retryRule] }, realBackoff],
  },
];

/** Offered after the step `idempotent`, whose answer it would give away. */
export const storeExercise: Detour<WorkQueuePresetId> = {
  label: 'Write an idempotent store',
  steps: [
    {
      kind: 'code',
      id: 'on-result',
      title: 'Is this result already stored?',
      preset: 'visibility-too-short',
      minutes: 10,
      exercise: 'on-result',
      notes: 'For quick pairs.',
    },
  ],
};
