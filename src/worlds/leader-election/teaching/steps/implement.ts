import { PAIRING_NOTES } from '#engine/curriculum/facilitating.ts';
import type { Detour, Step } from '#engine/curriculum/step.ts';
import type { LeaderElectionPresetId } from '../../library/index.ts';

const leaseRule: Step<LeaderElectionPresetId> = {
  kind: 'code',
  id: 'rule',
  title: 'Am I still the leader?',
  preset: 'kill-the-coordinator',
  minutes: 16,
  sections: ['rule', 'attack'],
  exercise: 'may-still-act',
  sliders: `Find settings that survive all five situations.

- **A crash:** a new leader takes over soon, and no job is lost.
- **A deploy:** a new leader takes over much sooner.
- **A cut-off leader with a half-speed clock:** there are never two leaders.
- **A frozen leader:** storage refuses its late write. Try the switches.
- **Lost messages:** the leader rarely loses its lease.`,
  notes: `Work in pairs. One types; before each change the other says which check will turn green. Swap after each green check. Say: “First make one check green.” Call out the time after 5 and 10 minutes.

“From when I *asked*, not from when I was answered” is the sentence to hear from somebody. Then a slow clock breaks it, and the lease has to end earlier still. *The end that the lock service named* looks best on paper, and fails with a wrong clock.

With the sliders, these settings work: a lease of 5 s, a renew deadline of 2.5 s, a retry interval of 0.8 s, release on shutdown, and fencing. They haven’t met the last two yet, so let pairs find them by trying.

What people often try first. *A short lease, to fail over fast*: a deadline of one second leaves time for only one renewal, so lost messages cost the lease again and again. *A deadline close to the lease*: passes everything but the slow clock. *A lease of ten seconds*: stable, but the crash takes too long. *No fencing, because there were never two leaders*: the stale write gets through every time.

Quick pairs run the stress test, or make the time without a leader as short as they can while all goals are still met.`,
  ifRunningLate: 'After ten minutes, read the first hint aloud.',
  replaces: ['leaders-half', 'stress-test', 'hundred'],
  say: 'A leader must stop before its lease ends, and it has only its own clock to go by.',
  more: [
    {
      label: 'The sliders: tips and costs',
      steps: [
        {
          kind: 'read',
          id: 'tip-order',
          title: 'Get the times in order',
          preset: 'kill-the-coordinator',
          minutes: 1,
          say: `The lease must be longer than the renew deadline, and the deadline longer than a few retry intervals. Kubernetes’ [client-go](https://pkg.go.dev/k8s.io/client-go/tools/leaderelection) refuses settings in any other order.

The leader tries to renew once per retry interval, and steps down at the deadline if it hasn’t succeeded. The gap between \`renewDeadline\` and \`leaseDuration\` is its safety margin.`,
        },
        {
          kind: 'read',
          id: 'tip-clock',
          title: 'Allowing for a slow clock',
          preset: 'drift',
          atMs: 5_000,
          minutes: 1,
          say: 'A leader whose clock runs at half speed takes twice as long to reach its renew deadline and step down. So the lease must be at least twice the deadline. A slower clock needs a larger factor.',
        },
        {
          kind: 'read',
          id: 'tip-crash',
          title: 'How long a failover takes',
          preset: 'kill-the-coordinator-scripted',
          atMs: 5_500,
          minutes: 1,
          say: 'After a crash, the rest of the lease has to run out. Then a standby waits up to one retry interval, plus a random delay so that standbys don’t all ask together. Add these up to get the time without a leader.',
        },
        {
          kind: 'read',
          id: 'tip-loss',
          title: 'Allowing for lost messages',
          preset: 'kill-the-coordinator',
          minutes: 1,
          say: 'Count how many renewals fit before the deadline. If only one does, a single lost message makes a healthy leader step down, so leave room for several.',
        },
        {
          kind: 'read',
          id: 'tip-pause',
          title: 'Allowing for a freeze',
          preset: 'paused-zombie',
          atMs: 13_000,
          minutes: 1,
          say: 'Whatever times you choose, a freeze can last longer. Try the exercise’s two switches instead: one protects storage from a frozen leader, and the other speeds up failover during a deploy.',
        },
        {
          kind: 'read',
          id: 'timing-costs',
          title: 'Timing trade-offs',
          preset: 'kill-the-coordinator',
          minutes: 1,
          say: `- A **long lease** survives lost messages, but slows failover.
- A **short lease** speeds up failover, but healthy leaders lose it too.
- An **early renew deadline** tolerates slower clocks, but the leader steps down sooner.
- **Frequent retries** make up for a lost message, but add load on the lock service.`,
        },
        {
          kind: 'read',
          id: 'safeguard-costs',
          title: 'The safeguards',
          preset: 'paused-zombie-fenced',
          atMs: 13_850,
          minutes: 1,
          say: `- **Release on shutdown** makes restarts quick, but doesn’t help after a crash.
- A **lock delay** makes the next leader wait after a crash: fewer stale writes, but slower failover.
- **Fencing tokens** protect storage from the new leader’s first write onward, with any clock. Storage must check them and remember the highest.`,
        },
      ],
    },
  ],
};

export const implement: readonly Step<LeaderElectionPresetId>[] = [
  {
    kind: 'read',
    id: 'one-winner',
    title: 'A race for the lease',
    preset: 'kill-the-coordinator',
    // The first election, with all three requests in flight.
    atMs: 520,
    minutes: 1.5,
    say: `All three coordinators are asking for the lease. Only one can win, because the lock service checks that it’s free and grants it in one atomic step: **compare-and-swap**. Later requests find it taken.

[Kubernetes](https://kubernetes.io/docs/concepts/cluster-administration/coordinated-leader-election/) does this by comparing the lease’s version number (\`resourceVersion\`).`,
    notes:
      'Ask what a plain read and then a write would do: all three could read “free”, and each would write its own name. In their code, `lock.acquire` is the atomic step, and the losers get `null`. Form pairs now, with one laptop each.',
    mentions: [
      {
        of: ['build'],
        text: 'In their code, `lock.acquire` is the atomic step, and the losers get `null`. Form pairs now, with one laptop each.',
      },
    ],
  },
  {
    kind: 'program',
    id: 'build',
    title: 'Build the coordinator',
    preset: 'kill-the-coordinator',
    program: 'coordinator',
    task: 'build',
    levels: ['one-leader', 'long-job'],
    minutes: 13,
    say: 'A short lease speeds up failover, but a healthy leader loses it more easily. That’s the **timeout trade-off**.',
    notes: `${PAIRING_NOTES}

*One leader*, 8 minutes: acquire in a loop, and renew for each job. A lease of a minute makes the failover too slow.

*Long job*, 5 minutes: renew in a \`setInterval\`, three times per lease. Many lengthen the lease first, and then fail the first level: that is the timeout trade-off.`,
    ifRunningLate: 'Write the loop around `lock.acquire` together on the screen.',
    sections: [],
    more: [{ label: 'Write a lease check for wrong clocks', steps: [leaseRule] }],
  },
  {
    kind: 'program',
    id: 'build-deadline',
    title: 'Step down in time',
    preset: 'kill-the-coordinator',
    program: 'coordinator',
    task: 'build',
    levels: ['cut-off'],
    minutes: 10,
    say: 'Give your leader a deadline for renewing its lease.',
    notes:
      'This is the hardest level. A flag that is set in a `catch` comes too late, because the renewal hangs for 30 s. Keep a deadline, and check it between the plan and the write. The sentence to hear from somebody: “the lease counts from when I *asked*, not from when I was answered”.',
    ifRunningLate: 'Read the hint aloud immediately. After six minutes, everyone uses the hint’s solution.',
    sections: [],
  },
];

/** Offered after the step `fencing`, whose answer it would give away. */
export const storageExercise: Detour<LeaderElectionPresetId> = {
  label: 'Write storage’s rule',
  steps: [
    {
      kind: 'code',
      id: 'accept',
      title: 'Whose write do you accept?',
      preset: 'paused-zombie',
      atMs: 13_000,
      minutes: 8,
      exercise: 'accept',
    },
  ],
};
