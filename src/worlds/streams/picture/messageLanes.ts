import type { LaneDescription } from '#engine/scene/spaceTime/laneWorld.ts';
import { BROKER } from '../../common/model/addresses.ts';
import {
  ANSWER_LEGEND_ENTRY,
  getWorkingStatus,
  JOB_LEGEND_ENTRY,
  shortName,
} from '../../common/picture/laneHelpers.ts';
import { COORDINATOR } from '../model/protocol/constants.ts';
import { getCurrentRecord } from '../model/protocol/consumer.ts';
import type { Streams } from '../model/types.ts';

/** The lanes of the Messages view. */
export const lanes: LaneDescription<Streams> = {
  shortName: (address, view) =>
    address === COORDINATOR && view?.parameters.ownership === 'leases'
      ? 'leases'
      : address === BROKER
        ? 'broker'
        : shortName(address, view),
  getStatus({ kind, state, data }) {
    if (data === undefined) return undefined;
    if (kind === 'coordinator')
      return data.group.isRebalancing
        ? { labels: [`rebalance for generation ${data.group.generation + 1}`, 'rebalance'], tone: 'suspect' }
        : undefined;
    if (kind !== 'consumer') return undefined;
    if (state === 'joining')
      return {
        labels: [data.pendingJoin?.kind === 'renewLeases' ? 'asks for leases' : 'waits for the rebalance', 'waits'],
        tone: 'suspect',
      };
    return getWorkingStatus(getCurrentRecord(data)?.itemId, 'record');
  },
  legend: [
    { ...JOB_LEGEND_ENTRY, label: 'record' },
    { appearance: { form: 'ballot' }, label: 'commit' },
    { appearance: { form: 'diamond' }, label: 'join, leave' },
    { appearance: { form: 'diamond', isHollow: true }, label: 'assignment' },
    { appearance: { form: 'ballot', isHollow: true, isRefused: true }, label: 'refusal' },
    { appearance: { form: 'dot', isMinor: true }, label: 'heartbeat' },
    { ...ANSWER_LEGEND_ENTRY, label: 'fetch, answer' },
  ],
};
