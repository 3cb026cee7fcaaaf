import { cite } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Sentences } from '../../../common/explanations/faultExplanations.ts';
import { describeFaults } from '../../../common/explanations/jobImpediments.ts';
import type { Entry } from '../../model/types.ts';
import { findEarlierCommit } from '../likeCommits.ts';
import { type Explanation, findAppFaults, type History, isAbout } from './history.ts';

/* An app whose connection ends during a commit can't know the outcome, so it retries. */

type Commit = Entry<'rowCommitted'>;

function describeUnansweredCommit(commit: Commit, retryId: number, run: History): Sentences {
  const { by } = commit.data;
  return [
    describeFaults(findAppFaults(by, run, commit.id, retryId), run),
    cite(`${run.capitalisedName(by)} had committed the like, but got no reply.`, commit),
  ];
}

export function explainDuplicateLike(repeat: Commit, run: History): Explanation | undefined {
  const earlier = findEarlierCommit(repeat, run);
  if (earlier === undefined) return undefined;
  return {
    kind: 'trouble',
    question: 'Why did a like count twice?',
    sentences: [
      ...describeUnansweredCommit(earlier, repeat.id, run),
      cite(`So ${run.name(repeat.data.by)} committed it again.`, repeat),
    ],
  };
}

export function explainExistingKey(skip: Entry<'jobSkipped'>, run: History): Explanation {
  const commit = run.last('rowCommitted', isAbout(skip.data.itemId, skip.id));
  const app = run.capitalisedName(skip.address);
  return {
    kind: 'neutral',
    question: `Why did ${run.name(skip.address)} skip its update?`,
    sentences: [
      ...(commit ? describeUnansweredCommit(commit, skip.id, run) : []),
      cite(`${app} found the like’s key ${timeLink(skip)}, so it didn’t add the like again.`, skip),
    ],
  };
}
