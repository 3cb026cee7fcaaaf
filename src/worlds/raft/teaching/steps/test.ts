import type { RunStep, Step } from '#engine/curriculum/step.ts';
import type { ReplicatedQueuePresetId } from '../../library/index.ts';
import { preventStaleReads } from '../choices.ts';
import { readAnOldValue } from '../goals.ts';
import { writeRaft } from './writeRaft.ts';

const capNotes =
  'The misconception: you choose two of consistency, availability and partition tolerance for the whole system. See [CAP Twelve Years Later](https://www.infoq.com/articles/cap-twelve-years-later-how-the-rules-have-changed/), by Eric Brewer, the author of CAP. Let people choose a read mode for a bank balance, a dashboard and a lock. A lock and a balance that decides a payment need ReadIndex, but a dashboard can use stale reads.';

const cap: RunStep<ReplicatedQueuePresetId> = {
  kind: 'run',
  id: 'cap',
  title: 'Answer anyway?',
  preset: 'cap-stale',
  skipsBet: true,
  minutes: 3.5,
  say: 'ReadIndex left client 1 without an answer. Now any server may answer a read from its own copy.\n\nBoth clients read and write while the network is split. Watch client 1 on the minority side. Do its writes succeed too?',
  notes: capNotes,
  sections: ['cap-consistent'],
};

const readIndex: Step<ReplicatedQueuePresetId> = {
  kind: 'fix',
  id: 'read-index',
  title: 'Three ways to answer a read',
  preset: 'stale-read-index',
  minutes: 4,
  choice: preventStaleReads,
  notes:
    'One round of heartbeats can confirm many reads. See the [dissertation, section 6.4](https://github.com/ongardie/dissertation#readme), and 6.4.1 for leases.',
  more: [
    {
      label: 'Can a lease save the round trip?',
      steps: [
        {
          kind: 'run',
          id: 'lease-read',
          title: 'Reading under a lease',
          preset: 'stale-read-lease',
          minutes: 2,
          say: 'Whenever a quorum replies to its heartbeats, the leader takes a [lease](leases) that’s a little shorter than the election timeout. Until the lease expires, it answers reads without asking the other servers. Watch what client 1 gets.',
          sections: ['stale-read-index'],
        },
        {
          kind: 'run',
          id: 'lease-read-drift',
          title: 'A lease on a slow clock',
          preset: 'stale-read-lease-drift',
          minutes: 2,
          say: 'The leader answers reads on its own while its lease lasts. But once the network splits, its clock runs at a tenth of the real speed. Watch what client 1 gets.',
          sections: ['stale-read-index'],
        },
      ],
    },
  ],
  sections: ['stale-read-index'],
};

const capTwoSides: Step<ReplicatedQueuePresetId> = {
  kind: 'run',
  id: 'cap-two-sides',
  title: 'Answer anyway?',
  preset: 'cap-two-sides',
  minutes: 4,
  say: '[CAP](cap) stands for consistency, availability and partition tolerance. Checking reads with a quorum chose consistency, so client 1 got no answer.\n\nNow any server may answer from its own copy. Each client reads and writes once during the partition.',
  notes: capNotes,
  ifRunningLate: 'Leave out the choice of read modes.',
  replaces: [cap],
  more: [
    {
      label: 'The other choices in a partition',
      steps: [
        {
          kind: 'run',
          id: 'cap-consistent',
          title: 'A partition with ReadIndex',
          preset: 'cap-consistent',
          minutes: 2,
          say: 'The leader checks every read with a quorum, and a client gives up after {clientTimeoutMs}. Watch client 2, on the majority side.',
          sections: ['cap-consistent'],
        },
        {
          kind: 'run',
          id: 'cap-wait',
          title: 'A partition with retries',
          preset: 'cap-wait',
          minutes: 2,
          say: 'Reads still need a quorum, but the clients never give up. Watch what client 1 gets.',
          notes:
            'In this run the majority side’s election happens to fail, and its timeouts are long, so client 2 waits too.',
          sections: ['cap-consistent'],
        },
        {
          kind: 'ask',
          id: 'choose-a-read',
          title: 'Choose a read mode',
          preset: 'cap-stale',
          atMs: 1_280,
          minutes: 3,
          question:
            'ReadIndex, lease or stale: which read mode would you use for a bank balance, a dashboard and a lock?',
          answer:
            'A lock needs ReadIndex, and so does a balance that decides a payment. A lease saves the round trip if you can limit clock drift. A dashboard can use stale reads, which keep working during a network partition.',
          misconception: 'One consistency level fits the whole system.',
          sections: ['cap-consistent'],
        },
      ],
    },
  ],
};

export const test: readonly Step<ReplicatedQueuePresetId>[] = [
  {
    kind: 'run',
    id: 'stale-read',
    title: 'Reading in a partition',
    preset: 'stale-read',
    minutes: 3,
    say: 'Sending reads through the log would be slow, so leaders answer from memory.\n\n`x` is 1, and the network has split. Client 1 is on the old leader’s side, and client 2 on the new leader’s.',
    goal: readAnOldValue,
    notes:
      'The misconception: reads from the leader are always safe. Linearizability means that every operation seems to happen at one moment between its request and its reply, so a later read never returns an older value. A read that begins before the write’s OK may return either value, so it doesn’t meet the goal.',
    sections: ['stale-read'],
    more: [{ label: 'Choose a fix', steps: [readIndex, capTwoSides] }],
  },
  {
    kind: 'program',
    id: 'last-level',
    title: 'Test your client',
    preset: 'kill-the-leader',
    program: 'client',
    task: 'build',
    levels: ['stale-read', 'bad-day'],
    minutes: 13,
    say: 'Now make your reads safe too. With **ReadIndex**, a leader only answers a read once a quorum confirms that it’s still the leader.',
    notes:
      '*Stale read*, 4 minutes: ask for `consistent` in every attempt.\n\n*Bad day*, 9 minutes: never give up, and cap the backoff, or the client still waits long after the quorum is back. `LeaderChanged` doesn’t mean success. Falling back to a plain read returns an old value.',
    ifRunningLate: 'Leave *Bad day* as homework.',
    sections: [],
  },
  {
    kind: 'program',
    id: 'break-it',
    title: 'Break your client',
    preset: 'kill-the-leader',
    program: 'client',
    task: 'break',
    levels: ['free-play'],
    minutes: 3,
    say: 'Kill two servers and watch client 2. Does it wait or read an old value? That’s the [CAP](cap) trade-off for reads. Then restart both servers.',
    notes:
      'Pairs swap laptops. With our solution, client 2 waits until a quorum is back, and never reads an old value. Without `consistent`, the last server answers from its own copy. Ask which they would choose for a bank balance, and for a dashboard: they can choose for each read, but writes always need a quorum.',
    ifRunningLate: 'Try one fault, on the screen only.',
    sections: [],
    more: [writeRaft],
  },
];
