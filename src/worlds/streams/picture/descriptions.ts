import { formatCounted } from '#common/format/format.ts';
import { capitalize } from '#common/utils/text.ts';
import type { NodeDescription } from '#engine/scene/sceneDescription.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import { getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { BROKER, RESULT_STORE } from '../../common/model/addresses.ts';
import { getStoreName } from '../../common/model/plainJobs.ts';
import { getAlbumPile, toAlbumNote } from '../../common/picture/album.ts';
import {
  describeProcessStatus,
  formatAlbumJobs,
  formatJobIds,
  getDisplayName,
} from '../../common/picture/sceneHelpers.ts';
import { usesLeases } from '../model/parameters.ts';
import { COORDINATOR } from '../model/protocol/constants.ts';
import { getCommittedOffset } from '../model/protocol/coordinator.ts';
import { formatPartition } from '../model/protocol/records.ts';
import { getGroup, getLag, getTopics } from '../model/queries.ts';
import { getShownPartitions, PRODUCER } from './arrangement.ts';
import { type Context, getActivity, getAwaited, getConsumerProps, getGroupProps } from './consumerProps.ts';
import { getForecast } from './forecast.ts';
import { getOwnership } from './ownership.ts';
import { getTotals, ignoresRepeats } from './recordProps.ts';
import { describeReader } from './topicProps.ts';

const formatRecords = (ids: Iterable<number>): string => {
  const sorted = [...ids].sort((a, b) => a - b);
  return formatJobIds(sorted, sorted.length, 'record');
};

/** What the picture says about a process, for screen readers and the table view. */
export function describeNode(address: Address, context: Context): NodeDescription {
  const { view } = context;
  const withStatus = (activity: string) => describeProcessStatus(view.process(address)!, activity);
  switch (address) {
    case PRODUCER:
      return {
        name: 'Producer',
        state: withStatus('sending each record to its key’s partition'),
        holds: '',
      };
    case BROKER: {
      const partitions = getShownPartitions(view).map((partition) => {
        const [reader] = describeReader(partition, getOwnership(view, partition), context).labels;
        const committed = getCommittedOffset(getGroup(view), partition);
        return `${capitalize(formatPartition(partition))} is committed up to offset ${committed}, with a lag of ${getLag(view, partition)}. ${capitalize(reader!)}`;
      });
      const { size } = getTopics(view).deadLetters;
      return {
        name: 'Broker',
        state: partitions.join('. '),
        holds: size === 0 ? '' : formatCounted(size, 'dead letter'),
      };
    }
    case COORDINATOR: {
      const { state } = getGroupProps(view);
      if (usesLeases(view.parameters)) {
        const held = getGroup(view).members.flatMap(({ partitions }) => partitions);
        return { name: 'Lease store', state: withStatus(state[0]!), holds: formatCounted(held.length, 'lease') };
      }
      const { generation, isRebalancing } = getGroup(view);
      const generations = isRebalancing
        ? `from generation ${generation} to ${generation + 1}`
        : `in generation ${generation}`;
      const awaited = getAwaited(view).map(formatAddress).join(', ');
      return {
        name: 'Coordinator',
        state: `${withStatus(`the group is ${state[0]}`)} ${generations}${awaited && `, waiting for ${awaited}`}`,
        holds: formatCounted(getGroup(view).members.length, 'member'),
      };
    }
    case RESULT_STORE:
      return describeAlbum(context);
    default:
      return describeConsumer(address, context);
  }
}

function describeAlbum(context: Context): NodeDescription {
  const { view } = context;
  const { tracker } = getTotals(context);
  const { again, doomed } = getForecast(view, tracker);
  const summary = getAlbumPile(getStoreName(view, context.terms), view);
  const parts = [
    describeProcessStatus(view.process(RESULT_STORE)!, formatCounted(summary.count, 'record')),
    toAlbumNote(summary)?.labels[0],
    again.size > 0 &&
      `${formatRecords(again)} will ${ignoresRepeats(view) ? 'be repeated but ignored' : 'be processed again'}`,
    doomed.size > 0 && `${formatRecords(doomed)} will be lost`,
    tracker.lost.size > 0 && `${tracker.lost.size} lost`,
  ];
  const holds = formatAlbumJobs(context, 'record');
  return { name: capitalize(getStoreName(view, context.terms)), state: parts.filter(Boolean).join(', '), holds };
}

function describeConsumer(address: Address, context: Context): NodeDescription {
  const { job, note } = getConsumerProps(address, context);
  const consumer = getProcess(context.view, 'consumer', address)!;
  const { data, status } = consumer;
  const { labels, spoken: activity = labels[0] } = getActivity(consumer, context.view);
  const object =
    job === undefined ? '' : `${status !== 'up' ? ' with' : activity === 'working' ? ' on' : ''} record ${job.id}`;
  return {
    name: getDisplayName(address),
    state: `${activity}${object}${note === undefined ? '' : `, ${note.lines.join(' ')}`}`,
    holds: data?.partitions.map(({ partition }) => formatPartition(partition)).join(', ') ?? '',
    ...(job && { jobId: job.id }),
  };
}
