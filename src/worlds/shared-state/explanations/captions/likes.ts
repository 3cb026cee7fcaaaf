import { formatCounted } from '#common/format/format.ts';
import { getAddresses } from '#engine/narration/captionContext.ts';
import { type CaptionSentence, Priority } from '#engine/narration/captionRule.ts';
import { hasReplica, sendsEmails } from '../../model/parameters.ts';
import type { Entry } from '../../model/types.ts';
import { findEarlierCommit } from '../likeCommits.ts';
import { type Context, getAccesses, getCommitsOfTry, getPriority, rule, withTenses } from './context.ts';

type Commit = Entry<'rowCommitted'>;

const getRise = ({ data: { row, before } }: Commit): number => Number(row?.likes) - Number(before?.likes);

/** How each like, and each try, ends. */
export const likeRules = [
  rule({
    id: 'likeAgain',
    on: ['commanded'],
    priority: ({ data }) => (data.command.do === 'like' ? Priority.Normal : undefined),
    format: (_, run, batch) => ({
      text: `${run.subject(getAddresses(batch))} got another like to add.`,
      isProvisional: true,
    }),
  }),
  rule({
    id: 'likeCommitted',
    on: ['rowCommitted'],
    isRoutine: (commit, run) => getRise(commit) >= 1 && !findEarlierCommit(commit, run),
    priority(commit, run) {
      if (commit.data.table !== 'counters') return undefined;
      if (findEarlierCommit(commit, run)) return Priority.Key;
      if (hasReplica(run.view.parameters) && !run.view.parameters.byHand) return Priority.High;
      if (sendsEmails(run.view.parameters)) return getPriority(run);
      return getCommitsOfTry(run).length === run.view.parameters.apps ? Priority.Key : getPriority(run);
    },
    format(commit, run) {
      if (getRise(commit) < 1) return describeLoss(commit, run);
      if (findEarlierCommit(commit, run)) return describeDuplicate(commit, run);
      // A failover can still remove a commit, so it is too early to call the try a success.
      if (hasReplica(run.view.parameters)) return describeCommit(commit, run);
      const commits = getCommitsOfTry(run);
      const isLast = commits.length > 1 && commits.length === run.view.parameters.apps;
      const isOneEach = new Set(commits.map(({ data }) => data.by)).size === commits.length;
      if (isLast && isOneEach && commits.every((commit) => getRise(commit) === 1)) return describeSuccess(commits, run);
      return describeCommit(commit, run);
    },
  }),
];

function describeCommit({ data: { by, row } }: Commit, run: Context): CaptionSentence {
  const { parameters } = run.view;
  const wait =
    hasReplica(parameters) && parameters.waitForReplica ? ' The reply [has|had] to wait for the replica.' : '';
  return withTenses(
    `${run.subject(by)} [commits|committed] ${formatCounted(Number(row?.likes), 'like')}.${wait}`,
    run.untilNext('rowCommitted', 'crashed', 'diskWiped', 'failedOver', 'replicaApplied'),
  );
}

const describeDuplicate = ({ id, data: { by, row } }: Commit, run: Context): CaptionSentence => ({
  text: `${run.subject(by)} committed the same like again, and the counter rose to ${row?.likes}.`,
  about: { kind: 'entry', id },
});

function describeLoss(commit: Commit, run: Context): CaptionSentence {
  const { by, before, row } = commit.data;
  const lost = 1 - getRise(commit);
  const read = getAccesses(run, 'counters').findLast(
    (access) => access.by === by && access.statement.kind === 'select',
  )?.result;
  const reading = read?.status === 'ok' ? ` read ${read.row?.likes}, then` : '';
  const text = `${lost === 1 ? 'A like is' : `${lost} likes are`} lost: ${run.name(by)}${reading} replaced ${before?.likes} with ${row?.likes}.`;
  return { text, past: text, about: { kind: 'entry', id: commit.id } };
}

function describeSuccess(commits: readonly Commit[], run: Context): CaptionSentence {
  const { byHand, itemCount, apps } = run.view.parameters;
  const accesses = getAccesses(run, 'counters');
  const { by } = commits.at(-1)!.data;
  const previous = commits.at(-2)!;
  const read = accesses.findLast((access) => access.by === by && access.statement.kind === 'select');
  const hasRetried = accesses.some(
    ({ result, ...access }) =>
      access.by === by && (result.status === 'error' || (result.status === 'ok' && !result.row)),
  );
  const counted = `${commits.length === 2 ? 'Both' : `All ${commits.length}`} likes counted`;
  const holds = run.untilNext('rowCommitted', 'diskWiped');
  const write = accesses.findLast((access) => access.by === by && access.statement.kind === 'update')?.statement;
  const isAtomic = write?.kind === 'update' && typeof write.set.likes === 'object';
  if (isAtomic) return { text: `${counted}: the database did the adding.`, holds };
  if (hasRetried) return { text: `${counted}: ${run.name(by)} read again after its conflict.`, holds };
  if (read === undefined || read.entry.id < previous.id) return { text: `${counted}.`, holds };
  const hint = byHand && itemCount === apps ? ' Try “Like again”, with the reads first.' : '';
  return { text: `${counted}: ${run.name(by)} read after ${run.name(previous.data.by)}’s commit.${hint}`, holds };
}
