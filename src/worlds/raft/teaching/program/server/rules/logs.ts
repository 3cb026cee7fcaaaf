import { getLastSentIndex } from '../findings/acknowledgements.ts';
import { findWithdrawalWith, isWithdrawal } from '../findings/withdrawals.ts';
import {
  type Call,
  countEntries,
  findLastCall,
  findNumber,
  getMajority,
  getSentTerm,
  isAppend,
  isYes,
  sets,
} from '../history.ts';
import { formatLogEnd } from '../report.ts';
import { countSharedEntries, isSameEntry } from '../state.ts';
import type { Rule, Step } from './rule.ts';

/* Raft's rules about logs and commits (the paper's Figure 2). */

const commitsAs = (role: string, call: Call, { before, after }: Step): boolean =>
  sets(call, 'commitIndex') && after.role === role && after.commitIndex > before.commitIndex;

/** How many servers have saved the last entry that this step commits. */
function countCopies({ calls, after: { log, commitIndex } }: Step): number {
  const copies = Object.values(calls.at(-1)!.cluster).map(({ saved }) => saved.log[commitIndex]);
  return copies.filter((entry) => entry !== undefined && isSameEntry(entry, log[commitIndex])).length;
}

export const LOG_RULES: readonly Rule[] = [
  {
    id: 'send-within-log',
    level: 'replicate',
    advice: 'Set nextIndex from the request that was accepted, because two replies may confirm the same entries.',
    findBreach(call) {
      if (!isAppend(call) || call.before.role !== 'leader') return undefined;
      const index = findNumber(call, 'prevLogIndex') ?? 0;
      if (index < call.before.log.length) return undefined;
      return { call, fact: `sent prevLogIndex ${index}, but its ${formatLogEnd(call.before)}` };
    },
  },
  {
    id: 'save-entries',
    level: 'replicate',
    advice: 'Call disk.save() before you reply, because the leader counts on this copy.',
    findBreach(call) {
      const { request, cluster, server } = call;
      if (request === undefined || countEntries(request) === 0 || !isYes(call)) return undefined;
      const { state, saved } = cluster[server]!;
      const index = getLastSentIndex(request);
      if (getSentTerm(request) !== state.currentTerm || isSameEntry(state.log[index], saved.log[index]))
        return undefined;
      return { call, fact: `confirmed entry ${index} before it had saved that entry` };
    },
  },
  {
    id: 'leader-append-only',
    level: 'replicate',
    advice:
      'Remove entries only when appendEntries tells you to, because other servers may have stored them (Leader Append-Only).',
    findBreach(call, { run, calls, after }) {
      const withdrawal = findWithdrawalWith(run, call);
      if (withdrawal?.call !== call) return undefined;
      const { index } = withdrawal;
      const change = `${index < after.log.length ? 'overwrote' : 'removed'} entry ${index} as a ${call.before.role}`;
      // A change to an entry's own fields has no line.
      const nearby = call.line > 0 ? undefined : calls.find(({ line, entryId }) => line > 0 && entryId > call.entryId);
      return nearby ? { call: nearby, fact: `${change}, just before this line` } : { call, fact: change };
    },
  },
  {
    id: 'commit-on-majority',
    level: 'commit',
    advice: 'Commit an entry only once a majority has saved it.',
    findBreach(call, step) {
      if (!commitsAs('leader', call, step) || countCopies(step) >= getMajority(step.run)) return undefined;
      return {
        call,
        fact: `committed entry ${step.after.commitIndex} when ${countCopies(step)} of ${step.run.end.parameters.servers} servers had saved it`,
      };
    },
  },
  {
    id: 'commit-within-request',
    level: 'commit',
    advice: 'Commit no further than the request’s entries, because the rest of your log may differ from the leader’s.',
    findBreach(call, step) {
      if (!commitsAs('follower', call, step)) return undefined;
      const { commitIndex, currentTerm, log } = step.after;
      // An entry of the current term came from this leader, so the logs match up to there.
      if (log[commitIndex]?.term === currentTerm) return undefined;
      const coversCommit = (request: Call) =>
        isAppend(request) &&
        request.sent!.to === call.server &&
        (request.deliveryId ?? Infinity) < call.entryId &&
        getSentTerm(request) === currentTerm &&
        getLastSentIndex(request) >= commitIndex &&
        isSameEntry(request.before.log[commitIndex], log[commitIndex]);
      if (findLastCall(step.run, call.entryId, coversCommit) !== undefined) return undefined;
      return {
        call,
        fact: `committed entry ${commitIndex}, although no request had shown that it matches the leader’s`,
      };
    },
  },
  {
    id: 'commit-own-term',
    level: 'figure-8',
    advice: 'Commit an older entry only together with one from your own term.',
    findBreach(call, step) {
      if (!commitsAs('leader', call, step)) return undefined;
      const { commitIndex, currentTerm, log } = step.after;
      const term = log[commitIndex]?.term ?? currentTerm;
      // An older entry is safe if every server has it (section 5.4.2).
      if (term === currentTerm || countCopies(step) === step.run.end.parameters.servers) return undefined;
      return { call, fact: `led term ${currentTerm}, and committed up to entry ${commitIndex} of term ${term}` };
    },
  },
  {
    id: 'delete-only-conflicts',
    level: 'bad-day',
    advice: 'Delete entries only from the first conflict on, because the leader may have counted the others.',
    findBreach(call, { run, before, after }) {
      if (call.name !== 'splice' || isWithdrawal(run, call)) return undefined;
      const index = countSharedEntries(before.log, after.log);
      const deleted = before.log[index];
      if (deleted === undefined) return undefined;
      const isInLeaderLog = isAppend(call.trigger) && isSameEntry(deleted, call.trigger!.before.log[index]);
      if (deleted.term !== after.currentTerm && !isInLeaderLog) return undefined;
      return { call, fact: `deleted entry ${index}, although it matched the leader’s` };
    },
  },
];
