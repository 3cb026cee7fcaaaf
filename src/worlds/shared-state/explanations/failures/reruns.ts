import { timeLink } from '#engine/narration/wording.ts';
import { isConflict } from '../../model/metrics/totals.ts';
import { sendsEmails } from '../../model/parameters.ts';
import { findEarlierCommit } from '../likeCommits.ts';
import { findRepeatedResults } from './jobs.ts';
import type { SharedStateFailure } from './types.ts';

/* An app runs its program again, although a part of it has taken effect. */

export const unknownCommit: SharedStateFailure = {
  id: 'unknown-commit',
  harms: ['duplicateLikes'],
  detect(run) {
    const retry = run.first('rowCommitted', (commit) => findEarlierCommit(commit, run) !== undefined);
    if (retry === undefined) return undefined;
    return {
      cause:
        `${run.capitalisedName(retry.data.by)} lost its connection before its commit was confirmed. ` +
        `Without an idempotency key, nothing told the database that the commit ${timeLink(retry)} was a retry.`,
      explanation:
        'An app’s like was saved, but the connection broke before the confirmation arrived. The app couldn’t know that it had worked, so it tried again, and the like counted twice.',
      fixes: [{ id: 'request-key', changes: { likeKeys: true }, restoresRule: true }],
    };
  },
};

export const transactionRunsAgain: SharedStateFailure = {
  id: 'transaction-runs-again',
  harms: ['duplicates', 'duplicatesIgnored'],
  detect(run) {
    const [repeat] = findRepeatedResults(run);
    if (!sendsEmails(run.parameters) || repeat === undefined) return undefined;
    const [first, second] = repeat;
    const app = second.data.by;
    const isBetween = (id: number) => id > first.id && id < second.id;
    const conflict = run.first(
      'statementExecuted',
      ({ id, data }) => isBetween(id) && data.by === app && isConflict(data),
    );
    const setback = conflict ?? run.first('programRestarted', ({ id, address }) => isBetween(id) && address === app);
    if (setback === undefined) return undefined;
    return {
      cause:
        `${run.capitalisedName(app)} sent its email before its commit. ` +
        `${conflict ? 'A conflict' : 'A lost connection'} ${timeLink(setback)} made it start again, but couldn’t take the email back.`,
      explanation: `An app sends its email before its change is saved. ${conflict ? 'Another app got in first' : 'It lost its connection'}, so it had to start over. A sent email can’t be taken back, so it went out twice.`,
      fixes: [{ id: 'effect-after-commit', changes: { notifying: 'afterCommit' } }],
    };
  },
};

export const finishedJobRestarts: SharedStateFailure = {
  id: 'finished-job-restarts',
  harms: ['duplicates', 'duplicatesIgnored'],
  detect(run) {
    const lastRepeatIds = new Map(findRepeatedResults(run).map(([, { id, data }]) => [data.itemId, id]));
    // A repeat before the exit came from a crash, which every policy answers with a restart.
    const exit = run.first('exited', ({ id, data }) => data.isRestarted && id < (lastRepeatIds.get(data.itemId) ?? 0));
    if (exit === undefined) return undefined;
    return {
      cause: `The restart policy is Always, so even the successful exit ${timeLink(exit)} led to a restart.`,
      explanation:
        'The app does its job once and then exits. But it’s restarted after every exit, even a successful one, so it did the job again.',
      fixes: [{ id: 'restart-on-failure', changes: { restartPolicy: 'onFailure' } }],
    };
  },
};
