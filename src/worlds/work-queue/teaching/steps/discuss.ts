import type { Step } from '#engine/curriculum/step.ts';
import type { WorkQueuePresetId } from '../../library/index.ts';

const neverRetry: Step<WorkQueuePresetId> = {
  kind: 'ask',
  id: 'never-retry',
  title: 'Worth another try?',
  preset: 'poison',
  atMs: 7_000,
  minutes: 3,
  // The list is in the question, which stays beside the answer.
  question:
    'The file is corrupt. The store answers “busy”. Permission is denied. The customer was deleted. The connection broke. No answer came at all. Which of these failures should never be retried?',
  answer:
    'A corrupt file, a denied permission and a deleted customer are **permanent** failures, so don’t retry them. “Busy” is **transient**. A broken connection or a missing answer probably is too, but the work may already be done, so a retry can cause a duplicate.',
  misconception: 'Another try is always worth it.',
  notes: 'Let the room sort the six failures. Come back to duplicates in the Test stage.',
  sections: ['discuss'],
  removedFields: { 'never-retry': 'Which failures should never be retried?' },
  hidesRun: true,
  mentions: [{ of: ['visibility-too-short', 'last-level'], text: 'Come back to duplicates in the Test stage.' }],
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
            'A job that can never succeed keeps wasting a worker’s time, and it blocks an ordered queue. Retries also multiply: if three services in a chain each make four attempts, one click becomes up to 64 calls to the service behind them.',
          misconception: 'It is always safe to keep trying.',
          notes:
            'Google’s book “Site Reliability Engineering”, chapter 22, has this calculation. Ask where else a retry is hidden in their system: the SDK, the gateway, the queue, the scheduler, the person who presses reload.',
        },
      ],
    },
  ],
};

const deliveryLimit: Step<WorkQueuePresetId> = {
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
            'The queue counts deliveries, not failures. An error, a crash and a slow worker each use up a delivery. In SQS, so does viewing the message in the console. The job only becomes a dead letter when its fourth delivery is due.',
          misconception: 'The queue counts failures.',
          notes:
            'If the third worker crashed, the job moves when its visibility timeout ends. Ask what happens to a valid job whose worker is restarted three times by deploys: it becomes a dead letter too. RabbitMQ’s `delivery-limit` counts only redeliveries, so three allows four attempts there.',
        },
      ],
    },
  ],
};

export const discuss: readonly Step<WorkQueuePresetId>[] = [
  {
    kind: 'ask',
    id: 'where-is-the-job',
    title: 'Your own system',
    preset: 'naive',
    atMs: 1_500,
    minutes: 4,
    say: 'Answer in one sentence. You’ll see your answer again later.',
    question: 'In your own system: where is a job while someone is working on it, and who would notice if it got lost?',
    field: 'where-is-the-job',
    answer:
      'In the picture, job 1 exists only in its worker’s memory, so a crash would lose it. The same goes for an in-memory channel or a fire-and-forget task. In SQS, the job stays in the queue, hidden, until it’s deleted.',
    misconception: 'Taking a job removes it from the queue, and a failure puts it back.',
    notes:
      'Have everyone write before they talk, because a guess that isn’t written down soon turns into “I knew that”. Let them talk in pairs, then hear two or three answers without judging them. Ask: *and if the worker crashes?* A job that was only in its memory is lost, and one that is still in the queue comes back. If they disagree, go back to the first run and to the crash. If nobody makes the common mistake, move on.',
    sections: ['discuss'],
    mentions: [
      { of: ['recap'], text: 'You’ll see your answer again later.' },
      { of: ['naive', 'worker-dies'], text: 'If they disagree, go back to the first run and to the crash.' },
      { of: ['naive'], text: 'to the first run and ' },
      { of: ['worker-dies'], text: ' and to the crash' },
    ],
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
              'Usually the customer, often weeks later. An empty queue looks the same whether its jobs were done or lost. So record how every job ends, and check that the numbers add up: submitted = done + dead letters + still pending.',
            misconception: 'If work gets lost, someone will notice.',
            notes:
              'In the simulation’s code, the tracker keeps that record. Ask who could do this sum for their own system today.',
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
    say: 'Backoff helps with **transient** (temporary) failures. But job 3, `passport-3.jpg`, is corrupt and fails every time. This queue keeps jobs in order, so a failed job returns to the front.\n\nWatch jobs 3 and 4.',
    notes:
      'Ask: *what would you do with passport-3.jpg?* Set it aside after a few deliveries, and alert someone. They will write that fix themselves, in the level *Poison*.',
    sections: ['poison'],
    mentions: [
      { of: ['exponential', 'herd-with-jitter'], text: 'Backoff helps with', otherwise: 'Retries help with' },
      { of: ['build'], text: 'They will write that fix themselves, in the level *Poison*.' },
    ],
    more: [
      { label: 'Try the fix', steps: [deliveryLimit] },
      {
        label: 'What to retry, and a look inside',
        steps: [
          neverRetry,
          {
            kind: 'run',
            id: 'worker-states',
            title: 'Inside a worker',
            preset: 'poison',
            view: 'states',
            skipsBet: true,
            minutes: 2,
            say: 'A worker is a *state machine*: it’s always in one state, and events move it along the arrows. The circle marks its current state. Which arrow does the worker only follow when it has the poison message?',
            after:
              'It’s the arrow for a failed attempt. Without a delivery limit, the poison message keeps coming back, so the arrow’s count keeps growing. Press the arrow to see when the worker followed it.',
            notes:
              'The chart is drawn from the code that runs the worker. The `catch` that everyone writes in Implement decides what happens after that arrow.',
            sections: ['worker-states'],
            mentions: [{ of: ['build'], text: 'that everyone writes in Implement', otherwise: 'in a worker’s code' }],
          },
        ],
      },
    ],
  },
];
