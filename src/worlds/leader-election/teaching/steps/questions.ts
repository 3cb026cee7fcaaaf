import type { AskStep } from '#engine/curriculum/step.ts';
import type { LeaderElectionPresetId } from '../../library/index.ts';

/* The discussion questions that optional steps ask. */

export const whyALeader: AskStep<LeaderElectionPresetId> = {
  kind: 'ask',
  id: 'why-a-leader',
  title: 'Do you need a leader?',
  preset: 'no-standby',
  atMs: 8_000,
  minutes: 4,
  question: 'Why have a leader at all? And who chooses it?',
  misconception: 'Every distributed system needs a leader.',
  answer:
    'Often a queue is enough: if workers take jobs themselves and repeating a job is harmless, nobody needs to be in charge. A leader helps when one process must see everything to decide. A separate lock service chooses the leader by granting the right to lead for a limited time.',
  notes:
    'Someone will ask who takes care of that lock service. It’s a cluster that elects its own leader by majority. Keep this question for the end of the day.',
  mentions: [
    {
      of: ['break-it', 'recap'],
      text: 'Keep this question for the end of the day.',
      otherwise: 'Workshop 4 answers that.',
    },
  ],
};

export const whyWait: AskStep<LeaderElectionPresetId> = {
  kind: 'ask',
  id: 'why-wait',
  title: 'Waiting out the lease',
  preset: 'kill-the-coordinator-scripted',
  atMs: 5_500,
  minutes: 4,
  question: 'The leader has crashed, but its lease is still running. Why do the standbys wait?',
  misconception: 'Failover is instant if a standby is ready.',
  answer:
    'A standby can’t tell a crashed leader from a silent one. If it took over early and the leader was only cut off, there would be two leaders. The wait is the cost of preventing that.',
  notes:
    'A shorter lease shortens the wait, but is less stable. A planned change avoids it by releasing the lease. Ask what their database does in a failover, and how long it takes.',
};

export const silence: AskStep<LeaderElectionPresetId> = {
  kind: 'ask',
  id: 'silence',
  title: 'What silence tells you',
  preset: 'naive-heartbeat',
  atMs: 5_100,
  minutes: 4,
  sections: ['discuss'],
  question: 'You haven’t heard a heartbeat for 2 seconds. What do you know?',
  misconception: 'Silence means a crash.',
  answer:
    'Only that you heard nothing. The leader may be down, slow, frozen or cut off. Or you may be the one who’s slow or cut off. From where you stand, it all looks the same.',
  notes:
    'You can only choose which mistake you prefer. Recall the short timeout, which replaced healthy leaders, and the first run: two leaders, both healthy.',
  mentions: [{ of: ['cut-off'], text: ', and the first run: two leaders, both healthy' }],
};

export const clocksDiffer: AskStep<LeaderElectionPresetId> = {
  kind: 'ask',
  id: 'clocks-differ',
  title: 'Clocks that disagree',
  preset: 'drift-offset',
  minutes: 4,
  question: 'Your servers’ clocks differ by a minute. Is a lease still safe?',
  misconception: 'Leases need synchronised clocks.',
  answer:
    'Yes, if each machine only measures durations on its own clock. It’s unsafe if one machine writes a time of day into the lease, and another compares that with its own clock.',
  notes:
    'An hour is as harmless as a minute. What matters is a clock’s speed: the tolerated factor is the lease divided by the renew deadline. Ask whether they have seen an `ExpiresAt` column compared with the local time.',
};

export const checkIsEnough: AskStep<LeaderElectionPresetId> = {
  kind: 'ask',
  id: 'check-later',
  title: 'A last-moment check',
  preset: 'check-before-write',
  atMs: 5_000,
  minutes: 4,
  question: 'On the line just before each write, the leader checks that it still leads. Is that enough?',
  misconception: 'Checking and then acting is one step.',
  answer:
    'No. The leader can freeze between the check and the write, however close together they are. Even the lock service’s own answer is old by the time it arrives. Only the receiver of a write can refuse it.',
};

export const twoCrowns: AskStep<LeaderElectionPresetId> = {
  kind: 'ask',
  id: 'two-crowns',
  title: 'When the damage begins',
  preset: 'two-leaders',
  atMs: 12_000,
  minutes: 4,
  sections: ['two-leaders'],
  question: 'Two coordinators wear a crown. What damage does that do, and when does it start?',
  misconception: 'Two leaders are a catastrophe from the first moment.',
  answer:
    'Jobs get assigned twice, but only once both leaders write. Fencing tokens don’t prevent a second leader, but they limit the damage. After the new leader’s first write, storage refuses the old leader, which then steps down. Only earlier writes can still cause duplicates.',
  notes:
    'Let them find the first job that was assigned twice: it comes later than the second crown. Then turn on *Storage checks fencing tokens* in *Details › What if*, and play it again. Ask which of their leader’s actions would be harmless if they happened twice.',
};

export const threeLockServices: AskStep<LeaderElectionPresetId> = {
  kind: 'ask',
  id: 'three-lock-services',
  title: 'More lock services',
  preset: 'kill-the-coordinator',
  minutes: 4,
  question: 'Would three lock services be safer than one?',
  misconception: 'More copies, more safety.',
  answer:
    'Only if they agree on who holds the lease. Otherwise a network partition could leave each one naming a different leader. Agreement among several machines is [consensus](consensus), the subject of Workshop 4.',
  notes:
    'Ask also what happens if the only lock service restarts and has forgotten its last grant or its last token. It could grant a second lease, or repeat a token. That is why it writes to its disk before it answers.',
};

export const deployCost: AskStep<LeaderElectionPresetId> = {
  kind: 'ask',
  id: 'deploy-cost',
  title: 'Twenty deploys a day',
  preset: 'hand-over',
  atMs: 3_300,
  minutes: 4,
  sections: ['hand-over'],
  question: 'You deploy twenty times a day. What does each restart of the leader cost?',
  misconception: 'Failover is for disasters.',
  answer:
    'If the leader just exits, nobody leads until its lease expires. With a 15-second lease, that’s about five minutes a day. Releasing the lease cuts each gap to about one retry interval, and takes only a few lines: stop the work first, then release.',
  notes:
    'Let them calculate the seconds per month for their own system. Kubernetes’ client-go releases the lease on shutdown only if you set `ReleaseOnCancel`.',
};
