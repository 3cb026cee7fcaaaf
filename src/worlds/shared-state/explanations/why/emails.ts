import { cite } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { describeFaults, withFaults } from '../../../common/explanations/jobImpediments.ts';
import type { Entry } from '../../model/types.ts';
import { isAbort, isLikeCommit } from '../likeCommits.ts';
import { type Explanation, findAccesses, findAppFaults, type History, isAbout } from './history.ts';

/* The email for a like, and the abort that repeats it. */

type Email = Entry<'effectApplied' | 'duplicateRecognised'>;
type Abort = Entry<'statementExecuted'>;

function describeAbort(abort: Abort, run: History) {
  const { by } = abort.data;
  const readId = findAccesses(by, undefined, run, abort.id).read?.entry.id ?? 0;
  const rival = run.last(
    'rowCommitted',
    (commit) => isLikeCommit(commit) && commit.id > readId && commit.id < abort.id,
  );
  const cause = rival ? `${run.capitalisedName(rival.data.by)} changed the row first` : 'The count was outdated';
  return cite(`${cause}, so ${run.name(by)}’s attempt was aborted.`, rival, abort);
}

export const explainAbort = (abort: Abort, run: History): Explanation => ({
  kind: 'trouble',
  question: `Why was the transaction of ${run.name(abort.data.by)} aborted?`,
  sentences: [describeAbort(abort, run), cite('After an abort, the client library runs the whole function again.')],
});

export function explainEmail(email: Email, run: History): Explanation {
  const { itemId, by } = email.data;
  const app = run.capitalisedName(by);
  const earlier = run.last(['effectApplied', 'duplicateRecognised'], isAbout(itemId, email.id - 1));
  if (earlier === undefined)
    return {
      kind: 'neutral',
      question: `What became of email ${itemId}?`,
      sentences: [cite(`${app} sent the email ${timeLink(email)}.`, email)],
    };
  const abort = run.first(
    'statementExecuted',
    (entry) => entry.id > earlier.id && entry.id < email.id && entry.data.by === by && isAbort(entry),
  );
  return {
    kind: 'trouble',
    question: `Why was email ${itemId} sent again?`,
    sentences: [
      cite(`${app} sent the email ${abort ? 'before its commit' : timeLink(earlier)}.`, earlier),
      abort ? describeAbort(abort, run) : describeFaults(findAppFaults(by, run, earlier.id, email.id), run),
      cite(`${app} started over and sent the email again.`, email),
    ],
  };
}

export function explainUnsentEmail(itemId: number, run: History): Explanation | undefined {
  const work = run.last('workStarted', isAbout(itemId));
  if (work === undefined) return undefined;
  const began = cite(
    `${run.capitalisedName(work.address)} began the email ${timeLink(work)}, and it has not arrived.`,
    work,
  );
  return {
    kind: 'neutral',
    question: `What became of email ${itemId}?`,
    sentences: withFaults([began], findAppFaults(work.address, run, work.id), run),
  };
}
