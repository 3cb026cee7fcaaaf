import { formatMsInWords } from '#common/format/duration.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { StageAction } from '#engine/simulation/scenarios/types.ts';
import { deployAction } from '../../common/model/plannedStop.ts';
import { poisonNextJob } from '../../common/model/poison.ts';
import { MAX_CONSUMERS } from './parameters.ts';
import { getDownConsumers, getGroup, getLiveConsumers, getStoppableConsumers } from './queries.ts';
import type { Streams, View } from './types.ts';

const PAUSE_MS = 10_000;

/** A fault shows most on the consumer with the most uncommitted records. */
function getBusiestConsumer(view: View): string | undefined {
  const candidates = getLiveConsumers(view)
    .filter(({ status }) => status === 'up')
    .map(({ address, data }) => ({
      address,
      uncommitted: data?.partitions.reduce((sum, { position, committed }) => sum + position - committed, 0) ?? 0,
    }));
  return candidates.sort((a, b) => b.uncommitted - a.uncommitted)[0]?.address;
}

/** The buttons and sliders on the stage. */
export const streamsActions: readonly StageAction<Streams>[] = [
  {
    id: 'kill-consumer',
    kind: 'press',
    label: 'Kill a consumer',
    icon: 'kill',
    sentence: 'The consumer with the most uncommitted records crashes.',
    key: 'K',
    getDisabledReason: () => 'No consumer is running.',
    command(view) {
      const target = getBusiestConsumer(view);
      return target === undefined ? undefined : { do: 'crash', target };
    },
  },
  {
    id: 'restart-consumer',
    kind: 'press',
    label: 'Restart a consumer',
    icon: 'add',
    sentence: 'The first consumer that isn’t running starts again.',
    getDisabledReason: () => 'No consumer is down.',
    command(view) {
      const target = getDownConsumers(view)[0]?.address;
      return target === undefined ? undefined : { do: 'restart', target };
    },
  },
  {
    id: 'add-consumer',
    kind: 'press',
    label: 'Add a consumer',
    icon: 'add',
    sentence: 'One more consumer joins the group.',
    getDisabledReason: () => `You can’t have more than ${MAX_CONSUMERS} consumers.`,
    command: ({ parameters: { consumers } }) =>
      consumers < MAX_CONSUMERS ? { do: 'set', parameter: 'consumers', value: consumers + 1 } : undefined,
  },
  {
    id: 'jobs',
    kind: 'parameter',
    parameter: 'arrivalRatePerSecond',
    label: 'Uploads',
    icon: 'add',
    sentence: 'How many records are produced each second.',
  },
  {
    id: 'pause-consumer',
    kind: 'press',
    label: 'Freeze a consumer',
    icon: 'pause',
    sentence: `The consumer with the most uncommitted records freezes for ${formatMsInWords(PAUSE_MS)}.`,
    getDisabledReason: () => 'No consumer is running.',
    command(view) {
      const target = getBusiestConsumer(view);
      return target === undefined ? undefined : { do: 'pause', target, forMs: PAUSE_MS };
    },
  },
  { ...deployAction, sentence: 'Stops each consumer in turn and restarts it with a new version.' },
  {
    id: 'stop-all',
    kind: 'press',
    label: 'Stop all',
    icon: 'outage',
    sentence: 'Stops all consumers cleanly, or starts them again.',
    getCurrentLabel: (view) => (getStoppableConsumers(view).length > 0 ? 'Stop all' : 'Start all'),
    getDisabledReason: () => 'The consumers haven’t all stopped yet.',
    command(view) {
      if (getStoppableConsumers(view).length > 0) return { do: 'stopAll' };
      return getLiveConsumers(view).length === 0 ? { do: 'startAll' } : undefined;
    },
  },
  {
    id: 'reset-offsets',
    kind: 'press',
    label: 'Reset offsets',
    icon: 'redrive',
    sentence: 'The group will read every log from its start. Stop all consumers first, and wait until they have left.',
    getDisabledReason: (view) =>
      getLiveConsumers(view).length > 0
        ? 'All consumers have to stop first.'
        : 'The group still has a member, so wait until it’s removed.',
    command: (view) =>
      getGroup(view).members.length === 0 && getLiveConsumers(view).length === 0 ? { do: 'resetOffsets' } : undefined,
  },
  {
    id: 'poison-next',
    kind: 'press',
    label: 'Poison a record',
    icon: 'fail',
    sentence: 'Makes the next record a poison message, which fails when it’s processed.',
    getDisabledReason: () => 'This run has had too many records to poison another. Restart it first.',
    command: (view) => poisonNextJob(view.parameters.poisonItems, getProcess(view, 'producer')?.disk),
  },
];
