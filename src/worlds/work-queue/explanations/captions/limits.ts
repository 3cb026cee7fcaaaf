import { formatCounted } from '#common/format/format.ts';
import { type CaptionRule, createRuleBuilder, Priority } from '#engine/narration/captionRule.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import { BROKER } from '../../../common/model/addresses.ts';
import { isFair } from '../../model/parameters.ts';
import { formatCallRate } from '../../model/protocol/formatReason.ts';
import type { WorkQueue } from '../../model/types.ts';
import { nameJob } from './jobNames.ts';

/* Captions about rate limits, and about a bulk import. */

const rule = createRuleBuilder<WorkQueue>();

export const limitRules: readonly CaptionRule[] = [
  rule({
    id: 'bulkImport',
    on: ['itemCreated'],
    priority: ({ data }) => (data.isBulk ? Priority.High : undefined),
    format: (_, __, { length }) => ({
      text: `One tenant started an import of ${formatCounted(length, 'job')}. They are the grey cards.`,
    }),
  }),
  rule({
    id: 'overRate',
    on: ['callArrived'],
    maxCount: 1,
    priority: ({ data }) => (data.isOverRate ? Priority.Key : undefined),
    format: ({ data }, run) => ({
      text: `The call for ${nameJob(data.itemId, run)} got a 429: the photo store allows ${formatCallRate(run.parameters.dependencyRatePerSecond)}.`,
      holds: run.untilNext('parameterChanged'),
      past: `The call for ${nameJob(data.itemId, run)} got a 429.`,
    }),
  }),
  rule({
    id: 'waitedForToken',
    on: ['timerFired'],
    maxCount: 1,
    priority: ({ data }, run) =>
      data.name === 'token:next' && run.parameters.dispatchRatePerSecond > 0 ? Priority.High : undefined,
    format: () => ({ text: 'The queue had used up its tokens. Each delivery takes one, so jobs had to wait.' }),
  }),
  rule({
    id: 'overtookImport',
    on: ['itemDelivered'],
    maxCount: 1,
    priority({ data: { messageId } }, { view, parameters }) {
      const queue = isFair(parameters) ? getProcess(view, BROKER)?.data : undefined;
      const front = queue?.messages.get(queue.readyQueue.front ?? 0);
      const isQuiet = queue?.messages.get(messageId)?.item.isBulk === undefined;
      return isQuiet && front?.item.isBulk && front.messageId < messageId ? Priority.High : undefined;
    },
    format: ({ data }) => ({ text: `Job ${data.itemId} belongs to another tenant, so it overtook the import.` }),
  }),
];
