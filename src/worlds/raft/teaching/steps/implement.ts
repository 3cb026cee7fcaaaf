import { PAIRING_NOTES } from '#engine/curriculum/facilitating.ts';
import type { Step } from '#engine/curriculum/step.ts';
import type { ReplicatedQueuePresetId } from '../../library/index.ts';
import { electTheShortestLog } from '../goals.ts';
import { secondExercise, sliderTips } from './detours.ts';
import { retrySteps } from './retries.ts';

const youAreTheServers: Step<ReplicatedQueuePresetId> = {
  kind: 'run',
  id: 'you-are-the-servers',
  title: 'You are the servers',
  preset: 'two-elections',
  rule: 'castVote',
  skipsBet: true,
  minutes: 5,
  say: 'The run stops whenever a server is asked for its vote, and you decide how it votes. In a live workshop, five people play the five servers, each on their own phone.',
  after:
    'Raft has two voting rules. **Vote only once per term**, or a term could have two leaders. **Never vote for a log that’s behind yours**, or the leader could be missing a committed write. Open *Details › Guarantees* to see what your votes violated, if anything.',
  notes:
    'In a live room, each phone gets a server, and shows its number. If there are more people than servers, several share one, and the first answer counts. If there are fewer, the screen answers for the rest as Raft does. If somebody doesn’t answer, press the answer on the screen. Without a live server, give five people a server each, and press their answers on the screen.\n\nAsk “Why did you say no?”. Raft’s reasons are an older term, a vote that’s already cast, or a log that’s behind. Then play it again, and let them try to elect two leaders. See the [Raft paper, sections 5.2 and 5.4.1](https://raft.github.io/raft.pdf).',
  sections: ['you-are-the-servers'],
};

export const implement: readonly Step<ReplicatedQueuePresetId>[] = [
  {
    kind: 'run',
    id: 'who-can-win',
    title: 'Five different logs',
    preset: 'who-can-win',
    showsVotes: true,
    minutes: 5,
    say: 'The leader has crashed, and you pick the candidate. It needs three votes, and each voter compares the candidate’s log with its own.',
    goal: electTheShortestLog,
    notes:
      'Say that each cell shows the term in which its entry was written. Let everyone name a server before they press. Then let server 2 stand on the screen, and read each voter’s reason aloud: the longest log loses. Ask why that is safe: entry 3 of term 3 is on a majority, so it’s committed, and server 2 doesn’t have it ([Raft paper, section 5.4.1](https://raft.github.io/raft.pdf)). With five minutes to spare, press *Tools* and open “You are the servers: cast the votes”.',
    ifRunningLate: 'Play it only on the screen.',
    needs: ['log'],
    more: [{ label: 'You are the servers: cast the votes', steps: [youAreTheServers] }],
  },
  {
    kind: 'code',
    id: 'grant-vote',
    title: 'Who gets your vote?',
    preset: 'two-elections',
    atMs: 30,
    showsLogs: true,
    minutes: 12,
    exercise: 'grant-vote',
    say: 'Write the rule that decides whether a server votes for a candidate.',
    sliders: `Find one set of settings that handles all five situations:

- **Slow network:** the leader stays in place and writes commit.
- **Crash:** a new leader takes over quickly, and no acknowledged job is lost.
- **Returning server:** there’s no unnecessary election.
- **Lost messages:** every job is done, without duplicates.
- **Old leader:** no read is stale.`,
    notes: `Work in pairs: one types, and before each change the other says which check will turn green. Swap after each green check. Read the first hint aloud after 5 minutes. The time is for the rule alone: the sliders and the stress test are for quick pairs.

The rule has two halves: one vote per term, and no vote for a server that lacks what you have. If a pair is stuck on the second, ask why server 2 lost in “Five different logs”: its last entry had an older term. *The longer log wins* is the wrong answer that sounds right.

With the sliders these settings work: an election timeout from 150 to 300 ms, as the paper recommends; a heartbeat every 50 ms; pre-vote on; exactly-once; ReadIndex.

Here’s what people often try first. *A timeout of a second or more*: stable, but the failover takes too long. *A narrow range*: may pass here by luck, and fails in many of the hundred runs. *Lease reads*: they pass here, because all clocks run equally fast; the optional step “A lease on a slow clock” breaks them. *Stale reads, because they are fast*: ask which of their screens would show yesterday’s balance.

Quick pairs run the stress test, write the second rule, or make the time without a leader as short as they can while all goals are still met.

Over 100 seeds, *liveness* (a new leader soon) depends on luck. *Safety* (no acknowledged job lost) must hold in every run.`,
    ifRunningLate: 'Write the rule together on the screen.',
    mentions: [
      {
        of: ['who-can-win'],
        text: 'If a pair is stuck on the second, ask why server 2 lost in “Five different logs”: its last entry had an older term.',
      },
      {
        of: ['stale-read'],
        text: '; the optional step “A lease on a slow clock” breaks them',
        otherwise: ', but a slow clock breaks them',
      },
    ],
    more: [secondExercise, sliderTips],
    replaces: ['stress-test', 'stress-test-settings'],
    sections: ['rule', 'attack', 'stress-test-settings'],
  },
  {
    kind: 'program',
    id: 'build',
    title: 'Build the client',
    preset: 'kill-the-leader',
    program: 'client',
    task: 'build',
    levels: ['find-leader', 'failover', 'exactly-once'],
    minutes: 19,
    say: 'The servers can elect a leader. Now write the client that uses them.',
    notes: `${PAIRING_NOTES}

*Find the leader*, 6 minutes: loop until \`response.ok\`, and follow \`response.leader\`. It is null during an election.

*Failover*, 7 minutes: set a timeout, catch it, and try the next server. Ask what a timeout tells the client: only that the outcome is unknown.

*Exactly once*, 6 minutes: their own retry now adds a job twice. Pass \`request.id\` as the key, from the first attempt on. Ask whose HTTP client retries a \`POST\` today.`,
    ifRunningLate: 'Do *Find the leader* together on the screen.',
    sections: [],
    more: [{ label: 'Lost requests and lost replies', steps: retrySteps }],
  },
];
