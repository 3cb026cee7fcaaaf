import { formatChecklist } from '#engine/curriculum/checklist.ts';
import type { Check, Step } from '#engine/curriculum/step.ts';
import { createFixLookup } from '#engine/curriculum/verdict.ts';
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

const checklist: readonly Check[] = [
  {
    of: ['quorum', 'partition', 'three-continents'],
    text: '**Quorum:** can you still commit if you lose a zone?',
    whereToLook: 'Look for the zone of each server. More than half of the servers must be outside any one zone.',
  },
  {
    of: ['kill-the-leader', 'partition', 'who-can-win', 'grant-vote'],
    text: '**Elections and terms:** do you monitor leader changes?',
    whereToLook: 'Look for an alert on a metric such as `etcd_server_leader_changes_seen_total`.',
  },
  {
    of: ['build'],
    text: '**Exactly-once:** do your retries carry an [idempotency key](idempotency)?',
    whereToLook: 'Look for the code that handles a timeout. It must send the same key again, not a new one.',
  },
  {
    of: ['read-index', 'last-level'],
    text: '**Linearizability, CAP:** which of your reads may be stale?',
    whereToLook:
      'Look for each read’s consistency setting, such as `ConsistentRead` in DynamoDB. A read that must be current needs a quorum (ReadIndex), so it can fail in a network partition.',
  },
  {
    of: ['grant-vote'],
    text: '**Homework:** can you [write Raft yourself](#/build/raft)?',
    whereToLook: 'Look for it on Lockstep’s Build page.',
  },
];

export const reflect: readonly Step<ReplicatedQueuePresetId>[] = [
  {
    kind: 'read',
    id: 'recap',
    title: 'Check these on Monday',
    preset: 'kill-the-leader',
    atMs: 600,
    minutes: 2.5,
    hidesRun: true,
    part: 'takeaways',
    checks: checklist,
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
    say: formatChecklist(checklist),
    notes:
      'Ask one pair what their program still gets wrong. Everyone names the check that they will do first. With five minutes to spare, press *Tools* and open “Which of your state needs consensus?”.',
    mentions: [...checklist, { of: ['build'], text: 'Ask one pair what their program still gets wrong.' }],
    more: [
      { label: 'Which of your state needs consensus?', steps: [yourState] },
      limits,
      { label: 'What to read, and what comes next', steps: [reading, nextLog] },
    ],
    sections: ['this-week'],
  },
];
