import type { Step } from '../../../../curriculum/step.ts';
import { breakUpAHerd, outlastAnOutage } from '../choices.ts';
import { loseAJob } from '../goals.ts';

export const observe: readonly Step[] = [
  {
    kind: 'run',
    id: 'retry-at-once',
    title: 'Try again, at once',
    preset: 'retry-at-once',
    minutes: 3.5,
    say: 'Workers now fetch each photo from the **photo store**, next to the album. Each job gets {maxAttempts} attempts, one right after the other. That sounds safe.',
    notes:
      'This is nearly everyone’s first idea. Ask how long an outage it survives: less than two seconds. Collect better ideas before the vote.',
    slack: 'Don’t collect ideas.',
    sections: ['retry-at-once'],
    goal: loseAJob,
    more: [
      {
        label: 'Would another worker help?',
        steps: [
          {
            kind: 'run',
            id: 'requeue',
            title: 'Back to the queue',
            preset: 'requeue',
            minutes: 2,
            say: 'A worker puts a failed job at the end of the queue, and any worker can try it next. The outage and the {maxAttempts} attempts are unchanged.',
            sections: ['requeue'],
          },
        ],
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
      'Ask what the right policy does better. Somebody will say “more attempts”. It has the same number: they only have to last longer than the outage. It costs time: a job that would have worked half a second later still waits out its delay.',
    sections: ['exponential'],
    choice: outlastAnOutage,
    more: [
      {
        label: 'Attempts, or time?',
        steps: [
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
    id: 'herd',
    title: 'Twelve jobs fail',
    preset: 'herd',
    minutes: 2.5,
    say: 'Now {itemCount} jobs fail at the same moment, and all use the same backoff. The store is back at {script.recover.atMs}, and serves {dependencyConcurrency} calls at a time.\n\nWatch the countdowns of the jobs that wait for their retry.',
    sections: ['herd'],
  },
  {
    kind: 'fix',
    id: 'herd-with-jitter',
    title: 'Against the waves',
    preset: 'herd-with-jitter',
    minutes: 4,
    sections: ['herd-with-jitter'],
    choice: breakUpAHerd,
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
    kind: 'run',
    id: 'poison',
    title: 'A job that always fails',
    preset: 'poison',
    minutes: 3,
    say: 'Backoff helps with transient failures. But job 3, `passport-3.jpg`, is a corrupt file, and fails every time. This queue keeps its order: a failed job returns to the front.\n\nWatch jobs 3 and 4.',
    notes: 'Before you show the fix, ask: *what would you do with passport-3.jpg?*',
    sections: ['poison'],
    more: [
      {
        label: 'Look inside the worker',
        steps: [
          {
            kind: 'run',
            id: 'worker-states',
            title: 'Inside a worker',
            preset: 'poison',
            view: 'states',
            skipsBet: true,
            minutes: 2,
            say: 'A worker is a *state machine*: it is always in one state, and an event moves it along an arrow. The circle is the worker. Which arrow does it take only with the poison message?',
            after:
              'The arrow for a failed attempt. Its count grows until the queue gets a delivery limit. Press the arrow to see when it was taken.',
            notes:
              'The chart is drawn from the code that runs the worker. The rule that everyone writes in Implement decides what happens after that arrow.',
            sections: ['worker-states'],
          },
        ],
      },
    ],
  },
  {
    kind: 'fix',
    id: 'poison-with-limit',
    title: 'A limit on deliveries',
    preset: 'poison-with-limit',
    minutes: 2.5,
    sections: ['poison'],
    more: [
      {
        label: 'What does the limit count?',
        steps: [
          {
            kind: 'ask',
            id: 'deliveries-or-failures',
            title: 'What the limit counts',
            preset: 'poison-with-limit',
            atMs: 9_000,
            minutes: 3,
            question: 'The delivery limit is three. Does a job become a dead letter after its third failure?',
            answer:
              'The queue counts deliveries, not failures. An error, a crash, a slow worker and, in SQS, a look at the message in the console all count. The job moves only when its fourth delivery would be due.',
            misconception: 'The queue counts failures.',
            notes:
              'If the third worker crashed, the job moves when its visibility timeout ends. Ask what happens to a healthy job whose worker is restarted three times by deploys.',
          },
        ],
      },
    ],
  },
];
