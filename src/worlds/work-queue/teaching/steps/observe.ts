import type { RunStep, Step } from '#engine/curriculum/step.ts';
import type { WorkQueuePresetId } from '../../library/index.ts';
import { breakUpAHerd, outlastAnOutage } from '../choices.ts';
import { loseAJob } from '../goals.ts';

const herd: RunStep<WorkQueuePresetId> = {
  kind: 'run',
  id: 'herd',
  title: 'Twelve jobs fail',
  preset: 'herd',
  minutes: 2.5,
  say: 'Now {itemCount} jobs fail at the same moment, and they all use the same backoff. The photo store comes back at {script.recover.atMs} and can serve {dependencyConcurrency} calls at a time.\n\nWatch each job count down to its retry.',
  sections: ['herd'],
};

const requeue: Step<WorkQueuePresetId> = {
  kind: 'run',
  id: 'requeue',
  title: 'Back to the queue',
  preset: 'requeue',
  skipsBet: true,
  minutes: 2,
  say: 'Would another worker help? A failed job now joins the end of the queue, where any worker can pick it up. It still gets {maxAttempts} attempts.\n\nThe photo store goes down for {script.outage..recover}. Watch the jobs that fail.',
  notes:
    'Ask for a show of hands before the run: all jobs saved, some, or none? Only some are. RabbitMQ usually requeues at the front instead, so a job uses up its attempts sooner.',
  sections: ['requeue'],
};

export const observe: readonly Step<WorkQueuePresetId>[] = [
  {
    kind: 'run',
    id: 'retry-at-once',
    title: 'Try again immediately',
    preset: 'retry-at-once',
    minutes: 3.5,
    say: 'Here, workers fetch each photo from a service called the **photo store**. If that fails, they retry immediately, and give up after {maxAttempts} attempts.',
    notes:
      'This is nearly everyone’s first idea. Ask how long an outage it survives: less than two seconds. Collect better ideas: the next step tries some.',
    ifRunningLate: 'Don’t collect ideas.',
    sections: ['retry-at-once'],
    goal: loseAJob,
    // The preset's verdict would name the fix, which the learner chooses in the next step.
    after:
      'A job is lost when it uses up all its attempts while the photo store is still down. Every retry also adds load to a service that’s already in trouble.',
    mentions: [
      {
        of: ['exponential'],
        text: 'Collect better ideas: the next step tries some.',
        otherwise: 'Collect better ideas, such as waiting longer after each failure.',
      },
    ],
  },
  {
    kind: 'fix',
    id: 'exponential',
    title: 'An outage',
    preset: 'exponential',
    minutes: 4.5,
    notes:
      'Ask what the right policy does better. Somebody will say “more attempts”. In fact it has the same number, but they’re spread over a longer time than the outage. The cost is time: a job that would have worked half a second later still waits out its delay. After the verdict, press *Tools* and “Open a job that was retried”, and read its delays aloud.',
    sections: ['exponential'],
    choice: outlastAnOutage,
    closerLook: {
      label: 'Open a job that was retried',
      card: { kind: 'job', id: 4 },
      task: 'Compare this job’s backoffs. You can open any job or message in the picture like this.',
    },
    more: [
      {
        label: 'Another worker, or more time?',
        steps: [
          requeue,
          {
            kind: 'ask',
            id: 'attempts-or-time',
            title: 'Attempts, or time?',
            preset: 'exponential',
            atMs: 9_000,
            minutes: 3,
            question: 'Does it matter whether a job makes five attempts in a row or spreads them over 15 seconds?',
            answer:
              'Yes, because a job needs an attempt left when the outage ends. Without delays, it uses them all up while the photo store is still down, and every attempt adds to the store’s load.',
            misconception: 'Only the number of attempts matters.',
            notes:
              'The two runs differ only in their delays: same jobs, same outage, same number of attempts. Point at the calls to the store.',
          },
        ],
      },
    ],
  },
  {
    kind: 'run',
    id: 'herd-with-jitter',
    title: 'Retries in waves',
    preset: 'herd-with-jitter',
    minutes: 4,
    say: '',
    notes:
      'All the jobs use the same backoff. The chart counts the calls to the store, which serves {dependencyConcurrency} at a time and refuses the rest. Before the vote, ask why it is idle between the waves: every job is waiting out the same delay. Afterwards, say that the average wait halves, so jitter needs one or two extra attempts.',
    sections: ['herd-with-jitter'],
    choice: breakUpAHerd,
    replaces: [herd],
    more: [
      {
        label: 'How much jitter? And rate limits?',
        steps: [
          {
            kind: 'ask',
            id: 'why-jitter',
            title: 'How much jitter?',
            preset: 'herd-with-jitter',
            atMs: 3_000,
            minutes: 3,
            question: 'Suppose you’ve found good retry delays. Why would random delays be even better?',
            answer:
              'With fixed delays, jobs that failed together also retry together. Random variation, called jitter, spreads them out. A few percent barely helps, so use full jitter: wait anywhere between zero and the whole delay.',
            misconception: 'Jitter means adding a few percent.',
            notes:
              'Both runs have the same seed. One side effect: the average wait is only half as long, so the attempts are used up sooner. Allow one or two more.',
          },
          {
            kind: 'run',
            id: 'cloud-tasks-rate',
            title: 'An import and a quota',
            preset: 'cloud-tasks-rate',
            say: 'Many services allow only so many calls per second and answer the rest with **429 Too Many Requests**. One of these two queues limits its deliveries per second, as Google Cloud Tasks does: each delivery uses up a token, and tokens refill at a fixed *dispatch rate*.',
            minutes: 3,
          },
        ],
      },
    ],
  },
  {
    kind: 'program',
    id: 'starter',
    title: 'The worker’s code',
    preset: 'retry-at-once',
    program: 'worker',
    task: 'watch',
    levels: ['failures'],
    minutes: 2,
    say: 'Three workers run this starter code. Some resizes fail, and busy workers get killed. Find the line after which a job exists only in its worker’s memory.',
    notes:
      'Read the loop aloud, and point at the marks beside it: they show where each worker waits. The answer is `queue.delete`: any failure between it and the save loses the job. Ask who has written such a loop. Nobody types yet.',
    sections: [],
    mentions: [{ of: ['build'], text: 'Nobody types yet.' }],
  },
];
