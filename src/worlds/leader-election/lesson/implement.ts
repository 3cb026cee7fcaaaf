import type { StageContent } from '../../../curriculum/lesson.ts';

export const implement: StageContent = {
  cards: [
    {
      id: 'rule',
      exercise: {
        id: 'may-still-act',
        sliders: [
          { say: 'Find one set of settings that survives all five situations.' },
          {
            say: '**The crash.** The leader crashes. *A new leader must be in place soon, and no job may be lost.*',
            runs: [{ preset: 'kill-the-coordinator-scripted', label: 'See the leader crash' }],
          },
          {
            say: '**The deployment.** The leader is shut down cleanly. *A new leader must be in place much sooner than after a crash.*',
            runs: [{ preset: 'hand-over', label: 'See it shut down' }],
          },
          {
            say: '**The slow clock.** The leader’s clock runs at half speed, and the leader can’t reach the lock service. *There must never be two leaders.*',
            runs: [{ preset: 'drift', label: 'See an even slower clock' }],
          },
          {
            say: '**The pause.** The leader is paused during a write. *Its late write must not be accepted.*',
            runs: [{ preset: 'paused-zombie', label: 'See the late write' }],
          },
          {
            say: '**The unreliable network.** Now and then a message is lost, but nobody crashes. *The leader should hardly ever lose its lease because of that.*',
            runs: [{ preset: 'timeout-too-short', label: 'See healthy leaders replaced' }],
          },
          {
            say: `You decide five things:

- **[Lease](leases).** How long does a lease last without being renewed?
- **Renew deadline.** How long may the leader fail to renew before it steps down?
- **Retry interval.** How much time passes between two renewals? Those on standby wait about as long between two tries, plus a random time, so that they don’t all ask at the same moment.
- **Release on shutdown.** Does a leader that is shut down cleanly release its lease?
- **Storage compares tokens.** Does storage refuse a write whose [fencing token](fencing-tokens) is lower than one that it has seen?`,
            more: [
              {
                title: 'If you are stuck',
                cards: [
                  {
                    say: 'Begin with the order. The lease must be longer than the renew deadline, and the deadline longer than a few retry intervals. The library of Kubernetes refuses settings that break this order; see [client-go, leaderelection](https://pkg.go.dev/k8s.io/client-go/tools/leaderelection).',
                  },
                  {
                    say: 'For the slow clock, divide. How many times faster may one clock run than another? The lease must be longer than the deadline by at least that factor.',
                  },
                  {
                    say: 'For the crash, add. The lease runs on although the leader has crashed. Then those on standby wait for up to one retry interval, plus the random time. The sum is the time without a leader. A shorter lease makes it shorter.',
                  },
                  {
                    say: 'For the unreliable network, count. How many renewals fit in before the deadline? If it is only one, a single lost message costs the lease. So a lease can also be too short. **Fast and stable pull in opposite directions**, and there is a limit on both sides.',
                  },
                  { say: 'For the pause, none of the times helps. Whatever you choose, a pause can be longer.' },
                ],
              },
            ],
          },
        ],
      },
    },
    {
      say: 'Work in pairs if you can. One of you types. Before each change the other one says which check will turn green. After each green check, swap.',
      more: [{ title: 'For quick pairs: whose write do you accept?', cards: [{ exercise: { id: 'accept' } }] }],
      notes: `The rule: “From when I *asked*, not from when I was answered” is the sentence to hear from somebody. Then a slow clock breaks it, and the lease has to end earlier still. *The end that the lock service named* looks best on paper, and fails with a wrong clock.

With the sliders these settings work: a lease of 5 s, a renew deadline of 2.5 s, a retry interval of 0.8 s, release on shutdown, storage compares tokens.

What people often try first. *A short lease, because the change should be fast*: with a deadline of one second there is time for only one renewal, so in the unreliable network the leader loses its lease again and again. *A deadline close to the lease*: passes everything but the slow clock. *A lease of ten seconds*: stable, but the crash takes too long. *No tokens, because there were never two leaders*: the late write gets through every time.

For pairs who finish early: make the time without a leader as short as you can while all goals are still met, then run the hundred.`,
    },
    {
      id: 'designed',
      heading: 'What you have just designed',
      say: 'Nearly everything that elects a leader has these settings: the controllers of Kubernetes, the scheduler of your batch jobs, the standby of your database. Someone chose the defaults for a network that was not yours. Find out what yours are, and two things in particular: does your leader release its lease on shutdown, and does anything compare tokens?',
    },
  ],
};
