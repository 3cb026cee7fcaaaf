import type { RunStep, Step } from '#engine/curriculum/step.ts';
import type { ReplicatedQueuePresetId } from '../../library/index.ts';
import { failOverInOneElection } from '../goals.ts';
import { preVoteSteps } from './detours.ts';

const serverStates: Step<ReplicatedQueuePresetId> = {
  kind: 'run',
  id: 'server-states',
  title: 'Follower, candidate, leader',
  preset: 'kill-the-leader-no-pre-vote',
  view: 'states',
  skipsBet: true,
  minutes: 2,
  say: 'This is Figure 4 of the [Raft paper](https://raft.github.io/raft.pdf), with a circle for each server. Kill the leader, then follow the server whose ring runs out first. Which arrows does it take?',
  after:
    'A follower that times out becomes a candidate, and a candidate that wins a majority becomes the leader. There’s no way to skip the election. Any server that sees a newer term goes back to being a follower.',
  notes:
    'This run has no pre-vote, like the paper. With pre-vote the chart has one more state, the pre-candidate. *Down* is not in the paper’s figure: crashed servers wait there. Ask why no arrow leads from follower straight to leader: only a majority’s votes make a leader.',
  sections: ['server-states'],
};

const twoServers: Step<ReplicatedQueuePresetId> = {
  kind: 'run',
  id: 'two-servers',
  title: 'Are two servers enough?',
  preset: 'two-servers',
  showsLogs: true,
  minutes: 3,
  say: 'One server is a single point of failure, and five are expensive, so let’s try two.\n\nBoth stay healthy, but the network between them fails. Watch the ends of their logs.',
  notes:
    'Before the bet, ask what each server should do. If both continue, they may promise the same thing to different people. If both stop, two servers fail more often than one. Someone will say “a third one decides”: that is voting, with three servers. Someone will say “the later timestamp wins”: then one client’s confirmed write silently disappears.',
  sections: ['one-machine', 'two-copies'],
};

const splitVote: RunStep<ReplicatedQueuePresetId> = {
  kind: 'run',
  id: 'split-vote',
  title: 'Equal timeouts',
  preset: 'split-vote',
  minutes: 3,
  say: 'So far, the election timeouts have been random. Now they’re all exactly {electionTimeoutMinMs}, and the leader crashes.\n\nA server has one vote per term. Watch the votes and the terms.',
  notes:
    'If you let the run continue, the timeouts become random and one server times out first. Raft’s authors tried ranking the candidates, but randomness worked better ([Raft paper, section 5.2](https://raft.github.io/raft.pdf)). It’s the same idea as jitter in retries.',
  sections: ['split-vote'],
};

const shortTimeouts: RunStep<ReplicatedQueuePresetId> = {
  kind: 'run',
  id: 'short-timeouts',
  title: 'A faster failover?',
  preset: 'too-tight',
  minutes: 3.5,
  say: 'To detect a crash sooner, you cut the election timeout to between {electionTimeoutMinMs} and {electionTimeoutMaxMs}. The network is busy today. Later in the run, you raise the timeout again.\n\nWatch the terms and the logs.',
  notes:
    'A round trip must be much shorter than the election timeout, and the timeout much shorter than the time between two crashes ([Raft paper, section 5.6](https://raft.github.io/raft.pdf)). Point out that even this storm never elected two leaders in one term: the voting rule sees to that.\n\netcd sends a heartbeat every 100 ms and waits at least a second. [Tune both](https://etcd.io/docs/latest/tuning) to your network’s round-trip time. Ask who knows the values in their own cluster, and who chose them.',
  sections: ['short-timeouts', 'designed'],
};

const whatIsATerm: Step<ReplicatedQueuePresetId> = {
  kind: 'ask',
  id: 'what-is-a-term',
  title: 'What is a term?',
  preset: 'split-vote',
  atMs: 1_150,
  minutes: 3,
  question: 'In Raft, a term isn’t a period of time. So what is it?',
  answer:
    'A term is a counter that goes up with every election, even one that nobody wins. It works like a [fencing token](fencing-tokens): a server that sees a higher term knows it’s out of date, and messages with a lower term are refused.',
  misconception: 'A term is a period of time, and every term has a leader.',
  notes: 'Ask where they have met such a number: a fencing token, a version column, an ETag.',
  sections: ['split-vote'],
};

const tuneElections: Step<ReplicatedQueuePresetId> = {
  kind: 'run',
  id: 'tune-elections',
  title: 'Tune the election timeout',
  preset: 'tune-elections',
  minutes: 6,
  say: 'The leader will crash. Set the range from which each server picks its election timeout. Servers vote once per term, and heartbeats come every {heartbeatIntervalMs}.',
  goal: failOverInOneElection,
  notes:
    'Everyone tries it on their own phone. Most lower *Longest* first, which makes all timeouts equal. Run that on the screen, and count the elections of the split vote aloud. Raft’s authors tried ranking the candidates, but randomness worked better ([Raft paper, section 5.2](https://raft.github.io/raft.pdf)). It’s the same idea as jitter in retries.\n\nA round trip must be much shorter than the election timeout (section 5.6). etcd sends a heartbeat every 100 ms and waits at least a second. [Tune both](https://etcd.io/docs/latest/tuning) to your network’s round-trip time. Ask who knows the values in their own cluster, and who chose them.',
  ifRunningLate: 'Show the solution after two attempts.',
  replaces: [splitVote, shortTimeouts, 'your-timeouts'],
  more: [{ label: 'Terms and unnecessary elections', steps: [whatIsATerm, ...preVoteSteps] }],
};

export const context: readonly Step<ReplicatedQueuePresetId>[] = [
  {
    kind: 'read',
    id: 'five-servers',
    preview: { opensAtMs: 600, untilMs: 2_600, script: [{ atMs: 20, do: 'elect', target: 'server-1' }] },
    title: 'One queue, five servers',
    preset: 'kill-the-leader',
    atMs: 600,
    minutes: 1.5,
    say: 'A queue on one machine fails with it. Here, {servers} servers replicate a queue with Raft, the [consensus](consensus) algorithm behind etcd and Consul.\n\nThe crown marks the leader. Each follower’s ring counts down its election timeout, which the leader’s [heartbeats](heartbeats) keep resetting.',
    notes: 'The next step explains the term at each server. The runs are twenty times slower than real time.',
    mentions: [{ of: ['kill-the-leader'], text: 'The next step explains the term at each server.' }],
    more: [
      {
        label: 'How was the first leader chosen?',
        steps: [
          {
            kind: 'run',
            id: 'first-election',
            title: 'A cold start',
            preset: 'elect',
            minutes: 2,
            say: 'All {servers} servers start at the same time, as followers. Watch their rings count down.',
            sections: ['elect'],
          },
        ],
      },
    ],
    sections: ['kill-the-leader'],
  },
  {
    kind: 'run',
    id: 'kill-the-leader',
    title: 'Kill the leader',
    preset: 'kill-the-leader-no-pre-vote',
    minutes: 4,
    say: 'Client 1 keeps submitting jobs. Choose a moment and kill the leader.\n\nEach election starts a new, numbered **term**. Watch the rings and each server’s term.',
    notes:
      'Everyone bets; press “Show the bets”. The room calls out the moment. Pause before the vote, and ask who will win, and why. Two things decide it: whose timeout ends first, and whether its log is up to date. A server refuses a candidate if its own last entry has a newer term, or the same term and a higher index ([Raft paper, section 5.4.1](https://raft.github.io/raft.pdf)).\n\nAfter the verdict, say that the timeouts are random, which makes a tie, or *split vote*, rare. Press *Tools* and “Step through this election, and drop a vote”. A candidate needs three votes, including its own. Then restart the old leader: it follows the new one and copies what it has missed. With two minutes to spare, open “Server states and timeouts” and kill the leader again in the State machine view.',
    ifRunningLate: 'Leave out the State machine view.',
    closerLook: {
      label: 'Step through this election, and drop a vote',
      card: { kind: 'step' },
      rewindsTo: 'crash',
      task: 'Press Step until a server votes for another. Open its reply, drop it, and step on. Who wins now?',
    },
    more: [{ label: 'Server states and timeouts', steps: [serverStates, tuneElections] }],
    sections: ['kill-the-leader'],
  },
  {
    kind: 'read',
    id: 'log',
    title: 'The replicated log',
    preset: 'kill-the-leader',
    atMs: 600,
    showsLogs: true,
    minutes: 1.5,
    say: 'Each row is one server’s **log**. The leader appends each job or other write, then copies it to the followers. Once a majority has the entry, it’s **committed** and the client gets an OK. A cell fills in when its server learns of the commit.',
    notes:
      'Point at a filled entry and a dashed one. A cell is filled when its own server knows of the commit, so followers fill theirs a moment after the leader. A committed entry must never be lost, whatever crashes. With three minutes to spare, press *Tools* and open “Are two servers enough?”.',
    more: [
      {
        label: 'Why a log?',
        steps: [
          {
            kind: 'read',
            id: 'state-machine',
            title: 'Replicated state machine',
            preset: 'kill-the-leader',
            atMs: 600,
            minutes: 1,
            say: 'The log lets the servers agree on the same commands in the same order. Each server applies the committed commands to its own copy of the queue, so all copies end up identical. This is called a [replicated state machine](replicated-state-machines).',
            sections: ['safe'],
          },
        ],
      },
      {
        label: 'The Raft paper’s names',
        steps: [
          {
            kind: 'read',
            id: 'names',
            title: 'The Raft paper’s names',
            preset: 'kill-the-leader',
            atMs: 600,
            minutes: 2,
            say: 'Here’s what the [Raft paper](https://raft.github.io/raft.pdf) calls the things in this picture.',
            part: 'names',
          },
        ],
      },
      { label: 'Are two servers enough?', steps: [twoServers] },
    ],
    sections: ['safe'],
  },
];
