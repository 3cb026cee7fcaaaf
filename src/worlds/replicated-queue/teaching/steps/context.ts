import type { RunStep, Step } from '../../../../curriculum/step.ts';
import { failOverInOneElection } from '../goals.ts';
import { preVoteSteps } from './detours.ts';

const serverStates: Step = {
  kind: 'run',
  id: 'server-states',
  title: 'Follower, candidate, leader',
  preset: 'kill-the-leader-no-pre-vote',
  view: 'states',
  skipsBet: true,
  minutes: 2,
  say: 'This is Figure 4 of the [Raft paper](https://raft.github.io/raft.pdf), and each circle is a server. Kill the leader, and follow the server whose ring runs out first. Which arrows does it take?',
  after:
    'A follower times out and becomes a candidate. With a majority of the votes, it leads. No arrow skips the election, and a newer term turns any server back into a follower.',
  notes:
    'This run has no pre-vote, like the paper. With pre-vote the chart has one more state, the pre-candidate. *Down* is not in the paper’s figure: crashed servers wait there. Ask why no arrow leads from follower straight to leader.',
  sections: ['server-states'],
};

const twoServers: Step = {
  kind: 'run',
  id: 'two-servers',
  title: 'Are two servers enough?',
  preset: 'two-servers',
  showsLogs: true,
  minutes: 3,
  say: 'One server is a single point of failure, and five are expensive. So try two.\n\nBoth stay healthy, but the network between them fails. Watch the ends of their logs.',
  notes:
    'Before the bet, ask what each server should do. If both continue, they may promise the same thing to different people. If both stop, two servers fail more often than one. Someone will say “a third one decides”: ask what the third one does, if not vote. Someone will say “the later timestamp wins”: ask what you tell the client that got an OK.',
  sections: ['one-machine', 'two-copies'],
};

const splitVote: RunStep = {
  kind: 'run',
  id: 'split-vote',
  title: 'Equal timeouts',
  preset: 'split-vote',
  minutes: 3,
  say: 'The rings had random lengths. Now every election timeout is exactly {electionTimeoutMinMs}, and the leader crashes.\n\nA server has one vote per term. Watch the votes and the terms.',
  notes:
    'Run longer: the timeouts become random, and one server comes first. Raft’s authors tried ranking the candidates, and chance worked better ([Raft paper, section 5.2](https://raft.github.io/raft.pdf)). It is the jitter of Workshop 1.',
  sections: ['split-vote'],
};

const shortTimeouts: RunStep = {
  kind: 'run',
  id: 'short-timeouts',
  title: 'A faster failover?',
  preset: 'too-tight',
  minutes: 3.5,
  say: 'To detect a crash sooner, you cut the election timeout to between {electionTimeoutMinMs} and {electionTimeoutMaxMs}. The network is busy today. Later in the run, the timeout is set back.\n\nWatch the terms and the logs.',
  notes:
    'A round trip must be much shorter than the election timeout, and the timeout much shorter than the time between two crashes ([Raft paper, section 5.6](https://raft.github.io/raft.pdf)). Point out that even this storm never elected two leaders in one term: the voting rule sees to that.\n\netcd sends a heartbeat every 100 ms and waits at least a second. [Tune both](https://etcd.io/docs/latest/tuning) to your network’s round-trip time. Ask who knows the values in their own cluster, and who chose them.',
  sections: ['short-timeouts', 'designed'],
};

const whatIsATerm: Step = {
  kind: 'ask',
  id: 'what-is-a-term',
  title: 'What is a term?',
  preset: 'split-vote',
  atMs: 1_150,
  minutes: 3,
  question: 'What is a term, if it is not a period of time?',
  answer:
    'It counts election attempts, and an attempt can fail. A server that sees a higher term knows that it is out of date, and it refuses messages with a lower one, as with a [fencing token](fencing-tokens).',
  misconception: 'A term is a period of time, and every term has a leader.',
  notes:
    'Ask where they have met such a number: the fencing token of Workshop 3 (`paused-zombie-fenced`), a version column, an ETag.',
  sections: ['split-vote'],
};

const tuneElections: Step = {
  kind: 'run',
  id: 'tune-elections',
  title: 'The length of the rings',
  preset: 'tune-elections',
  minutes: 6,
  say: 'The leader will crash. Each server picks a timeout between your limits, and has one vote per term. Heartbeats come every {heartbeatIntervalMs}.',
  goal: failOverInOneElection,
  notes:
    'Everyone tries it on their own phone. Most lower *Longest* first, which makes all timeouts equal. Run that on the screen, and count the elections of the split vote aloud. Raft’s authors tried ranking the candidates, and chance worked better ([Raft paper, section 5.2](https://raft.github.io/raft.pdf)). It is the jitter of Workshop 1.\n\nA round trip must be much shorter than the election timeout (section 5.6). etcd sends a heartbeat every 100 ms and waits at least a second. [Tune both](https://etcd.io/docs/latest/tuning) to your network’s round-trip time. Ask who knows the values in their own cluster, and who chose them.',
  ifRunningLate: 'Show the solution after two attempts.',
  replaces: [splitVote, shortTimeouts, 'your-timeouts'],
  more: [{ label: 'Terms, and needless elections', steps: [whatIsATerm, ...preVoteSteps] }],
};

export const context: readonly Step[] = [
  {
    kind: 'read',
    id: 'five-servers',
    preview: { opensAtMs: 600, untilMs: 2_600, script: [{ atMs: 20, do: 'elect', target: 'server-1' }] },
    title: 'One queue, five servers',
    preset: 'kill-the-leader',
    atMs: 600,
    minutes: 1.5,
    say: 'Workshop 1’s queue ran on one machine. Here {servers} servers replicate it with Raft, the [consensus](consensus) algorithm in etcd and Consul.\n\nThe crown marks the leader. Each ring is an election timeout; [heartbeats](heartbeats) reset it.',
    notes:
      'Show the QR code, and wait until everyone is in. The next step explains the term at each server. The runs are twenty times slower than real time.',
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
            say: 'All {servers} servers start together, as followers. Watch the rings.',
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
    say: 'Client 1 keeps submitting jobs. Choose a moment and kill the leader.\n\nEach election starts a new **term**. Watch the rings, and the term at each server.',
    notes:
      'Everyone bets; press “Show the bets”. The room calls out the moment. Pause before the vote, and ask who will win, and why. Two things decide it: whose timeout ends first, and whether its log is up to date. A server refuses a candidate if its own last entry has a newer term, or the same term and a higher index ([Raft paper, section 5.4.1](https://raft.github.io/raft.pdf)).\n\nAfter the verdict, say that the timeouts are random, which makes a tie, or *split vote*, rare. Press *Tools*, right-click the old leader and restart it: it follows the new one and copies what it has missed. No acknowledged job is lost. With two minutes to spare, open “The state machine, and the timeouts” and kill the leader again in the State machine view.',
    ifRunningLate: 'Leave out the State machine view.',
    more: [{ label: 'The state machine, and the timeouts', steps: [serverStates, tuneElections] }],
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
    say: 'Each row is one server’s **log**. The leader appends each job or other write, and replicates it.\n\nOnce a majority has an entry, it is **committed**, and the client gets an OK. A cell fills when its server learns that.',
    notes:
      'Point at a filled entry and a dashed one. A cell is filled when its own server knows of the commit, so followers fill theirs a moment after the leader. A committed entry must never be lost, whatever crashes. With three minutes to spare, open “Are two servers enough?”.',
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
            say: 'The servers agree on one list of commands, in one order. Each applies the committed commands to its own copy of the queue, so all copies end up equal. This is a [replicated state machine](replicated-state-machines).',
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
            say: 'What the [Raft paper](https://raft.github.io/raft.pdf) calls the things in this picture.',
            part: 'names',
          },
        ],
      },
      { label: 'Are two servers enough?', steps: [twoServers] },
    ],
    sections: ['safe'],
  },
];
