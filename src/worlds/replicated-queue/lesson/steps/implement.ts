import type { Step } from '../../../../curriculum/step.ts';
import { operations, preVote, secondExercise, sliderTips } from './detours.ts';

export const implement: readonly Step[] = [
  {
    kind: 'run',
    id: 'short-timeouts',
    title: 'A faster failover?',
    preset: 'too-tight',
    minutes: 3.5,
    say: 'To detect a crash sooner, you cut the election timeout to between {electionTimeoutMinMs} and {electionTimeoutMaxMs}. The network is busy today. Later in the run, the timeout is set back.\n\nWatch the terms and the logs.',
    notes:
      'A round trip must be much shorter than the election timeout, and the timeout much shorter than the time between two crashes ([Raft paper, section 5.6](https://raft.github.io/raft.pdf)). Point out that even this storm never elected two leaders in one term: the voting rule sees to that, and they write it next.\n\netcd sends a heartbeat every 100 ms and waits at least a second. [Tune both](https://etcd.io/docs/latest/tuning) to your network’s round-trip time. Ask who knows the values in their own cluster, and who chose them.',
    slack: 'Leave it out.',
    more: [preVote],
    replaces: ['your-timeouts'],
    sections: ['short-timeouts', 'designed'],
  },
  {
    kind: 'code',
    id: 'grant-vote',
    title: 'Who gets your vote?',
    preset: 'two-elections',
    atMs: 30,
    showsLogs: true,
    minutes: 16,
    exercise: 'grant-vote',
    sliders: `Find one set of settings for five situations:

- **Slow network:** the leader stays, and writes commit.
- **Crash:** a new leader soon, and no acknowledged job lost.
- **Returning server:** no needless election.
- **Lost messages:** every job done, no duplicates.
- **Old leader:** no stale read.`,
    notes: `Begin with a break of five minutes, and leave the task on the wall. Then work in pairs: one types, and before each change the other says which check will turn green. Swap after each green check. Call out the time after 5 and 10 minutes.

The rule has two halves: one vote per term, and no vote for a server that lacks what you have. Most pairs find the first half alone. For the second, let them watch the run in which a server returns, and ask what it has missed. *The longer log wins* is the wrong answer that sounds right.

With the sliders these settings work: an election timeout from 150 to 300 ms, as the paper recommends; a heartbeat every 50 ms; pre-vote on; exactly-once; ReadIndex.

What people often try first. *A timeout of a second or more*: stable, but the failover takes too long. *A narrow range*: may pass here by luck, and fails in many of the hundred runs. *Lease reads*: they pass here, because all clocks run equally fast; open the slow clock in the Test stage. *Stale reads, because they are fast*: ask which of their screens would show yesterday’s balance.

Quick pairs write the second rule, or make the time without a leader as short as they can while all goals are still met.`,
    slack: 'Cut the break to three minutes. After ten minutes of work, read the first hint aloud.',
    more: [secondExercise, sliderTips, operations],
    sections: ['rule'],
  },
];
