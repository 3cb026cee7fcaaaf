import { Priority, unchanged } from '#engine/narration/captionRule.ts';
import { getCurrentLine } from '../../model/protocol/app.ts';
import { formatLine } from '../../model/protocol/programs.ts';
import { getApp, getDatabase } from '../../model/queries.ts';
import { rule, withTenses } from './context.ts';

/** The immediate answers to stepping by hand. Other rules tell what the line did. */
export const stepRules = [
  rule({
    id: 'stepped',
    on: ['commanded'],
    priority: ({ data }) => (data.command.do === 'step' ? Priority.Normal : undefined),
    format({ address }, run) {
      const { data, state } = getApp(run.view, address) ?? {};
      if (data === undefined || data.blockedBy !== undefined) return undefined;
      const line = formatLine(getCurrentLine(data), data.variables, run.view.parameters).at(-1);
      const isSameState = unchanged(() => {
        const app = getApp(run.view, address);
        return [app?.state, app?.data?.seq, app?.data?.queuedSteps];
      });
      const isQueued = data.queuedSteps > 0;
      if (!isQueued && state !== 'waiting' && state !== 'working') return undefined;
      return {
        text: `${run.subject(address)} ${isQueued ? 'is still busy, so this step has to wait' : `runs “${line}”`}.`,
        holds: () => run.isUp(address) && isSameState(),
        isProvisional: true,
      };
    },
  }),
  rule({
    id: 'stepIgnored',
    on: ['stepIgnored'],
    priority: () => Priority.Normal,
    format({ address, data: { holder } }, run) {
      const app = run.subject(address);
      if (holder === undefined)
        return withTenses(`${app} [has|had] no line to run.`, () => getApp(run.view, address)?.state === 'idle');
      const canStep = run.isUp(holder);
      const hint = canStep ? `[ Step ${run.name(holder)}.|]` : '';
      const isWaiting = () =>
        getDatabase(run.view).waiters.some((waiter) => waiter.connection === address && waiter.holder === holder);
      return withTenses(
        `${app} [is|was] still blocked by ${run.name(holder)}’s lock.${hint}`,
        () => run.isUp(address) && run.isUp(holder) === canStep && isWaiting(),
      );
    },
  }),
  rule({
    id: 'queueEmpty',
    on: ['messageDelivered'],
    priority({ address, data: { message } }, { view }) {
      if (!view.parameters.byHand || message.kind !== 'queueReply' || message.job) return undefined;
      // Only `takeJob` is a first line that talks to the queue.
      const result = getApp(view, address)?.data?.results.at(-1);
      return result?.lineIndex === 0 && result.seq === message.seq ? Priority.Key : undefined;
    },
    format: ({ address }, run) => ({ text: `${run.subject(address)} got no job from the queue.` }),
  }),
];
