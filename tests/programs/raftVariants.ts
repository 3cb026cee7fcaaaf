import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { edit } from '#worlds/common/programs/edits.ts';

/* Small changes to right programs. Each bug names the level that must notice it. */

const read = (path: string) => readFileSync(join('tests/programs/cases', path), 'utf8');

type Change = readonly [before: string, after: string];

const plain = (...changes: Change[]) => edit(read('raft/right-base.ts'), ...changes);
const preVoting = (...changes: Change[]) => edit(read('raft/right-prevote-checkquorum-noop.ts'), ...changes);

const FOLLOW = "state.role = 'follower'; arm(); heard";
const GRANT = 'state.votedFor = from; disk.save(); arm();';
const VOTE_REPLY = 'return { term: state.currentTerm, voteGranted: ok };';
const PRE_VOTE_REPLY = 'return { term: state.currentTerm, voteGranted: would };';
const SAME_ELECTION = "if (state.role !== 'candidate' || state.currentTerm !== term) return;";
const SAME_TERM_LENGTH = 'q.lastLogIndex >= last()';
const ASYNC_VOTER: Change = ['rpc.onRequestVote((', 'rpc.onRequestVote(async ('];

const insertBefore = (text: string, added: string): Change => [text, `${added} ${text}`];

/** A bug without a `rule` must fail. */
export const BUGS: readonly { name: string; level: string; rule?: string; code: string }[] = [
  {
    name: 'a heartbeat clears the vote',
    level: 'restart',
    code: plain(insertBefore(FOLLOW, 'state.votedFor = null;')),
  },
  {
    name: 'a leader without a quorum forgets its vote',
    level: 'restart',
    rule: 'keep-vote',
    code: preVoting(['< quorum) {', '< quorum) { state.votedFor = null; disk.save();']),
  },
  {
    name: 'a winner clears its vote',
    level: 'restart',
    code: plain(insertBefore("state.role = 'leader';", 'state.votedFor = null; disk.save();')),
  },
  {
    name: 'a restart clears the vote',
    level: 'restart',
    code: preVoting(insertBefore('setInterval(', 'state.votedFor = null;')),
  },
  {
    name: 'a vote is saved after the reply',
    level: 'restart',
    code: preVoting([GRANT, 'state.votedFor = from; setTimeout(() => disk.save(), 5); arm();']),
  },
  {
    name: 'a candidate saves after it asks',
    level: 'restart',
    rule: 'save-before-sending',
    code: plain(['votedFor = me; disk.save();', 'votedFor = me; setTimeout(() => disk.save(), 5);']),
  },
  {
    name: 'a vote is recorded after an await',
    level: 'one-vote',
    code: plain(ASYNC_VOTER, insertBefore(GRANT, 'await sleep(5);')),
  },
  {
    name: 'stale votes count after a pre-vote',
    level: 'split-vote',
    code: preVoting([SAME_ELECTION, "if (state.role !== 'candidate') return;"]),
  },
  {
    name: 'pre-votes count as votes',
    level: 'split-vote',
    code: preVoting(['let votes = 1;', 'let votes = quorum - 1;']),
  },
  {
    name: 'a pre-vote is recorded',
    level: 'one-vote',
    rule: 'pre-vote-changes-nothing',
    code: preVoting(
      ['onPreVote((q)', 'onPreVote((q, from)'],
      insertBefore(PRE_VOTE_REPLY, 'if (would) state.votedFor ??= from;'),
    ),
  },
  {
    name: 'a pre-vote resets the timer',
    level: 'one-vote',
    rule: 'keep-timer',
    code: read('raft-warnings/r13-prevote-resets-timer.ts'),
  },
  {
    name: 'a reply repeats the request’s term',
    level: 'one-vote',
    rule: 'reply-with-term',
    code: plain([VOTE_REPLY, 'return { term: q.term, voteGranted: ok };']),
  },
  {
    name: 'a reply’s term leaves the old vote',
    level: 'one-vote',
    rule: 'start-term-afresh',
    code: plain([
      'see(v.term);',
      "if (v.term > state.currentTerm) { state.currentTerm = v.term; state.role = 'follower'; }",
    ]),
  },
  {
    name: 'a log may be one entry short',
    level: 'old-log',
    code: plain([SAME_TERM_LENGTH, `${SAME_TERM_LENGTH} - 1`]),
  },
  {
    name: 'a voter compares with its commit index',
    level: 'old-log',
    code: plain([SAME_TERM_LENGTH, 'q.lastLogIndex >= state.commitIndex']),
  },
  {
    name: 'a voter refuses a longer log',
    level: 'old-log',
    code: plain([SAME_TERM_LENGTH, 'q.lastLogIndex === last()']),
  },
  {
    name: 'only the pre-vote compares logs',
    level: 'old-log',
    code: preVoting(['=== from) && fresh(q)', '=== from)']),
  },
  {
    name: 'a candidate gives its vote away',
    level: 'one-vote',
    code: plain(['state.votedFor === from', 'state.votedFor === from || state.votedFor === me']),
  },
  {
    name: 'a reply’s term is ignored',
    level: 'one-vote',
    rule: 'adopt-reply-term',
    code: read('raft-warnings/2c-noreplyterm.ts'),
  },
  {
    name: 'an adopted term isn’t saved',
    level: 'restart',
    rule: 'save-before-sending',
    code: read('raft-warnings/5b-notterm.ts'),
  },
  { name: 'each reply adds to nextIndex', level: 'replicate', code: read('raft-warnings/6c-plus.ts') },
];

export const UNUSUAL_STYLES = [
  {
    name: 'replies late, drops stale replies unread, and clears its vote before the term',
    code: plain(
      ASYNC_VOTER,
      [VOTE_REPLY, 'const reply = { term: state.currentTerm, voteGranted: ok }; await sleep(20); return reply;'],
      insertBefore('see(v.term);', SAME_ELECTION),
      insertBefore('state.currentTerm = t;', 'state.votedFor = null;'),
    ),
  },
  {
    name: 'asks again but counts voters, and gives an unused vote to the leader',
    code: edit(
      read('raft/wrong-r03-duplicate-vote.ts'),
      ['let votes = 1;', 'const voters = new Set([me]);'],
      ['++votes', 'voters.add(p).size'],
      insertBefore(FOLLOW, 'state.votedFor ??= from;'),
    ),
  },
];
