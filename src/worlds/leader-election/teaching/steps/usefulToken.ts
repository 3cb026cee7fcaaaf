import type { Step } from '#engine/curriculum/step.ts';
import type { LeaderElectionPresetId } from '../../library/index.ts';

export const usefulToken: Step<LeaderElectionPresetId> = {
  kind: 'ask',
  id: 'useful-token',
  title: 'What fencing needs',
  preset: 'paused-zombie-fenced',
  atMs: 13_850,
  minutes: 3.5,
  sections: ['fencing-off-chaos'],
  question: 'What must storage do to make a fencing token useful?',
  misconception: 'A token protects just because it exists.',
  answer:
    'Storage must check the token atomically with every write, and refuse any token below the highest it has seen. It must keep that highest token on disk, because it may restart. The lock service must also give each new lease a higher token.',
  notes:
    'Ask for two more gaps. *A write that goes around the check*: one table checks tokens, another doesn’t. *A receiver that can’t check*: an email server, a payment provider, a printer.',
  removedFields: { 'useful-token': 'What must storage do to make a fencing token useful?' },
  needs: ['fencing'],
  more: [
    {
      label: 'When storage restarts',
      steps: [
        {
          kind: 'run',
          id: 'storage-restarts',
          title: 'Storage restarts',
          preset: 'fence-forgotten',
          minutes: 2,
          sections: ['fence-forgotten'],
          say: 'Storage checks fencing tokens and keeps the highest one in memory. It restarts just before the frozen leader wakes up. Watch the token in storage.',
        },
        {
          kind: 'fix',
          id: 'token-on-disk',
          title: 'The fencing token on disk',
          preset: 'fence-remembered',
          minutes: 1.5,
          sections: ['fence-forgotten'],
        },
      ],
    },
    {
      label: 'Where fencing can’t help',
      steps: [
        {
          kind: 'read',
          id: 'same-token',
          title: 'A number that never rises',
          preset: 'paused-zombie-fenced',
          minutes: 2,
          say: `If two leaders get the same fencing token, storage can’t tell them apart. So the lock service must raise the token **every** time it grants the lease, even after a restart.

Try it: turn off *New fencing token per grant* in *Details › What if*.`,
        },
        {
          kind: 'read',
          id: 'unfenced-receivers',
          title: 'Emails and payments',
          preset: 'paused-zombie',
          atMs: 13_850,
          minutes: 1,
          say: 'Email servers, payment providers and printers don’t check fencing tokens, so they won’t refuse a replaced leader. To limit the damage, use an [idempotency key](idempotency), a delay before a new leader’s first action, or a small proxy that checks the token before sending.',
          hidesRun: true,
        },
      ],
    },
    {
      label: 'Waiting instead: the lock delay',
      steps: [
        {
          kind: 'run',
          id: 'lock-delay',
          title: 'A crashed lock holder',
          preset: 'lock-delay',
          minutes: 2,
          sections: ['lock-delay'],
          say: 'Here the leader holds a lock through a **session**, which expires after {sessionTimeoutMs} of silence. Soon the leader crashes. Watch the lock service after the session has ended.',
        },
        {
          kind: 'run',
          id: 'lock-released',
          title: 'A released lock',
          preset: 'lock-delay-clean-stop',
          minutes: 2,
          sections: ['lock-delay'],
          say: 'After a crashed leader’s session ends, nobody gets the lock for {lockDelayMs}: the **lock delay**. This time the leader shuts down cleanly and releases its lock first. Watch the lock service.',
        },
      ],
    },
  ],
};
