import { capitalize } from '#common/utils/text.ts';
import { getParametersAt } from '#engine/narration/activeFaults.ts';
import { explainDrops } from '#engine/narration/lostContact.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { formatProcesses, timeLink } from '#engine/narration/wording.ts';
import { ruleParameters } from '../../model/parameters.ts';
import { IS_COMMITTED } from '../../model/protocol/rules.ts';
import type { RaftHistory, RaftReason, RaftTraceEntry } from '../../model/types.ts';
import { summarizeOperation } from '../requests.ts';
import { findLeadership, findNewestLeader, getCause, getDeliveries, getTerm, hasCustomRule } from './clusterHistory.ts';
import { findCommit, findLogEntry, getHolders } from './logHistory.ts';
import { explainFaultsBetween } from './majority.ts';
import { getMembers } from './membership.ts';

/** What a client's request wrote into the log: "x = 1". */
function formatContent(appended: RaftTraceEntry, run: RaftHistory): string | undefined {
  const request = getCause(appended, run)?.data.message;
  if (request?.kind !== 'request') return undefined;
  const { op } = request.operation;
  return op === 'submit' || op === 'write' || op === 'compareAndSet'
    ? summarizeOperation(request.operation)
    : undefined;
}

/** Why a server deleted entries: they were never committed, and a new leader has others there. */
export function explainDiscardedEntries(entry: RaftTraceEntry<'entriesDiscarded'>, run: RaftHistory): RaftReason {
  const { address, data } = entry;
  const { from, to } = data;
  const range = from === to ? `entry ${from}` : `entries ${from} to ${to}`;
  const question = `Why did ${run.name(address)} truncate ${range}?`;
  const leader = findNewestLeader(run, entry.id);
  const overwritten = leader && cite(`The log of ${run.name(leader.address)}, the new leader, wins.`, leader, entry);
  const old = findLogEntry(address, from, run, entry.causeId);
  const appended =
    old && run.first('entryAppended', (other) => other.data.index === from && getTerm(other) === old.term);
  if (old === undefined || appended === undefined) {
    const isSafe =
      run.recorded.scenario.rule === undefined &&
      ruleParameters.every(({ name, default: value }) => getParametersAt(run, entry.id)[name] === value);
    const text = `${leader ? run.capitalisedName(leader.address) : 'The leader'} was elected without ${from === to ? 'it, so it was' : 'them, so they were'} never committed.`;
    return { kind: 'trouble', question, sentences: [isSafe ? cite(text, leader) : undefined, overwritten] };
  }
  const commit = findCommit(from, old.term, run, entry.causeId);
  if (commit !== undefined) {
    const text = `${run.capitalisedName(commit.address)} had called entry ${from} committed ${timeLink(commit)}, but ${leader ? run.name(leader.address) : 'the leader'} was elected without it.`;
    return { kind: 'trouble', question, sentences: [cite(text, commit, leader), overwritten] };
  }
  const writer = appended.address;
  const content = formatContent(appended, run) ?? `entry ${from}`;
  const copies = getHolders(from, old.term, run).filter((holder) => holder !== writer);
  if ((copies.length + 1) * 2 > getMembers(writer, run, appended.id).length) {
    // The copies were made by a later leader (Raft paper, 5.4.2).
    const text = hasCustomRule(run, IS_COMMITTED)
      ? `A majority got ${content}, but the rule never called it committed.`
      : `A majority got ${content} only after its term was over, and that doesn’t make it committed.`;
    return { kind: 'trouble', question, sentences: [cite(text, appended), overwritten] };
  }
  const text = `${run.capitalisedName(writer)} wrote ${content} ${timeLink(appended)}, but no majority copied it.`;
  return {
    kind: 'trouble',
    question,
    sentences: [...explainUnreplicatedEntry(appended, entry, run), cite(text, appended), overwritten],
  };
}

/** Why an entry didn't reach a majority. */
function explainUnreplicatedEntry(
  appended: RaftTraceEntry<'entryAppended'>,
  discard: RaftTraceEntry,
  run: RaftHistory,
): readonly ExplanationSentence[] {
  const { address, data } = appended;
  const rival = findNewestLeader(run, appended.id);
  if (rival !== undefined && rival.address !== address) {
    const text = `${run.capitalisedName(rival.address)} had been elected ${timeLink(rival)}, and ${run.name(address)} didn’t know that yet.`;
    return [cite(text, rival)];
  }
  const lost = run.all('messageDropped', (event) => {
    const { message } = event.data;
    if (event.data.from !== address || message.kind !== 'appendEntries') return false;
    return message.entries.some((entry) => entry.index === data.index && entry.term === getTerm(appended));
  });
  const others = [...new Set(lost.map((event) => event.address))];
  const lastDrop = lost.at(-1);
  const fault = lastDrop && (explainFaultsBetween(address, others, run, lastDrop.id) ?? explainDrops([lastDrop], run));
  if (fault !== undefined) return [fault];
  const crash = run.first(
    'crashed',
    (event) => event.address === address && event.id > appended.id && event.id < discard.id,
  );
  return crash === undefined ? [] : [run.explainFault(crash)];
}

/** Why an entry is committed: the confirmations that made a majority. */
export function explainCommit(entry: RaftTraceEntry<'committed'>, run: RaftHistory): RaftReason | undefined {
  const { address, data, id } = entry;
  const elected = findLeadership(address, run, id);
  if (elected === undefined) return undefined;
  const index = data.to;
  const replies = getDeliveries(
    run,
    id,
    (reply, delivery) =>
      reply.kind === 'appendEntriesReply' &&
      delivery.address === address &&
      reply.success &&
      reply.matchIndex >= index &&
      reply.term === getTerm(elected),
  );
  const firstReplies = new Map(replies.toReversed().map((delivery) => [delivery.data.from, delivery]));
  const question = `Why is entry ${index} committed?`;
  if (firstReplies.size === 0)
    return getMembers(address, run, id).length > 1
      ? undefined
      : {
          kind: 'neutral',
          question,
          sentences: [
            cite(`${run.capitalisedName(address)} is the only member, so it is a majority by itself.`, entry),
          ],
        };
  const confirmed = `${capitalize(formatProcesses([...firstReplies.keys()], run.name))} acknowledged it`;
  const text = hasCustomRule(run, IS_COMMITTED)
    ? `${confirmed}, and the rule said that this was enough.`
    : `${confirmed}: with ${run.name(address)}, that is a quorum.`;
  return {
    kind: 'neutral',
    question,
    sentences: [cite(text, entry, ...[...firstReplies.values()].map(({ causeId }) => run.get(causeId)))],
  };
}

export function explainDroppedMessage(drop: RaftTraceEntry<'messageDropped'>, run: RaftHistory): RaftReason {
  return {
    kind: 'trouble',
    question: `Why did this message not reach ${run.name(drop.address)}?`,
    sentences: [explainDrops([drop], run)],
  };
}
