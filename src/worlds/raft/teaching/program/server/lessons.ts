import type { Level } from '../../../../common/programs/program.ts';
import type { ReplicatedQueue } from '../../../model/types.ts';
import type { Cause } from './causes.ts';
import * as patterns from './patterns.ts';
import * as questions from './questions.ts';
import { REPAIR_BUDGET } from './repairBudget.ts';
import * as answers from './solutions.ts';

/*
 * What each level teaches. The sections are those of Ongaro and Ousterhout, "In Search of an Understandable Consensus
 * Algorithm (Extended Version)". The rules must be enough to pass, so a hint only helps to turn them into code.
 */

type Lesson = Omit<Level<ReplicatedQueue>, 'seedCount' | 'untilMs' | 'parameters' | 'getScript' | 'checks'> & {
  readonly teaches: readonly Cause[];
};

export const MAJORITY: Lesson = {
  id: 'majority',
  title: 'Majority',
  goal: 'Become leader as soon as a majority has voted for you.',
  brief:
    'Every server runs your code. In the starter, a server makes itself leader when its timer runs out, even if it’s cut off from most of the cluster.',
  idea: 'Hold an election in `timer.onTimeout` instead. For now, the voters say yes to everyone.',
  rules: [
    {
      name: 'Start an election',
      text: "Add 1 to `state.currentTerm`, set `state.role` to `'candidate'` and `state.votedFor` to `me`. Then send your `term` to all `peers` with `rpc.requestVote`, without awaiting one before you ask the next.",
      section: '§5.2',
    },
    {
      name: 'Count votes as they arrive',
      text: 'Become leader as soon as you have a majority of all servers, including your own vote. Don’t wait for the other replies, because they may never come: the call then returns `null`.',
      section: '§5.2',
    },
  ],
  hint: 'Start a counter at 1, and give each peer its own async function: `peers.forEach(async (peer) => { … })`. In there, await the reply, skip it if it’s `null`, and count it if `reply.voteGranted` is true.',
  introduces: ['rpc.requestVote'],
  getPattern: patterns.majorityVote,
  teaches: ['noMajority', 'unaskedPeers'],
  ...answers.MAJORITY,
};

export const ONE_VOTE: Lesson = {
  id: 'one-vote',
  title: 'One vote',
  goal: 'Give at most one vote in each term.',
  brief: 'Two servers time out at the same moment. If the voters say yes to both, both win the same term.',
  idea: 'Decide who gets your vote in `rpc.onRequestVote`.',
  rules: [
    {
      name: 'Follow a higher term',
      text: "If any request or reply has a higher `term` than yours, first adopt that term, become a `'follower'` and set `state.votedFor` to `null`. Always reply with your current term.",
      section: '§5.1',
    },
    {
      name: 'Vote once per term',
      text: 'Refuse a request from a lower term, or if you’ve already voted for another server. Otherwise grant your vote, and record `from` in `state.votedFor`.',
      section: '§5.2',
    },
    {
      name: 'Give the candidate time',
      text: 'Reset your timer when you grant a vote, but not when you refuse one.',
      section: 'Figure 2',
    },
  ],
  hint: 'Put the first rule into a function that takes a term, because every message needs it. Call it at the top of the handler and after each reply. It must do nothing if the terms are equal, or you’d forget your vote.',
  introduces: ['rpc.onRequestVote'],
  getPattern: patterns.oneVote,
  teaches: ['doubleVote', 'clearedVote', 'keptRole', 'keptTerm'],
  ...answers.ONE_VOTE,
};

export const HEARTBEATS: Lesson = {
  id: 'heartbeats',
  title: 'Heartbeats',
  goal: 'Keep a healthy leader in charge.',
  brief: 'If the followers never hear from their leader, they time out and replace it, although it’s healthy.',
  idea: 'Make the leader send heartbeats, and answer them in `rpc.onAppendEntries`. The rule about higher terms applies to these requests and replies too.',
  rules: [
    {
      name: 'Send heartbeats',
      text: 'Send your `term` to all peers in parallel with `rpc.appendEntries` as soon as you win, and then every 500 ms while you lead. Don’t let a missing reply delay the next heartbeat.',
      section: '§5.2',
    },
    {
      name: 'Accept the leader',
      text: 'Refuse an `appendEntries` from a lower term. Any other comes from your leader, so become a follower, reset your timer and reply with success. Keep your vote if the term is the same.',
      section: '§5.2',
    },
  ],
  hint: 'Start one `setInterval` when the server starts, and let it send only while the server leads. Write an async function that sends to one peer and handles its reply, and call it for each peer without `await`.',
  introduces: ['rpc.appendEntries', 'rpc.onAppendEntries', 'setInterval'],
  getPattern: patterns.heartbeat,
  teaches: ['sentAsNonLeader', 'obeyedOldLeader', 'noTimerReset', 'clearedVote', 'keptRole'],
  ...answers.HEARTBEATS,
};

export const SPLIT_VOTE: Lesson = {
  id: 'split-vote',
  title: 'Split vote',
  opening: {
    goal: 'Get a leader elected.',
    brief: 'Every server is healthy, and every message arrives. Watch them try to elect a leader.',
    findQuestion: questions.findSplitVoteQuestion,
  },
  atWork: {
    sentence:
      'Clients that retry after a fixed delay also collide again and again, so add fresh jitter to every retry.',
    report: { text: 'OpenRaft drew its timeout only once', url: 'https://github.com/databendlabs/openraft/pull/1838' },
  },
  goal: 'Break ties between candidates, and ignore late votes.',
  brief: 'If all servers time out together, they vote for themselves, term after term.',
  idea: 'Break the ties first. Repeated elections then bring a second problem: a vote can arrive after its election has ended.',
  rules: [
    {
      name: 'Use random timeouts',
      text: 'Pick a new random timeout between 1.5 and 3 s at every reset. It must be much longer than a round trip, which takes up to 0.2 s here.',
      section: '§5.2',
    },
    {
      name: 'Ignore stale votes',
      text: 'Other handlers run while you wait for a reply. A vote counts only if you’re still a candidate in the very election that you asked it for.',
      section: '§5.2',
    },
  ],
  hint: 'Call `Math.random()` inside the function that resets the timer. Before you ask for votes, copy the term into a local variable, and compare it with `state.currentTerm` after the `await`.',
  introduces: ['timer.reset'],
  getPattern: patterns.randomTimeouts,
  teaches: ['staleVote', 'stoppedTimer'],
  ...answers.SPLIT_VOTE,
};

export const RESTART: Lesson = {
  id: 'restart',
  title: 'Restart',
  opening: {
    goal: 'Keep to one leader per term, even with crashes.',
    brief:
      'Two candidates are cut off from each other. The third server votes, crashes and comes straight back. Watch who becomes leader.',
    findQuestion: questions.findRestartQuestion,
  },
  atWork: {
    sentence:
      'A service that replies “OK” before its write is on disk makes the same mistake, because the caller acts on a promise that a crash can erase.',
    report: {
      text: 'Camunda forgot a vote even without a crash, and got two leaders',
      url: 'https://github.com/camunda/camunda/issues/5356',
    },
  },
  goal: 'Remember your term and your vote after a crash.',
  brief:
    'A server crashes right after it votes. If it restarts without its memory, it can vote for another candidate in the same term.',
  idea: 'Work out where your server needs `disk.save()`. After a restart, `state` already holds what you last saved.',
  rules: [
    {
      name: 'Save before you send',
      text: 'Whenever your term or your vote changes, it must be on disk before you send another request or reply.',
      section: 'Figure 2',
    },
  ],
  milestone: 'You’ve written Raft’s election. Now kill your leader.',
  hint: 'Call `disk.save()` in three places: when you adopt a higher term, when you grant a vote, and when you vote for yourself.',
  introduces: ['disk.save'],
  getPattern: patterns.durableVote,
  teaches: ['unsavedVote'],
  ...answers.RESTART,
};

export const REPLICATE: Lesson = {
  id: 'replicate',
  title: 'Replicate',
  goal: 'Get every job into every server’s log, on disk.',
  brief: 'A client now sends jobs to the leader. The starter drops them.',
  idea: 'Add each job to the leader’s log, and let your heartbeats carry the new entries to the followers.',
  rules: [
    {
      name: 'Append the job',
      text: 'In `rpc.onSubmit`, add `{ term, command }` to `state.log` with your current term, and save.',
      section: '§5.3',
    },
    {
      name: 'Send what’s missing',
      text: 'In your own variable, keep a `nextIndex` for each peer. Start it at `state.log.length` whenever you win. Send `{ term, prevLogIndex, entries }`, where the entries begin at `nextIndex` and `prevLogIndex` is one less. On success, set `nextIndex` to just after the entries in that request.',
      section: '§5.3',
    },
    {
      name: 'Store the entries',
      text: 'For now, a follower replaces everything after `prevLogIndex` with the request’s `entries`, an unsafe simplification that “Bad day” corrects. It saves before it replies.',
      section: '§5.3, simplified',
    },
  ],
  hint: '`state.log.slice(nextIndex[peer])` gives the entries to send. The log can grow while you wait, so compute the new `nextIndex` as `prevLogIndex + entries.length + 1`. An entry may be sent twice, so the follower needs `splice` instead of `push`.',
  introduces: ['rpc.onSubmit', 'state.log'],
  getPattern: patterns.replicatedLog,
  teaches: ['misplacedEntries', 'skippedEntry', 'keptConflict', 'unsavedCopy', 'falseAcknowledgement'],
  ...answers.REPLICATE,
};

export const COMMIT: Lesson = {
  id: 'commit',
  title: 'Commit',
  goal: 'Commit a job as soon as a majority has it, and no sooner.',
  brief: 'The client only gets a confirmation once its job is committed. Meanwhile, followers crash one by one.',
  idea: 'Commit the jobs that are safe by raising `state.commitIndex`, first on the leader and then on the followers.',
  rules: [
    {
      name: 'Track the copies',
      text: 'Keep a `matchIndex` for each peer, and start it at 0 whenever you win. On success, set it to `prevLogIndex + entries.length` of the request that you sent.',
      section: 'Figure 2',
    },
    {
      name: 'Commit on a majority',
      text: 'Raise `state.commitIndex` to the highest index that a majority has, including you. It never goes down, on any server.',
      section: '§5.3',
    },
    {
      name: 'Tell the followers',
      text: 'Send your commit index as `leaderCommit`. A follower that accepts the request raises its own to that, but no further than `prevLogIndex + entries.length`.',
      section: 'Figure 2',
    },
  ],
  hint: 'After each successful reply, loop over the indexes above `state.commitIndex`. For each one, count the peers whose `matchIndex` is at least that high, and add 1 for the leader.',
  introduces: ['state.commitIndex'],
  getPattern: patterns.quorumWrite,
  teaches: ['earlyCommit', 'commitBeyondRequest'],
  ...answers.COMMIT,
};

export const REPAIR: Lesson = {
  id: 'repair',
  title: 'Repair',
  goal: 'Find where a follower’s log differs, and repair it from there.',
  brief:
    'An old leader comes back with jobs that were never committed, or a follower has missed some. New entries can then land after the wrong ones.',
  idea: `Find the last entry that both logs share: if they have the same term at an index, they match up to there. Don’t resend the whole log. This level allows ${REPAIR_BUDGET} entries that the follower already had.`,
  rules: [
    {
      name: 'Check the previous entry',
      text: 'Send `prevLogTerm`, the term of the entry at `prevLogIndex`. If the follower has no entry there with that term, it resets its timer as usual but refuses the request. Check heartbeats too.',
      section: '§5.3',
    },
    {
      name: 'Back up and retry',
      text: 'If a peer refuses and you still lead, set its `nextIndex` to that request’s `prevLogIndex`, but at least 1. Then send again, immediately or with the next heartbeat.',
      section: '§5.3',
    },
  ],
  hint: 'The follower’s log may be too short, so read the term with `state.log[request.prevLogIndex]?.term`. Check it after you reset the timer, and before you change the log or the commit index.',
  introduces: ['request.prevLogTerm'],
  getPattern: patterns.consistencyCheck,
  teaches: ['missingPrevious', 'differentPrevious', 'falseAcknowledgement', 'noTimerReset'],
  ...answers.REPAIR,
};

export const OLD_LOG: Lesson = {
  id: 'old-log',
  title: 'Old log',
  opening: {
    goal: 'Never lose a committed job.',
    brief: 'A server is cut off for a moment, and then the leader crashes. Watch the logs, and who takes over.',
    findQuestion: questions.findOldLogQuestion,
  },
  atWork: {
    sentence:
      'Failing over to a replica that lags behind loses confirmed writes in the same way, as Kafka’s unclean leader election can.',
    report: {
      text: 'The noraft library compared only the logs’ lengths',
      url: 'https://github.com/sile/noraft/pull/22',
    },
  },
  goal: 'Never elect a server that lacks a committed job.',
  brief:
    'A server that has missed a committed job has a fast clock, so it keeps timing out first. If it wins, it overwrites that job everywhere.',
  idea: 'Make the voters compare logs, using `lastLogIndex` and `lastLogTerm` in the request.',
  rules: [
    {
      name: 'Describe your log',
      text: 'When you ask for votes, include the index and term of your last entry.',
      section: '§5.4.1',
    },
    {
      name: 'Refuse an older log',
      text: 'Refuse your vote if your log is newer than the candidate’s. The log that ends in the later term is newer, or the longer one if both end in the same term.',
      section: '§5.4.1',
    },
    {
      name: 'Keep your timer running',
      text: 'Don’t reset your timer just because you see a higher term. Otherwise, a candidate that you keep refusing could block every election. A leader that steps down needs a running timer too.',
      section: 'Figure 2',
    },
  ],
  hint: 'Your last index is `state.log.length - 1`. Compare the terms first, and look at the indexes only if the terms are equal. Two equal logs are fine. Adopt the candidate’s higher term even when you refuse it.',
  introduces: ['request.lastLogIndex', 'request.lastLogTerm'],
  getPattern: patterns.electionRestriction,
  teaches: ['voteForOlderLog', 'stoppedTimer'],
  ...answers.OLD_LOG,
};

export const FIGURE_8: Lesson = {
  id: 'figure-8',
  title: 'Figure 8',
  opening: {
    goal: 'Never lose a committed job.',
    brief:
      'Two leaders in a row each take a job and get cut off. Then the first is elected again. Watch what happens to its job.',
    findQuestion: questions.findFigure8Question,
  },
  atWork: {
    sentence:
      'Counting replicas can mislead you after any failover, so before you confirm a write, ask whether a server without it could still take over.',
    report: {
      text: 'Raft’s own author reported this bug in LogCabin',
      url: 'https://github.com/logcabin/logcabin/issues/44',
    },
  },
  goal: 'Don’t commit an entry that another leader could still overwrite.',
  brief:
    'Two leaders in a row each take a job and get cut off. The first is elected again and copies its old job to a majority. Committing it isn’t safe yet, because the second has a newer last entry, so it can still win an election and overwrite that job.',
  idea: 'This is the case in the Raft paper’s Figure 8. The fix has a cost: an old job has to wait for a new one. That’s why many real leaders add an empty entry when they win, but yours doesn’t have to.',
  rules: [
    {
      name: 'Commit in your own term',
      text: 'A leader may commit an entry by counting its copies only if it created that entry in its current term. Older entries keep their terms, and become committed when an entry after them does.',
      section: '§5.4.2',
    },
  ],
  hint: 'Compare the term of the entry that you’re about to commit with `state.currentTerm`. Skip an older entry instead of stopping at it, so that you still reach the newer ones.',
  introduces: ['state.commitIndex'],
  getPattern: patterns.currentTermCommit,
  teaches: ['oldTermCommit', 'changedTerm'],
  ...answers.FIGURE_8,
};

export const BAD_DAY: Lesson = {
  id: 'bad-day',
  title: 'Bad day',
  goal: 'Don’t let a late message undo newer work.',
  brief:
    'Messages now arrive late, twice, out of order or not at all, while servers crash. A late request can make a follower delete entries that it has already confirmed.',
  idea: 'Change how a follower stores entries and which replies a leader trusts.',
  rules: [
    {
      name: 'Store the entries',
      text: 'Go through the request’s `entries`, and skip those that you already have with the same index and term. At the first that differs or is missing, replace your log from there on. If all match, delete nothing. Save before you reply.',
      section: '§5.3',
    },
    {
      name: 'Ignore stale replies',
      text: 'Use a reply to `appendEntries` only if you still lead the term of your request. Within a term, a peer’s `matchIndex` never goes down.',
      section: 'Figure 2',
    },
  ],
  hint: '`request.entries[i]` belongs at index `request.prevLogIndex + 1 + i`. On the leader, checking the role after the `await` isn’t enough, because you may have lost it and won again in the meantime.',
  introduces: [],
  getPattern: patterns.idempotentAppend,
  teaches: [
    'deletedMatch',
    'staleReply',
    'falseAcknowledgement',
    'misplacedEntries',
    'keptConflict',
    'unsavedCopy',
    'sentAsNonLeader',
  ],
  ...answers.BAD_DAY,
};
