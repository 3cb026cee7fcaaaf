import type { Address } from '#engine/simulation/kernel/types.ts';
import type { Metric } from '#engine/simulation/metrics/metric.ts';
import type { AppReply } from '../protocol/messages.ts';
import { getApp } from '../queries.ts';
import type { SharedState } from '../types.ts';

/** An app went back from one line to an earlier one, after the reply to request `seq`. The first retry is attempt 2. */
export type LikeRetry = Readonly<{ from: number; to: number; seq: number; reply: AppReply; attempt: number }>;
export type LikeRetries = { readonly [app: Address]: LikeRetry | undefined };

/** Each app's latest retry, until it begins another like. */
export const likeRetries: Metric<LikeRetries, SharedState, 'stateEntered' | 'likeStarted'> = {
  id: 'likeRetries',
  entryKinds: ['stateEntered', 'likeStarted'],
  start: {},
  step(retries, { kind, address }, view) {
    if (view.parameters.task !== 'count') return retries;
    const known = retries[address];
    const { lineIndex, results } = getApp(view, address)?.data ?? {};
    const last = results?.at(-1);
    const hasRestarted = lineIndex === undefined && results?.length === 0;
    if (kind === 'likeStarted' || hasRestarted) return known ? { ...retries, [address]: undefined } : retries;
    const hasGoneBack = last !== undefined && lineIndex !== undefined && lineIndex <= last.lineIndex;
    if (!hasGoneBack || last.seq === known?.seq) return retries;
    const attempt = (known?.attempt ?? 1) + 1;
    return {
      ...retries,
      [address]: { from: last.lineIndex, to: lineIndex, seq: last.seq, reply: last.reply, attempt },
    };
  },
  getValues: () => [],
};
