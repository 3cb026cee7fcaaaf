import { formatChecklist } from '../../../../curriculum/checklist.ts';
import type { Step } from '../../../../curriculum/step.ts';
import { createFixLookup } from '../../../../curriculum/verdict.ts';
import { fixTexts } from '../../explanations/failures/fixTexts.ts';
import type { ReplicatedQueuePresetId } from '../../library/index.ts';
import { inTheCloud, limits, reading, tradeOffs } from './background.ts';

const yourState: Step<ReplicatedQueuePresetId> = {
  kind: 'ask',
  id: 'your-state',
  title: 'Your own state',
  preset: 'three-continents',
  atMs: 8_000,
  hidesRun: true,
  minutes: 5,
  question: 'Which state at work should use consensus and doesn’t, or uses it and doesn’t need it?',
  field: 'state-and-consensus',
  answer:
    'Every write goes through one leader and waits for a round trip to a quorum. So save consensus for small, important state, such as who leads, where each shard lives, or which change came first. Send the rest through queues to idempotent consumers.',
  misconception: 'Consensus makes things reliable, so more of it is better.',
  notes: 'Everyone writes, and three people read theirs aloud.',
  more: [
    {
      label: 'Look at your earlier answers',
      steps: [
        {
          kind: 'ask',
          id: 'your-timeouts-again',
          title: 'Your caller, again',
          preset: 'lost-reply',
          atMs: 840,
          minutes: 2,
          recalls: 'after-a-timeout',
          question:
            'A call can succeed, fail, or have an unknown outcome. Which of those does your calling code handle?',
          sections: ['this-week'],
          needs: ['after-a-timeout'],
        },
        {
          kind: 'ask',
          id: 'your-clients',
          title: 'Your clients',
          preset: 'exactly-once',
          atMs: 1_850,
          minutes: 2,
          question: 'Do your own clients retry? If so, do they send an idempotency key?',
          sections: ['this-week'],
        },
      ],
    },
    inTheCloud,
    tradeOffs,
  ],
  sections: ['this-week'],
};

const nextLog: Step<ReplicatedQueuePresetId> = {
  kind: 'read',
  id: 'next-log',
  title: 'A log that others read',
  preset: 'kill-the-leader',
  atMs: 600,
  minutes: 1,
  say: 'Today the log was hidden inside the queue. Kafka, Kinesis and Event Hubs let you read the log itself, and each reader has to remember its position. In Workshop 5, retries, load balancing and fencing all come up again.',
  sections: ['next-log'],
};

const { getFix } = createFixLookup(fixTexts);

const checklist = [
  { of: ['quorum', 'partition', 'three-continents'], text: '**Quorum:** can you still commit if you lose a zone?' },
  {
    of: ['kill-the-leader', 'partition', 'who-can-win', 'grant-vote'],
    text: '**Elections and terms:** do you monitor leader changes?',
  },
  { of: ['build'], text: '**Exactly-once:** do retries carry an [idempotency key](idempotency)?' },
  {
    of: ['read-index', 'last-level'],
    text: '**Linearizability, CAP:** which reads need ReadIndex in a network partition, and which may be stale?',
  },
];

export const reflect: readonly Step<ReplicatedQueuePresetId>[] = [
  {
    kind: 'read',
    id: 'recap',
    title: 'Check these on Monday',
    preset: 'kill-the-leader',
    atMs: 600,
    minutes: 3,
    hidesRun: true,
    part: 'takeaways',
    moreFixes: [
      { ...getFix('idempotency-key'), of: ['build'] },
      { ...getFix('read-index'), of: ['last-level'] },
      {
        say: 'Allow stale reads where an old answer is harmless.',
        price: 'A client may not even see its own write until a network partition ends.',
        of: ['read-index', 'break-it'],
      },
      {
        say: 'Spread three or five servers over three zones.',
        price: 'Every commit waits for a round trip to another zone.',
        of: ['quorum', 'three-continents'],
      },
    ],
    lab: { title: 'Do it to a real etcd', address: '#/lab' },
    operatorSection: {
      fixId: 'read-index',
      title: 'If you run etcd',
      page: { id: 'replicated-queue/no-quorum', title: 'Quorum loss' },
    },
    say: formatChecklist([...checklist, { text: '**Homework:** can you [write Raft yourself](#/build/raft)?' }]),
    notes:
      'Ask one pair what their program still gets wrong. Everyone copies the link of a run that they want to keep: it replays exactly what they saw and did. Open one from a phone on the screen. Then press “Keep this workshop”. With five minutes to spare, press *Tools* and open “Which of your state needs consensus?”.',
    mentions: [...checklist, { of: ['build'], text: 'Ask one pair what their program still gets wrong.' }],
    more: [
      { label: 'Which of your state needs consensus?', steps: [yourState] },
      limits,
      { label: 'What to read, and what comes next', steps: [reading, nextLog] },
    ],
    sections: ['this-week'],
  },
];
