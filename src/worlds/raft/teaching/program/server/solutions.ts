import { type Answers, edit } from '../../../../common/programs/edits.ts';

/* Each level's solution is a change to the one before, and its wrong edits are classic bugs. */

export const STARTER = `// Every server runs this function when it starts or restarts.
export function raft({ me, peers, state, timer, rpc, disk }) {
  const majority = Math.floor((peers.length + 1) / 2) + 1;

  function resetTimer() {
    timer.reset(2000);
  }

  timer.onTimeout(() => {
    resetTimer();
    if (state.role === 'leader') return;
    state.currentTerm++;
    becomeLeader();
  });

  function becomeLeader() {
    state.role = 'leader';
  }

  rpc.onRequestVote((request, from) => {
    return { term: request.term, voteGranted: true };
  });

  rpc.onAppendEntries((request, from) => {
    return { term: state.currentTerm, success: false };
  });

  rpc.onSubmit((command) => {});

  resetTimer();
}
`;

type Change = readonly [before: string, after: string];

const insertAfter = (text: string, added: string): Change => [text, text + added];
const insertBefore = (text: string, added: string): Change => [text, added + text];
const remove = (text: string): Change => [text, ''];
const undo = ([before, after]: Change): Change => [after, before];

const withMistakes = (solution: string, first: Change, second: Change): Answers => ({
  solution,
  wrongEdits: [edit(solution, first), edit(solution, second)],
});

const VOTE_REQUEST = '    const request = { term: state.currentTerm };\n';
const COUNT_VOTE = '      if (!reply.voteGranted) return;\n';

export const MAJORITY = withMistakes(
  edit(STARTER, [
    '    becomeLeader();\n',
    `    state.role = 'candidate';
    state.votedFor = me;
${VOTE_REQUEST}    let votes = 1;
    // Ask in parallel, because some peers may never answer.
    peers.forEach(async (peer) => {
      const reply = await rpc.requestVote(peer, request);
      if (reply === null) return;
${COUNT_VOTE}      votes++;
      if (votes === majority) becomeLeader();
    });
`,
  ]),
  ['votes === majority', 'votes >= majority - 1'],
  ['votes === majority', 'votes > peers.length'],
);

const GRANT = '    const voteGranted = isCurrent && canVote;\n';

export const ONE_VOTE = withMistakes(
  edit(
    MAJORITY.solution,
    insertBefore(
      '  timer.onTimeout(',
      `  // A higher term means that this server's role and vote are out of date.
  function updateTerm(term) {
    if (term <= state.currentTerm) return;
    state.currentTerm = term;
    state.role = 'follower';
    state.votedFor = null;
  }

`,
    ),
    insertBefore(COUNT_VOTE, '      updateTerm(reply.term);\n'),
    [
      '    return { term: request.term, voteGranted: true };\n',
      `    updateTerm(request.term);
    const isCurrent = request.term === state.currentTerm;
    // Any two majorities overlap, so one vote per term means one leader.
    const canVote = state.votedFor === null || state.votedFor === from;
${GRANT}    if (voteGranted) {
      state.votedFor = from;
      resetTimer(); // Give the candidate time to win.
    }
    return { term: state.currentTerm, voteGranted };
`,
    ],
  ),
  remove('      state.votedFor = from;\n'),
  ['term <= state.currentTerm', 'term < state.currentTerm'],
);

const LEAD = "    state.role = 'leader';\n";
const FOLLOW = "    state.role = 'follower';\n    resetTimer();\n";
const ACCEPT = '    return { term: state.currentTerm, success: true };\n';
const SEND = '    const reply = await rpc.appendEntries(peer, request);\n';

export const HEARTBEATS = withMistakes(
  edit(
    ONE_VOTE.solution,
    insertAfter(LEAD, '    broadcast();\n'),
    insertBefore(
      '  rpc.onRequestVote(',
      `  // Nothing is awaited here, so a crashed peer can't hold up the others.
  function broadcast() {
    if (state.role === 'leader') peers.forEach(replicate);
  }

  async function replicate(peer) {
    const request = { term: state.currentTerm };
${SEND}    if (reply === null) return;
    updateTerm(reply.term);
  }

`,
    ),
    [
      '    return { term: state.currentTerm, success: false };\n',
      `    updateTerm(request.term);
    const refusal = { term: state.currentTerm, success: false };
    if (request.term < state.currentTerm) return refusal;
${FOLLOW}${ACCEPT}`,
    ],
    insertBefore('  resetTimer();\n}\n', '  setInterval(broadcast, 500);\n'),
  ),
  [FOLLOW, "    state.role = 'follower';\n"],
  insertAfter(FOLLOW, '    state.votedFor = null;\n'),
);

const RANDOM_TIMEOUT = '1500 + Math.random() * 1500';
const SAME_ELECTION = '      if (state.currentTerm !== request.term) return;\n';

export const SPLIT_VOTE = withMistakes(
  edit(
    HEARTBEATS.solution,
    insertBefore('    timer.reset(', '    // With random timeouts, one server usually asks before the others.\n'),
    ['2000', RANDOM_TIMEOUT],
    insertBefore(
      COUNT_VOTE,
      `      // This election may have ended while the reply was on its way.
      if (state.role !== 'candidate') return;
${SAME_ELECTION}`,
    ),
  ),
  [RANDOM_TIMEOUT, '2000 + Math.random()'],
  remove(SAME_ELECTION),
);

const SAVE_OWN_VOTE = insertAfter('    state.votedFor = me;\n', '    disk.save();\n');
const SAVE_VOTE = insertAfter(
  '      state.votedFor = from;\n',
  '      disk.save(); // Otherwise it could vote again after a restart.\n',
);
const SAVE_TERM = insertAfter('    state.votedFor = null;\n', '    disk.save();\n');

export const RESTART = withMistakes(
  edit(SPLIT_VOTE.solution, SAVE_OWN_VOTE, SAVE_VOTE, SAVE_TERM),
  [SAVE_VOTE[1], `      disk.save();\n${SAVE_VOTE[0]}`],
  undo(SAVE_OWN_VOTE),
);

const NEXT_INDEX = '  const nextIndex = {}; // For each peer, the next entry to send.\n';
const RESET_NEXT_INDEX = '    for (const peer of peers) nextIndex[peer] = state.log.length;\n';
const APPEND_REQUEST = '    const request = { term: state.currentTerm, prevLogIndex, entries };\n';
const IGNORE_REFUSAL = '    if (!reply.success) return;\n';
const ADVANCE_NEXT_INDEX = '    nextIndex[peer] = lastSent + 1;\n';
const LAST_SENT = 'lastSent = prevLogIndex + entries.length';
const OVERWRITE = '    state.log.splice(request.prevLogIndex + 1, Infinity, ...request.entries);\n';
const SAVE_LOG = '    disk.save(); // The leader will count on this copy.\n';

export const REPLICATE = withMistakes(
  edit(
    RESTART.solution,
    insertAfter('/ 2) + 1;\n', NEXT_INDEX),
    insertAfter(LEAD, RESET_NEXT_INDEX),
    [
      `    const request = { term: state.currentTerm };\n${SEND}`,
      `    const prevLogIndex = nextIndex[peer] - 1;
    const entries = state.log.slice(nextIndex[peer]);
${APPEND_REQUEST}${SEND}`,
    ],
    [
      '    updateTerm(reply.term);\n  }\n',
      `    updateTerm(reply.term);
    if (state.role !== 'leader') return;
${IGNORE_REFUSAL}    // The log may have grown since, so count only what this request carried.
    const ${LAST_SENT};
${ADVANCE_NEXT_INDEX}  }
`,
    ],
    insertBefore(ACCEPT, OVERWRITE + SAVE_LOG),
    [
      '(command) => {}',
      `(command) => {
    state.log.push({ term: state.currentTerm, command });
    disk.save();
    broadcast();
  }`,
    ],
  ),
  remove(SAVE_LOG),
  [OVERWRITE, '    state.log.push(...request.entries);\n'],
);

const ADVANCE_MATCH_INDEX = '    matchIndex[peer] = lastSent;\n';
const COUNT_COPIES = '      const copies = 1 + peers.filter((peer) => matchIndex[peer] >= i).length;\n';

export const COMMIT = withMistakes(
  edit(
    REPLICATE.solution,
    insertAfter(NEXT_INDEX, '  const matchIndex = {}; // For each peer, the last entry it has confirmed.\n'),
    insertAfter(RESET_NEXT_INDEX, '    for (const peer of peers) matchIndex[peer] = 0;\n'),
    [
      APPEND_REQUEST,
      `    const request = {
      term: state.currentTerm,
      prevLogIndex,
      entries,
      leaderCommit: state.commitIndex,
    };
`,
    ],
    insertAfter(ADVANCE_NEXT_INDEX, `${ADVANCE_MATCH_INDEX}    advanceCommitIndex();\n`),
    insertBefore(
      '  rpc.onRequestVote(',
      `  function advanceCommitIndex() {
    for (let i = state.commitIndex + 1; i < state.log.length; i++) {
${COUNT_COPIES}      if (copies >= majority) state.commitIndex = i;
    }
  }

`,
    ),
    insertBefore(
      ACCEPT,
      `    // Beyond this request's entries, the log may differ from the leader's.
    const lastNew = request.prevLogIndex + request.entries.length;
    const committed = Math.min(request.leaderCommit, lastNew);
    if (committed > state.commitIndex) state.commitIndex = committed;
`,
    ),
  ),
  ['copies >= majority', 'copies >= majority - 1'],
  ['copies >= majority', 'copies > peers.length'],
);

const CONSISTENCY_CHECK = 'previous?.term !== request.prevLogTerm';
const BACK_UP = 'Math.max(1, prevLogIndex)';

export const REPAIR = withMistakes(
  edit(
    COMMIT.solution,
    insertAfter('      prevLogIndex,\n', '      prevLogTerm: state.log[prevLogIndex].term,\n'),
    [
      IGNORE_REFUSAL,
      `    if (!reply.success) {
      // The logs differ at prevLogIndex, so send that entry too.
      nextIndex[peer] = ${BACK_UP};
      return replicate(peer);
    }
`,
    ],
    insertAfter(
      FOLLOW,
      `    // If this entry matches the leader's, so do all entries before it.
    const previous = state.log[request.prevLogIndex];
    if (${CONSISTENCY_CHECK}) return refusal;
`,
    ),
  ),
  [CONSISTENCY_CHECK, 'previous === undefined'],
  [BACK_UP, 'state.log.length'],
);

const COMPARE_TERMS = '    if (lastLogTerm !== myLastTerm) return lastLogTerm > myLastTerm;\n';

export const OLD_LOG = withMistakes(
  edit(
    REPAIR.solution,
    [
      VOTE_REQUEST,
      `    const lastLogIndex = state.log.length - 1;
    const lastLogTerm = state.log[lastLogIndex].term;
    const request = { term: state.currentTerm, lastLogIndex, lastLogTerm };
`,
    ],
    insertBefore(
      '  rpc.onRequestVote(',
      `  // A majority has each committed entry, and won't elect a server without it.
  function isUpToDate({ lastLogIndex, lastLogTerm }) {
    const myLastTerm = state.log[state.log.length - 1].term;
${COMPARE_TERMS}    return lastLogIndex >= state.log.length - 1;
  }

`,
    ),
    insertAfter('isCurrent && canVote', ' && isUpToDate(request)'),
  ),
  [COMPARE_TERMS, '    if (lastLogTerm > myLastTerm) return true;\n'],
  [COMPARE_TERMS, '    if (lastLogTerm >= myLastTerm) return true;\n'],
);

const IS_OLD_ENTRY = 'state.log[i].term !== state.currentTerm';

export const FIGURE_8 = withMistakes(
  edit(
    OLD_LOG.solution,
    insertBefore(
      COUNT_COPIES,
      `      // An older term's entry can be overwritten even if a majority has it.
      if (${IS_OLD_ENTRY}) continue;
`,
    ),
  ),
  [IS_OLD_ENTRY, 'state.log[i].term > state.currentTerm'],
  [IS_OLD_ENTRY, 'state.log[i].term !== state.log.at(-1).term'],
);

const IS_STALE_REPLY = "state.role !== 'leader' || state.currentTerm !== request.term";

export const BAD_DAY = withMistakes(
  edit(
    FIGURE_8.solution,
    [
      OVERWRITE,
      `    // A delayed request mustn't delete newer entries, so cut only at conflicts.
    request.entries.forEach((entry, offset) => {
      const index = request.prevLogIndex + 1 + offset;
      if (state.log[index]?.term === entry.term) return;
      state.log.splice(index, Infinity, entry);
    });
`,
    ],
    [
      "    if (state.role !== 'leader') return;\n",
      `    // A reply to an earlier term's request says nothing about today's log.
    if (${IS_STALE_REPLY}) return;
`,
    ],
    [
      ADVANCE_NEXT_INDEX + ADVANCE_MATCH_INDEX,
      `    matchIndex[peer] = Math.max(matchIndex[peer], lastSent);
    nextIndex[peer] = matchIndex[peer] + 1;
`,
    ],
  ),
  ['Math.max(matchIndex[peer], lastSent)', 'state.log.length - 1'],
  [IS_STALE_REPLY, "state.role !== 'leader'"],
);
