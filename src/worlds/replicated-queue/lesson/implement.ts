import type { StageContent } from '../../../curriculum/lesson.ts';

export const implement: StageContent = {
  cards: [
    {
      id: 'rule',
      exercise: {
        id: 'grant-vote',
        sliders: [
          { say: 'Find one set of settings that survives all five situations.' },
          {
            say: '**The slow network.** Messages take long, and not equally long. *A leader must stay leader, and writes must be committed.*',
            runs: [{ preset: 'too-tight', label: 'See very short timeouts' }],
          },
          {
            say: '**The crash.** The leader crashes. *A new leader must be elected soon, and nothing that a client was told may be lost.*',
            runs: [{ preset: 'kill-the-leader-scripted', label: 'See the leader crash' }],
          },
          {
            say: '**The return.** A server was cut off and comes back. *It must not force the others into an election.*',
            runs: [{ preset: 'disruptive', label: 'See it return' }],
          },
          {
            say: '**The lost messages.** *Each job must be done, and none twice.*',
            runs: [{ preset: 'at-least-once', label: 'See the messages get lost' }],
          },
          {
            say: '**The old leader.** It was replaced and doesn’t know it, and a client asks it for a value. *No client may get an outdated value.*',
            runs: [{ preset: 'stale-read', label: 'See it answer' }],
          },
          {
            say: `You decide four things:

- **Shortest and longest election timeout.** How long does a server wait for a leader before it asks for votes? Each wait is random, between these two. So the servers don’t all ask at once.
- **[Heartbeat](heartbeats) interval.** How long does the leader wait between two heartbeats? Each heartbeat restarts the timers of the others.
- **Pre-vote.** Does a server ask the others before it raises its term?
- **Retries and reads.** What does a client do when it gets no answer, and how is a read answered?`,
            more: [
              {
                title: 'If you are stuck',
                cards: [
                  {
                    say: 'Begin with the election timeout, and think of the slowest message. A request for a vote has to arrive, be written to a disk and be answered. If another timer ends before that, the next election starts before the last one could finish, and nobody is ever elected. The Raft paper sums it up: a message round trip must be much shorter than the election timeout, and the timeout much shorter than the time between two crashes. See the [Raft paper, section 5.6](https://raft.github.io/raft.pdf).',
                  },
                  {
                    say: 'Then think of the other end. While the timers run, nobody leads. A longer timeout is more stable and slower to recover. **No setting is best at both.** One can be good enough for your network.',
                  },
                  {
                    say: 'The range matters as much as the length. If the shortest and the longest are nearly equal, you get the split vote again.',
                  },
                  {
                    say: 'Several heartbeats must fit into one election timeout. Otherwise a single lost message looks like a crash.',
                  },
                  {
                    say: 'For the lost messages, remember the three counts: only one kind of retry reaches both goals. And for the read: who can say for certain that the old leader still leads? Not the old leader.',
                  },
                ],
              },
            ],
          },
        ],
      },
    },
    {
      say: 'Work in pairs if you can. One of you types. Before each change the other one says which check will turn green. After each green check, swap.',
      more: [{ title: 'For quick pairs: when is an entry safe?', cards: [{ exercise: { id: 'is-committed' } }] }],
      notes: `The rule has two halves: one vote in each term, and no vote for a server that lacks what you have. Most pairs find the first half alone. For the second, let them watch the run in which a server returns, and ask what it has missed. *The longer log wins* is the wrong answer that sounds right.

With the sliders these settings work: an election timeout from 150 to 300 ms, as the paper recommends; a heartbeat every 50 ms; pre-vote on; exactly once; read index.

What people often try first. *A timeout of a second or more*: stable, but the crash takes too long. *A narrow range*: may pass here by luck, and fails in many of the hundred runs. *Lease reads*: they pass here, because all clocks run equally fast; open the slow clock in the Test stage. *Stale reads, because they are fast*: ask which of their screens would show yesterday’s balance.

For pairs who finish early: make the time without a leader as short as you can while all goals are still met, then run the hundred.`,
    },
    {
      id: 'designed',
      heading: 'What you have just designed',
      say: 'Every system of this kind has these settings, and mostly they are somebody’s defaults. etcd, for example, sends a heartbeat every hundred milliseconds and waits for one second, and its documentation tells you to set both by the round trip time of *your* network. See [etcd, Tuning](https://etcd.io/docs/latest/tuning). Find out what yours are, and who chose them.',
    },
  ],
};
