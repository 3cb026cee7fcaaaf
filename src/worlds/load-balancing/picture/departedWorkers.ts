import { getPartitionSides } from '#engine/scene/partitionGroups.ts';
import type { LaneWorkerProps } from '#engine/scene/shapes/laneWorker.ts';
import { formatAddress } from '#engine/simulation/kernel/addresses.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import { hasNodes } from '../model/parameters.ts';
import { getWorkerNumber } from '../model/protocol/index.ts';
import type { Context } from './clusterProps.ts';
import { getLaneProps, getTotals } from './laneProps.ts';
import { isStillRouted } from './routingState.ts';

/* A worker that was scaled in keeps its lane while jobs still go there, and for a while after one has failed there. */

const CASUALTY_VISIBLE_MICROS: Micros = 3_000_000;

/** Until when a worker's last casualty is shown. Undefined if that is over. */
export function findCasualtyExpiryMicros(address: Address, { view, fold }: Context): Micros | undefined {
  const casualties = getTotals(fold).tracker.casualties.get(address);
  if (casualties === undefined) return undefined;
  const untilMicros = casualties.lastMicros + CASUALTY_VISIBLE_MICROS;
  return view.nowMicros < untilMicros ? untilMicros : undefined;
}

export function listDepartedWorkers(context: Context): readonly Address[] {
  const { view, fold } = context;
  // Nodes have no lanes, and a partition's islands hold only processes.
  if (hasNodes(view.parameters) || getPartitionSides(view).length > 1) return [];
  const isShown = (address: Address) =>
    isStillRouted(getWorkerNumber(address), view) || findCasualtyExpiryMicros(address, context) !== undefined;
  return [...getTotals(fold).workers.keys()].filter(
    (address) => view.process(address) === undefined && isShown(address),
  );
}

export const getDepartedProps = (address: Address, context: Context): LaneWorkerProps => ({
  ...getLaneProps(address, context),
  notes: [{ labels: ['removed'], tone: 'failed' }],
  tone: 'failed',
  queue: [],
  holdsCasualty: true,
});

/** "worker 3 was removed (1 failed)". */
export function describeDeparted(address: Address, context: Context): string {
  const { status, casualties } = getLaneProps(address, context);
  const details = [status, casualties].flatMap((note) => note?.labels[0] ?? []);
  const removal = `${formatAddress(address)} was removed`;
  return details.length === 0 ? removal : `${removal} (${details.join(', ')})`;
}
