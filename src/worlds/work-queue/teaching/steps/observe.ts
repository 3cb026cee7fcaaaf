import type { RunStep, Step } from '../../../../curriculum/step.ts';
import { breakUpAHerd, outlastAnOutage } from '../choices.ts';
import { loseAJob } from '../goals.ts';

const herd: RunStep = {
  kind: 'run',
  id: 'herd',
  title: 'Twelve jobs fail',
  preset: 'herd',
  minutes: 2.5,
  say: 'Now {itemCount} jobs fail at the same moment, and all use the same backoff. The store is back at {script.recover.atMs}, and serves {dependencyConcurrency} calls at a time.\n\nWatch the countdowns of the jobs that wait for their retry.',
  sections: ['herd'],
};

const requeue: Step = {
  kind: 'run',
  id: 'requeue',
  title: 'Back to the queue',
  preset: 'requeue',
  skipsBet: true,
  minutes: 2,
  say: 'Would another worker help? Now a worker puts a failed job at the end of the queue, for any worker to try. It still gets {maxAttempts} attempts.\n\nThe store goes down for {script.outage..recover}. Watch those jobs.',
  notes:
    'Ask for a show of hands before the run: all jobs saved, some, or none? RabbitMQ usually requeues at the front instead, so a job uses up its attempts sooner.',
  sections: ['requeue'],
};

export const observe: readonly Step[] = [
  {
    kind: 'run',
    id: 'retry-at-once',
    title: 'Try again, at once',
    preset: 'retry-at-once',
    minutes: 3.5,
    say: 'Workers now fetch each photo from the **photo store**, next to the album. Each job gets {maxAttempts} attempts, one right after the other. That sounds safe.',
    notes:
      'This is nearly everyone’s first idea. Ask how long an outage it survives: less than two seconds. Collect better ideas: the next step tries some.',
    ifRunningLate: 'Don’t collect ideas.',
    sections: ['retry-at-once'],
    goal: loseAJob,
    // The preset's verdict would name the fix, which the learner chooses in the next step.
    after:
      'Attempts without a pause are used up while the store is still down. And each of them adds to the load of a store that is already in trouble.',
  },
  {
    kind: 'fix',
    id: 'exponential',
    title: 'An outage',
    preset: 'exponential',
    minutes: 4.5,
    notes:
      'Ask what the right policy does better. Somebody will say “more attempts”. It has the same number: they only have to last longer than the outage. It costs time: a job that would have worked half a second later still waits out its delay.',
    sections: ['exponential'],
    choice: outlastAnOutage,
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
            question: 'Five attempts in a row, or five attempts spread over 15 seconds: is there a difference?',
            answer:
              'Yes. The attempts must outlast the outage. Without delays they are used up while the store is still down, and each of them adds to its load.',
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
    title: 'Against the waves',
    preset: 'herd-with-jitter',
    minutes: 4,
    say: '',
    notes:
      'All the jobs use the same backoff. The chart counts the calls to the store, which serves {dependencyConcurrency} at a time and refuses the rest. Before the vote, ask why it is idle between the waves. Afterwards, say that the average wait halves, so jitter needs one or two attempts more.',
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
            question: 'You have found good delays. Why would random delays be even better?',
            answer:
              'However good a delay is, it is the same for all jobs that failed together. A few percent of jitter barely separates them. Full jitter spreads them over the whole delay.',
            misconception: 'Jitter means adding a few percent.',
            notes:
              'Both runs have the same seed. One side effect: the average wait is only half as long, so the attempts are used up sooner. Allow one or two more.',
          },
          {
            kind: 'run',
            id: 'cloud-tasks-rate',
            title: 'An import and a quota',
            preset: 'cloud-tasks-rate',
            say: 'Many services limit calls per second, and answer any more with **429 Too Many Requests**. On one side, the queue has a dispatch rate, as in Google Cloud Tasks: each delivery takes a token.',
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
    say: 'Three workers run this code, which you will soon repair. Resizes fail, and busy workers get killed. From which line on does a job exist only in its worker?',
    notes:
      'Read the loop aloud, and point at the marks beside it: they show where each worker waits. The answer is `queue.delete`: any failure between it and the save loses the job. Ask who has written such a loop. Nobody types yet.',
    sections: [],
  },
];
