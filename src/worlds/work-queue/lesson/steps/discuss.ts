import type { Step } from '../../../../curriculum/step.ts';

export const discuss: readonly Step[] = [
  {
    kind: 'ask',
    id: 'where-is-the-job',
    title: 'Your own system',
    preset: 'naive',
    atMs: 1_500,
    minutes: 4,
    say: 'Write one sentence. You will see it again at the end.',
    question: 'In your own system: where is a job while someone is working on it, and who would notice if it got lost?',
    field: 'where-is-the-job',
    answer:
      'In the picture, a job exists only in its worker’s memory, so a crash loses it. The same goes for an in-memory channel or a fire-and-forget task. In SQS the job never leaves: it is only hidden until deleted.',
    misconception: 'Taking a job removes it from the queue, and a failure puts it back.',
    notes:
      'Everyone writes before they talk: a guess that isn’t written down soon turns into “I knew that”. Let them talk in pairs, then hear two or three answers without judging them. Ask: *and if the worker crashes?* If they disagree, go back to the first run and to the crash. If nobody makes the common mistake, move on.',
    sections: ['discuss'],
    more: [
      {
        label: 'How would you notice a loss?',
        steps: [
          {
            kind: 'ask',
            id: 'who-notices',
            title: 'Missing thumbnails',
            preset: 'naive',
            atMs: 14_000,
            minutes: 3,
            question: 'Some thumbnails are missing. Who finds out first, and when?',
            answer:
              'Usually the customer, often weeks later. An empty queue looks the same whether its jobs were done or lost. Record how every job ended, and check: submitted = done + dead letters + still on its way.',
            misconception: 'If work gets lost, someone will notice.',
            notes:
              'In the simulation’s code, the tracker keeps that record. Ask who could do this sum for their own system today.',
          },
        ],
      },
    ],
  },
  {
    kind: 'ask',
    id: 'never-retry',
    title: 'Worth another try?',
    preset: 'poison',
    atMs: 7_000,
    minutes: 3,
    say: 'The file is corrupt. The store answers “busy”. Permission is denied. The customer was deleted. The connection broke. No answer came at all.',
    question: 'Which failures should never be retried?',
    answer:
      'A corrupt file, a denied permission and a deleted customer are **permanent** failures: don’t retry them. “Busy” is **transient**. The last two probably are, but the work may already be done, so a retry can cause a duplicate.',
    misconception: 'Another try is always worth it.',
    notes: 'Let the room sort the six. Keep the thought about duplicates for the stage Test.',
    slack: 'Leave out this question.',
    sections: ['discuss'],
    removedFields: { 'never-retry': 'Which failures should never be retried?' },
    hidesRun: true,
    more: [
      {
        label: 'Why not retry forever?',
        steps: [
          {
            kind: 'ask',
            id: 'retry-forever',
            title: 'Retries without a limit',
            preset: 'poison',
            atMs: 13_000,
            minutes: 3,
            question: 'Why limit the number of attempts? Why not try forever?',
            answer:
              'A hopeless job takes a worker’s time again and again, and blocks an ordered queue. And retries multiply: if each of three layers makes four attempts, one click becomes up to 64 calls at the bottom.',
            misconception: 'It is always safe to keep trying.',
            notes:
              'Google’s book “Site Reliability Engineering”, chapter 22, has this sum. Ask where else a retry is hidden in their system: the SDK, the gateway, the queue, the scheduler, the person who presses reload.',
          },
        ],
      },
    ],
  },
];
