import type { Step } from '../../../../curriculum/step.ts';

export const test: readonly Step[] = [
  {
    kind: 'test',
    id: 'stress-test',
    title: 'A hundred runs',
    preset: 'fencing-off-chaos',
    minutes: 4.5,
    sections: ['attack'],
    exercise: 'may-still-act',
    say: `The exercise ran each situation once. Now the rule below meets each a hundred times, with irregular delays, network partitions and a slow clock.

If a run fails, watch it, and look at the last renewal before the failure.`,
    notes:
      'To survive most runs, but not all, is the dangerous result: two leaders, but only on some days. Watch one run that failed, and ask: “Which clock was wrong?”',
    slack: 'Stress-test one rule, on the wall.',
    more: [
      {
        label: 'If you used the sliders',
        steps: [
          {
            kind: 'read',
            id: 'hundred',
            title: 'Test your settings',
            preset: 'fencing-off-chaos',
            minutes: 4,
            sections: ['attack'],
            part: 'hundred',
            say: 'The sliders’ settings meet each situation a hundred times, with less regular messages and a slower disk. Which goals depend on luck, and which hold in every run?',
          },
        ],
      },
    ],
  },
  {
    kind: 'run',
    id: 'bad-day-fenced',
    title: 'A really bad day',
    preset: 'fencing-on-chaos',
    minutes: 3,
    sections: ['fencing-off-chaos'],
    say: 'Now everything at once, at random: crashes, pauses, slow clocks and network partitions. The leaders follow the lease rules, and storage checks fencing tokens.\n\nWatch storage.',
    more: [
      {
        label: 'The same day without fencing',
        steps: [
          {
            kind: 'run',
            id: 'bad-day',
            title: 'A bad day without fencing',
            preset: 'fencing-off-chaos',
            minutes: 2,
            sections: ['fencing-off-chaos'],
            say: `Crashes, pauses, slow clocks and network partitions come at random. The leaders follow the lease rules, but storage checks no fencing tokens.

Watch storage.`,
            notes:
              'We searched for a seed on which this goes wrong. Try another seed, and another: most days are good. That is why it takes so long until someone notices.',
          },
        ],
      },
    ],
    notes:
      '“A new leader comes soon” is *liveness*: it depends on settings and on luck. “No stale write is accepted” is *safety*: with fencing it holds in **every** run, with any settings. You want the lease, so that there is rarely anything to refuse, and fencing for when there is.',
  },
  {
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
      'Check it in every write, atomically, and refuse any lower one. Keep the highest on disk, because storage may restart. And the lock service must raise the token with every grant.',
    notes:
      'Ask for two more gaps. *A write that goes around the check*: one table checks tokens, another doesn’t. *A receiver that can’t check*: an email server, a payment provider, a printer.',
    slack: 'Leave it out.',
    removedFields: { 'useful-token': 'What must storage do to make a fencing token useful?' },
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
            say: 'Storage checks fencing tokens, and keeps the highest one in memory. It restarts just before the paused leader resumes. Watch that number.',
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
            say: `If two grants share a fencing token, storage can’t tell the leaders apart. It must rise with **every** grant, even after the lock service restarts.

Try it: turn off *New fencing token per grant* in *What if*.`,
          },
          {
            kind: 'read',
            id: 'unfenced-receivers',
            title: 'Emails and payments',
            preset: 'paused-zombie',
            atMs: 13_850,
            minutes: 1,
            say: 'An email server, a payment provider or a printer checks no fencing token. There you can only reduce the harm: an [idempotency key](idempotency), a delay before a new leader’s first action, or a small proxy that checks and then sends.',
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
            say: 'Here the leader holds a lock through a **session**, which expires after {sessionTimeoutMs} of silence. Soon it crashes. Watch the lock service after the session has ended.',
          },
          {
            kind: 'run',
            id: 'lock-released',
            title: 'A released lock',
            preset: 'lock-delay-clean-stop',
            minutes: 2,
            sections: ['lock-delay'],
            say: 'The lock delay is still {lockDelayMs}. This time the leader shuts down cleanly, and releases its lock first. Watch the lock service.',
          },
        ],
      },
    ],
  },
];
