import { Priority } from '#engine/narration/captionRule.ts';
import { formatOrdinal } from '#engine/narration/wording.ts';
import { hasRestartPolicy, isCounting } from '../../model/parameters.ts';
import { isAbort } from '../likeCommits.ts';
import { hasTransactionFunction } from '../vocabulary.ts';
import { rule } from './context.ts';

/** Code that runs again: a transaction after its abort or a lost connection, and a container after its exit. */
export const rerunRules = [
  rule({
    id: 'aborted',
    on: ['statementExecuted'],
    priority(entry, { view: { parameters } }) {
      if (!isAbort(entry) || !hasTransactionFunction(parameters)) return undefined;
      const isHarmless = parameters.notifying === 'afterCommit';
      return isHarmless && !parameters.byHand ? Priority.Normal : Priority.Key;
    },
    format: ({ id, data }, run) => ({
      text: `${run.subject(data.by)}’s transaction was aborted. Its whole function has to run again.`,
      about: { kind: 'entry', id },
    }),
  }),
  rule({
    id: 'emailSent',
    on: ['effectApplied'],
    isRoutine: ({ data }) => data.times === 1,
    priority({ data }, run) {
      if (!isCounting(run.view.parameters)) return undefined;
      const { byHand, notifying, apps } = run.view.parameters;
      if (byHand || data.times > 1) return Priority.Key;
      // The last app loses the first race, so its email is the one to follow.
      if (data.itemId !== apps) return Priority.Normal;
      return notifying === 'inTransaction' ? Priority.Key : Priority.High;
    },
    format({ data: { by, itemId, times } }, run) {
      const app = run.subject(by);
      if (times > 1)
        return {
          text: `${app} sent the same email a ${formatOrdinal(times)} time.`,
          about: { kind: 'job', id: itemId },
        };
      const order = run.view.parameters.notifying === 'afterCommit' ? 'after' : 'before';
      return { text: `${app} sent its email ${order} its commit.` };
    },
  }),
  rule({
    id: 'likeKeyFound',
    on: ['jobSkipped'],
    maxCount: 4,
    priority: (_, run) => (isCounting(run.view.parameters) ? Priority.Key : undefined),
    format: ({ id, address }, run) => ({
      text: `${run.subject(address)} found that the key existed, so it didn’t add the like again.`,
      about: { kind: 'entry', id },
    }),
  }),
  rule({
    id: 'exited',
    on: ['exited'],
    maxCount: 2,
    priority: () => Priority.Key,
    format: ({ address }, run) => ({ text: `${run.subject(address)} exited with code 0.` }),
  }),
  rule({
    id: 'startedAgain',
    on: ['slotDue'],
    priority({ address }, run) {
      const isRepeat = hasRestartPolicy(run.view.parameters) && run.last('exited', (exit) => exit.address === address);
      return isRepeat ? Priority.Key : undefined;
    },
    format: ({ address }, run) => ({ text: `${run.subject(address)} was restarted, although its job was done.` }),
  }),
];
