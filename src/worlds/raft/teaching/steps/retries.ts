import type { RunStep, Step } from '#engine/curriculum/step.ts';
import type { ReplicatedQueuePresetId } from '../../library/index.ts';
import { doEachJobOnce } from '../choices.ts';
import { duplicateAJob } from '../goals.ts';

const noRetries: RunStep<ReplicatedQueuePresetId> = {
  kind: 'run',
  id: 'no-retries',
  title: 'No retries',
  preset: 'at-most-once',
  minutes: 2.5,
  say: 'Client 1 submits six jobs. It sends each request once and gives up after {clientTimeoutMs} without a reply.\n\nWatch which requests get no reply.',
  notes: 'At-most-once is simple, and nothing happens twice. It is right for data that is worthless when it is late.',
  sections: ['at-most-once'],
};

export const retrySteps: readonly Step<ReplicatedQueuePresetId>[] = [
  {
    kind: 'run',
    id: 'retries',
    title: 'The client is outside Raft',
    preset: 'at-least-once',
    view: 'result',
    minutes: 4,
    say: 'Raft keeps committed entries safe, but a client’s messages can still get lost.\n\nClient 1 submits six jobs, one after another. After {clientTimeoutMs} without a reply, it sends the request again.',
    goal: duplicateAJob,
    notes:
      'Most people lose a request first, and see that the retry repairs it. Ask how the client could tell the two losses apart: it can’t. Then ask whose HTTP client retries a `POST` today.',
    replaces: ['lost-messages', 'three-counts'],
    removedFields: {
      'three-counts':
        'How many times is work done if the client never asks again? If it asks again? If it asks again, and numbers its requests? Write down three numbers before the first run.',
    },
    sections: ['at-most-once'],
  },
  {
    kind: 'fix',
    id: 'idempotency-key',
    title: 'Six jobs, three lost messages',
    preset: 'exactly-once',
    minutes: 5,
    choice: doEachJobOnce,
    notes:
      'All three options meet the same faults: two lost requests and one lost reply. If the room is right first time, open “Send each request only once” too: at-most-once is the right choice when the server can’t keep keys.',
    replaces: [noRetries],
    more: [
      {
        label: 'The limits of exactly-once',
        steps: [
          {
            kind: 'ask',
            id: 'once-what',
            title: 'What happens once?',
            preset: 'exactly-once',
            atMs: 1_850,
            minutes: 3,
            question: '“Our queue guarantees exactly-once.” What exactly happens only once?',
            answer:
              'The effect happens once, but the message may be delivered again. The guarantee only holds where the effect and its idempotency key are saved in one step, as they are inside this queue. A worker’s email is outside the queue, so it can still go out twice.',
            misconception: 'The delivery happens only once.',
          },
          {
            kind: 'ask',
            id: 'how-long-to-remember',
            title: 'How long to keep a key',
            preset: 'exactly-once',
            atMs: 1_850,
            minutes: 3,
            question: 'How long must a queue remember which requests it has already applied?',
            answer:
              'For as long as a retry might arrive, and there’s no limit to that. So real systems pick a window: 5 minutes in SQS FIFO queues, and 10 for DynamoDB transactions. After that, a retry counts as a new request.',
            misconception: 'For ever; or five minutes, because everyone does.',
            notes:
              'The keys are state: they need space, and are replicated like everything else ([dissertation, section 6.3](https://github.com/ongardie/dissertation#readme)). If only the leader kept them, its crash would erase them: under *Details › What if*, open “Rules of Raft” and switch off “Replicate client sessions”.',
          },
        ],
      },
    ],
    sections: ['at-most-once'],
  },
  {
    kind: 'ask',
    id: 'after-a-timeout',
    title: 'After a timeout',
    preset: 'lost-reply',
    atMs: 840,
    minutes: 4,
    say: 'Client 1 hasn’t had a reply and is about to time out.',
    question: 'In your own system: a call times out. What does the caller do, and who decided that?',
    field: 'after-a-timeout',
    answer:
      'A call has three outcomes: yes, no and **unknown**. After a timeout, the request or just the reply may have been lost, or the leader may have crashed before or after the commit. The caller can’t tell which, so only [idempotent](idempotency) calls are safe to retry.',
    misconception: 'A timeout means no.',
    notes:
      'etcd says plainly in its “API guarantees” that the outcome can be unknown. Ask what their HTTP client does today, and whether anybody decided that. If they disagree, let “One lost reply” decide.',
    ifRunningLate: 'Hear only one answer.',
    more: [
      {
        label: 'One lost reply',
        steps: [
          {
            kind: 'run',
            id: 'lost-reply',
            title: 'One lost reply',
            preset: 'lost-reply',
            minutes: 2,
            say: 'Client 1 submits job 2. The job is committed, but the reply gets lost. After {clientTimeoutMs} the client retries.',
            sections: ['lost-reply'],
          },
          {
            kind: 'fix',
            id: 'client-sessions',
            title: 'A retry with an idempotency key',
            preset: 'lost-reply-with-sessions',
            minutes: 2,
            notes: 'See the [dissertation, section 6.3](https://github.com/ongardie/dissertation#readme).',
            sections: ['lost-reply-with-sessions'],
          },
        ],
      },
    ],
    sections: ['discuss'],
  },
];
