import { formatChecklist } from '#engine/curriculum/checklist.ts';
import type { Check, Step } from '#engine/curriculum/step.ts';
import { createFixLookup } from '#engine/curriculum/verdict.ts';
import { fixTexts } from '../../explanations/failures/fixTexts.ts';
import type { LeaderElectionPresetId } from '../../library/index.ts';
import { storageExercise } from './implement.ts';
import { azure, lockServices, tokenSources } from './products.ts';
import { deployCost } from './questions.ts';
import { usefulToken } from './usefulToken.ts';

const thisWeek: Step<LeaderElectionPresetId> = {
  kind: 'ask',
  id: 'this-week',
  title: 'One thing for this week',
  preset: 'paused-zombie-fenced',
  atMs: 13_850,
  minutes: 4.5,
  sections: ['this-week'],
  field: 'only-once',
  recalls: 'who-refuses',
  say: 'Read your earlier answer about an old process that wakes up and writes. What checks that write, and what does it have to remember?',
  question: 'Name one thing at work that must exist only once. What would refuse a second one?',
  answer:
    'If the answer is “nothing”, that’s your most important finding today. Start with the write that would hurt most, and make its receiver check a fencing token or an [idempotency key](idempotency).',
  notes: 'Everyone writes, and three people read theirs aloud.',
  mentions: [
    {
      of: ['your-zombie'],
      text: 'Read your earlier answer about an old process',
      otherwise: 'Think of an old process',
    },
  ],
};

const { getFix } = createFixLookup(fixTexts);

const checklist: readonly Check[] = [
  {
    of: ['cut-off', 'lease'],
    text: '**Split brain:** does your leader need a **lease** to act?',
    whereToLook:
      'Look for the code that picks the leader. If a standby takes over just because heartbeats have stopped, you can get two leaders.',
  },
  {
    of: ['kill', 'build'],
    text: '**Timeout trade-off:** how long can you go without a leader?',
    whereToLook:
      'Look for the length of your lease, such as `leaseDuration` in Kubernetes. A failover after a crash takes about that long, but a shorter lease expires by mistake more often.',
  },
  {
    of: ['slow-clock', 'build-deadline'],
    text: '**Clock drift:** does your leader stop before its lease ends?',
    whereToLook:
      'Look for the gap between the renew deadline and the lease. In Kubernetes, those are `renewDeadline` and `leaseDuration`.',
  },
  {
    of: ['fencing', 'add-token', 'last-level'],
    text: '**Zombie leader:** would your storage refuse its late write?',
    whereToLook:
      'Look for a **fencing token** in the write’s own condition. That’s a number that rises with each new leader, and it works once the new leader has written. Checking the lease first isn’t enough (the **check-then-write race**).',
  },
  {
    of: ['deploy'],
    text: '**Deploys:** does your leader release its lease on shutdown?',
    whereToLook: 'Look for the release in your shutdown code, or for `ReleaseOnCancel` in Kubernetes’ client-go.',
  },
];

export const reflect: readonly Step<LeaderElectionPresetId>[] = [
  {
    kind: 'run',
    id: 'deploy',
    title: 'A deploy, then a crash',
    preset: 'hand-over',
    minutes: 3,
    sections: ['hand-over'],
    say: `Leaders are restarted for a deploy more often than they crash.

This leader releases its lease and shuts down at {script.stop.atMs}. Its successor crashes at {script.crash.atMs}. Compare how long there’s no leader each time.`,
    notes:
      'If there is time, ask: *what do twenty deploys a day cost?* With a 15-second lease that isn’t released, about five minutes a day without a leader.',
    more: [{ label: 'What do your deploys cost?', steps: [deployCost] }],
  },
  {
    kind: 'ask',
    id: 'your-zombie',
    title: 'Your own zombie',
    preset: 'paused-zombie',
    atMs: 13_000,
    minutes: 4,
    sections: ['discuss'],
    field: 'who-refuses',
    question:
      'Which of your processes must never run twice at the same time? An old copy of it is paused, continues a minute later, and writes. Who would refuse that write?',
    notes:
      'Go back to the three processes on the board. Everyone writes before anyone talks, and three people read theirs aloud. “Nobody” is the finding of the day: they should start with the write that would hurt most, and make its receiver check a fencing token or an idempotency key.',
    ifRunningLate: 'Never leave this out.',
    mentions: [{ of: ['one-in-charge'], text: 'Go back to the three processes on the board.' }],
    more: [{ label: 'What fencing needs', steps: [usefulToken] }, storageExercise],
  },
  {
    kind: 'read',
    id: 'recap',
    title: 'Check these on Monday',
    preset: 'paused-zombie-fenced',
    atMs: 13_850,
    minutes: 2,
    sections: ['this-week'],
    hidesRun: true,
    part: 'takeaways',
    checks: checklist,
    moreFixes: [
      { ...getFix('lease'), of: ['cut-off', 'build'] },
      { ...getFix('renew-in-time'), of: ['build'] },
      { ...getFix('step-down'), of: ['lease', 'slow-clock', 'build-deadline'] },
      { ...getFix('fencing-token'), of: ['add-token', 'last-level'] },
      { ...getFix('longer-lease', { say: 'Lengthen the lease, but not the deadline.' }), of: ['slow-clock'] },
    ],
    say: formatChecklist(checklist),
    notes: 'Ask one pair what their program still gets wrong. Everyone names the check that they will do first.',
    mentions: [...checklist, { of: ['build'], text: 'Ask one pair what their program still gets wrong.' }],
    more: [
      {
        label: 'What to check this week',
        steps: [
          thisWeek,
          {
            kind: 'read',
            id: 'your-settings',
            title: 'Check on Monday',
            preset: 'defaults-kubernetes',
            minutes: 1.5,
            sections: ['designed'],
            say: `Your scheduler and your database’s standby have election settings too, and their defaults may not suit your network. Find out:

- How long is the lease? [Check yours](#/check?stack=client-go).
- Does the leader release it on shutdown?
- Does anything check a fencing token?`,
            hidesRun: true,
            more: [tokenSources, lockServices, azure],
          },
        ],
      },
      {
        label: 'What is still imperfect',
        steps: [
          {
            kind: 'read',
            id: 'one-lock-service',
            title: 'The lock service is one machine',
            preset: 'kill-the-coordinator',
            minutes: 1,
            say: `While the lock service is down, nobody is elected and the leader steps down. If the service’s disk loses track of who holds the lease, there may be two leaders.

So a real lock service runs on several servers, and needs a quorum of them to agree. That’s [consensus](consensus), the subject of Workshop 4.`,
          },
          {
            kind: 'read',
            id: 'fencing-limits',
            title: 'Fencing doesn’t undo writes',
            preset: 'paused-zombie-fenced',
            atMs: 13_850,
            minutes: 1,
            say: 'Storage only starts refusing the old leader once it has seen the new leader’s token, so earlier writes stay. Fencing also needs a receiver that checks tokens, which email servers, payment providers and printers don’t do.',
          },
          {
            kind: 'read',
            id: 'failover-limits',
            title: 'Failover is never free',
            preset: 'kill-the-coordinator-scripted',
            atMs: 8_000,
            minutes: 1,
            say: `The standbys must wait until the old leader has definitely stopped. The new leader’s job list may also be outdated, so a job may be late or assigned twice.

[Not modelled](#/limits) lists what this simulation leaves out.`,
          },
        ],
      },
      {
        label: 'What to read next',
        steps: [
          {
            kind: 'read',
            id: 'reading-practice',
            title: 'For practice',
            preset: 'paused-zombie-fenced',
            atMs: 13_850,
            minutes: 1,
            say: `- [How to do distributed locking](https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html), Martin Kleppmann: GC pauses, fencing tokens, and why you can’t rely on timing.
- [Leader Election pattern](https://learn.microsoft.com/azure/architecture/patterns/leader-election), Azure Architecture Center: when to use it, and when not.
- Our [C# notes](#/csharp).`,
            hidesRun: true,
          },
          {
            kind: 'read',
            id: 'reading-depth',
            title: 'For depth',
            preset: 'kill-the-coordinator',
            minutes: 1,
            say: `- [Leases](https://doi.org/10.1145/74850.74870), Gray and Cheriton: where the idea comes from.
- [The Chubby lock service](https://research.google.com/archive/chubby-osdi06.pdf), Burrows: fencing tokens (“sequencers”) and the lock delay in production.
- [Designing Data-Intensive Applications](https://dataintensive.net/), Kleppmann and Riccomini: “The Trouble with Distributed Systems”.
- More in [Further reading](#/reading).`,
            hidesRun: true,
          },
        ],
      },
    ],
  },
];
