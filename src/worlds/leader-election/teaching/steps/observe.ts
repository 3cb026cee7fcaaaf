import type { RunStep, Step } from '#engine/curriculum/step.ts';
import type { LeaderElectionPresetId } from '../../library/index.ts';
import { tolerateASlowClock } from '../choices.ts';
import { tuneTheTimeout } from '../goals.ts';
import { clocksDiffer, silence, whyWait } from './questions.ts';

const shortTimeout: RunStep<LeaderElectionPresetId> = {
  kind: 'run',
  id: 'short-timeout',
  title: 'A short timeout',
  preset: 'timeout-too-short',
  minutes: 2.5,
  sections: ['timeout-too-short'],
  say: `Why not take over sooner? To look at just the timeout, we’re back to plain heartbeats, one a second. The standby takes over after only {failureTimeoutMs} of silence.

Nobody crashes, but a few heartbeats are late.`,
};

const longTimeout: RunStep<LeaderElectionPresetId> = {
  kind: 'run',
  id: 'long-timeout',
  title: 'A long timeout',
  preset: 'timeout-too-long',
  minutes: 2.5,
  sections: ['timeout-too-long'],
  say: `Now the standby waits longer. With a timeout of {failureTimeoutMs}, those late heartbeats would change nothing.

But this time the leader really crashes. Watch the workers.`,
};

const tuneTimeout: Step<LeaderElectionPresetId> = {
  kind: 'run',
  id: 'tune-timeout',
  title: 'How long to wait',
  preset: 'tune-timeout',
  minutes: 5,
  say: 'We’re back to plain heartbeats, one a second. Some will arrive late, and then the leader will crash. How long should the standby wait for a heartbeat before it takes over?',
  goal: tuneTheTimeout,
  replaces: [shortTimeout, longTimeout],
  notes:
    'A lease is such a timeout too. Ask which of the two mistakes costs more in their own system. Without fencing, a false alarm usually does, because it can mean two leaders.',
  mentions: [
    { of: ['cut-off'], text: 'We’re back to plain heartbeats,', otherwise: 'The leader sends plain heartbeats,' },
  ],
  more: [
    {
      label: 'Can a smarter detector help?',
      steps: [
        silence,
        {
          kind: 'read',
          id: 'phi-accrual',
          title: 'The φ accrual detector',
          preset: 'timeout-too-short',
          minutes: 2,
          sections: ['timeout-too-long'],
          say: `The [φ accrual detector](https://doi.org/10.1109/RELDIS.2004.1353004) (Hayashibara and others) learns how regularly heartbeats arrive. The more unusual a silence, the higher its suspicion score, φ. The detector still can’t tell a crashed leader from one that’s just silent.

To try it, change *Failure detector* in *Details › What if*.`,
        },
      ],
    },
  ],
};

const longerLease: Step<LeaderElectionPresetId> = {
  kind: 'fix',
  id: 'longer-lease',
  title: 'Coping with a slow clock',
  preset: 'drift-long-lease',
  minutes: 4,
  sections: ['drift'],
  choice: tolerateASlowClock,
  more: [
    {
      label: 'Two more wrong clocks',
      steps: [
        {
          kind: 'run',
          id: 'clock-offset',
          title: 'An hour off',
          preset: 'drift-offset',
          minutes: 2,
          sections: ['drift-offset'],
          say: 'This leader’s clock runs at the right speed, but is an hour ahead. Soon the leader can’t reach the lock service to renew its lease. Compare the timer rings around the coordinators.',
        },
        {
          kind: 'run',
          id: 'slight-drift',
          title: 'A little too slow',
          preset: 'drift-safe',
          minutes: 2,
          sections: ['drift-offset'],
          say: 'This leader’s clock is only a little slow. The lease lasts {leaseDurationMs}, and the leader steps down after {renewDeadlineMs} without a renewal, by its own clock. Compare the timer rings around the coordinators.',
        },
        clocksDiffer,
      ],
    },
  ],
};

export const observe: readonly Step<LeaderElectionPresetId>[] = [
  {
    kind: 'run',
    id: 'kill',
    title: 'The leader crashes',
    preset: 'kill-the-coordinator',
    minutes: 5,
    sections: ['kill-the-coordinator'],
    say: `Choosing who’s in charge is called [leader election](leader-election). In production, the lock service that decides is often **etcd**, **Consul** or **ZooKeeper**, which need a [quorum](quorums) themselves.

You’re about to kill the leader, whose lease lasts {leaseDurationMs}. Watch the rings around the two standbys: each is a timer on that standby’s own clock.`,
    notes:
      'Let the room call out the moment. Many bet on “less than a second”, because a standby is ready. Ask: “What would the standbys have to know to be faster?” They would have to tell *crashed* from *silent*, and they can’t. No job is lost, because every coordinator had them all on its list. In a live room, wait for the verdict, press *Tools* and *Keep playing*, and switch on “Everyone may break it” for two minutes. To return to the step, switch it off and press Page Up, or the back arrow in your notes.',
    ifRunningLate: 'Leave out “Everyone may break it”.',
    mentions: [
      { of: ['lease'], text: 'whose lease lasts', otherwise: 'whose [lease](leases), or right to lead, lasts' },
    ],
    more: [{ label: 'Why wait, and for how long?', steps: [whyWait, tuneTimeout] }],
  },
  {
    kind: 'program',
    id: 'starter',
    title: 'The coordinator’s code',
    preset: 'kill-the-coordinator',
    program: 'coordinator',
    task: 'watch',
    levels: ['one-leader'],
    minutes: 2,
    say: 'The starter code would work for a single coordinator, but here three are running it. Watch storage to see how many of them act as the leader.',
    notes:
      'All three, because nothing uses `lock`. The run stops at the first duplicate, so play on. Ask whose scheduled job would do the same if someone raised its replicas from one to three. Nobody types yet.',
    sections: [],
    mentions: [{ of: ['build'], text: 'Nobody types yet.' }],
  },
  {
    kind: 'run',
    id: 'slow-clock',
    title: 'A slow clock',
    preset: 'drift',
    minutes: 3,
    sections: ['drift'],
    say: `The lease lasts {leaseDurationMs}. A leader that can’t renew it steps down earlier, at its **renew deadline** of {renewDeadlineMs}. But this leader measures that time with a slow clock.

Compare the leader’s ring with the lease’s bar.`,
    notes:
      'The old leader must have stopped before the new one starts. Ask: “Your clock is a minute off. Does that matter here?” No, only the clock’s rate matters, because the leader measures a duration. The drift is exaggerated, so that you can see it.',
    mentions: [
      { of: ['lease', 'kill'], text: 'The lease lasts', otherwise: 'A [lease](leases), the right to lead, lasts' },
    ],
    more: [{ label: 'Choose a fix', steps: [longerLease] }],
  },
];
