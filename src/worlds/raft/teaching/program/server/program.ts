import type { Program } from '../../../../common/programs/program.ts';
import type { ReplicatedQueue } from '../../../model/types.ts';
import { serverDriver } from './driver.ts';
import { electionPlay } from './electionPlay.ts';
import { freePlay, levels } from './levels.ts';
import { library } from './library.ts';
import { describeOutcome } from './patterns.ts';
import { search } from './search/search.ts';
import { STARTER } from './solutions.ts';

const API = {
  me: 'This server’s name, such as `server-1`.',
  peers: 'The names of the other servers. A cluster has 3 to 5 servers.',
  state: 'This server’s Raft state, which the picture shows. Keep anything else in your own variables.',
  'state.role': "`'follower'`, `'candidate'` or `'leader'`. A server always starts as a follower.",
  'state.currentTerm': 'The highest term that this server has seen, at first 0. Each election starts a new term.',
  'state.votedFor': 'The server that got this server’s vote in the current term, or `null`.',
  'state.log':
    'An array of `{ term, command }`. Index 0 holds a placeholder with term 0, so the first entry has index 1.',
  'state.commitIndex':
    'The index of the last committed entry, or 0 after a restart. Raising it applies the jobs up to there and confirms them to the client.',
  'timer.reset(ms)':
    'Restarts the election timer. A level may make it run out early, to choose who starts an election.',
  'timer.stop()': 'Stops the election timer.',
  'timer.onTimeout(handler)':
    'Calls your handler when the election timer runs out. The timer then stays off until you reset it.',
  'rpc.requestVote(peer, request, timeoutMs?)':
    'Sends a request such as `{ term }`. Resolves to `{ term, voteGranted }`, or to `null` after 5 s without a reply. A round trip normally takes up to 0.2 s.',
  'rpc.onRequestVote(handler)':
    'Your handler gets the `request` and the candidate’s name, `from`. It returns `{ term, voteGranted }`.',
  'rpc.appendEntries(peer, request, timeoutMs?)':
    'Sends a request such as `{ term }`. Resolves to `{ term, success }`, or to `null` after 5 s without a reply.',
  'rpc.onAppendEntries(handler)':
    'Your handler gets the `request` and the leader’s name, `from`. It returns `{ term, success }`.',
  'rpc.onSubmit(handler)':
    'Your handler gets a client’s `command`, such as `"job 7"`, and returns nothing. It’s only called on a leader. A client that retries can submit the same command twice, and you may append both.',
  'request.term':
    'The sender’s current term. Every request needs it. Add the other fields when a level asks for them, and any of your own.',
  'request.lastLogIndex': 'In `requestVote`: the index of the candidate’s last entry, or 0 if it has none.',
  'request.lastLogTerm': 'In `requestVote`: the term of the candidate’s last entry, or 0 if it has none.',
  'request.entries': 'In `appendEntries`: the entries to store, in order. It’s empty in a plain heartbeat.',
  'request.prevLogIndex': 'In `appendEntries`: the index just before the first of the `entries`.',
  'request.prevLogTerm': 'In `appendEntries`: the term of the leader’s entry at `prevLogIndex`.',
  'request.leaderCommit': 'In `appendEntries`: the leader’s commit index.',
  'reply.term': 'The current term of the server that replies.',
  'reply.voteGranted': 'For `requestVote`: whether the server votes for you in the term of your request.',
  'reply.success': 'For `appendEntries`: whether the server accepted your request and saved its entries.',
  'disk.save()': 'Saves the term, the vote and the log immediately, so there’s nothing to await.',
  'sleep(ms)': 'Waits in simulated time.',
  'rpc.preVote(peer, request, timeoutMs?)':
    'Asks whether a peer would vote for you, with the same fields as `requestVote`. No level needs it.',
  'rpc.onPreVote(handler)': 'Works like `onRequestVote`, but the reply doesn’t count as a vote.',
  'error.name': 'None of these calls throws. If your own code throws and nothing catches the error, the run fails.',
};

export const raftProgram: Program<ReplicatedQueue> = {
  id: 'raft',
  title: 'Build Raft',
  noun: 'Raft',
  paper: { name: 'the extended Raft paper', url: 'https://raft.github.io/raft.pdf' },
  world: 'replicated-queue',
  processKind: 'server',
  driver: serverDriver,
  speed: 0.5,
  starter: STARTER,
  api: Object.entries(API).map(([signature, sentence]) => ({ signature, sentence })),
  backgroundCalls: ['rpc.appendEntries'],
  library,
  describeOutcome,
  levels,
  freePlay,
  milestonePlay: electionPlay,
  search,
  limitations: [
    'Your log grows forever. A real Raft replaces old entries with snapshots, and sends those to followers that are far behind.',
    'Your cluster always has the same servers. Adding or replacing one safely needs a protocol for membership changes.',
    'We check progress only while a majority can all reach each other, and no other server can reach them. In a partial partition, your cluster may still stall. Real Rafts add pre-vote and CheckQuorum for that.',
    'Saving is instant here. A real disk is slow, so other messages arrive while a reply waits for its write.',
    'A client that retries can add its job twice, and nobody reads yet. A real Raft needs client sessions, and a leader that confirms it still leads before it answers a read.',
  ],
};
