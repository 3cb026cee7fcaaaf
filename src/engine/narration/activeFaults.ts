import { TRUE_RATE_PPM } from '../simulation/kernel/processClock.ts';
import type { Address, KernelEntry, Micros, WorldTypes } from '../simulation/kernel/types.ts';
import type { RunHistory } from './runHistory.ts';
import { findRecovery, getActiveFaults } from './timelineQueries.ts';

/*
 * The faults and settings that were in force at one point of a run. A point is an entry id, and defaults to the end of the
 * known history.
 */

export type ProcessFault = KernelEntry<'crashed' | 'paused'>;
export type NetworkFault = KernelEntry<'partitioned' | 'linkCut'>;
export type SlowLink = KernelEntry<'linkSlowed'>;
export type FaultEntry = ProcessFault | NetworkFault;

const END = Number.POSITIVE_INFINITY;

/** The id of the last entry up to a time. */
export const getEntryIdAt = (run: RunHistory, atMicros: Micros): number =>
  run.recorded.entries.findLast((entry) => entry.atMicros <= atMicros)?.id ?? 0;

export const getParametersAt = <W extends WorldTypes>(run: RunHistory<W>, untilId: number): W['params'] =>
  run
    .all('parameterChanged', ({ id }) => id <= untilId)
    .reduce<W['params']>((parameters, { data }) => Object.assign(parameters, { [data.name]: data.value }), {
      ...run.recorded.scenario.parameters,
    });

/** The latest crash, planned stop or pause that kept a process from working at a point, or at some time between two. */
export function findProcessFault(
  address: Address,
  run: RunHistory,
  fromId = END,
  toId = fromId,
): ProcessFault | undefined {
  const fault = run.last(['crashed', 'paused'], (entry) => entry.address === address && entry.id <= toId);
  const recovery = fault && findRecovery(run.timeline, fault);
  return recovery === undefined || recovery.id > fromId ? fault : undefined;
}

export function appliesTo({ kind, data }: NetworkFault | SlowLink, from: Address, to: Address): boolean {
  if (kind !== 'partitioned')
    return (data.from === from && data.to === to) || (data.bothWays && data.from === to && data.to === from);
  const [fromSide, toSide] = [from, to].map((address) => data.sides.find((side) => side.includes(address)));
  return fromSide !== undefined && toSide !== undefined && fromSide !== toSide;
}

const getNetworkFaults = (run: RunHistory, untilId: number): readonly NetworkFault[] =>
  getActiveFaults(run.timeline, ['partitioned', 'linkCut'], untilId);

const getFaultsBetween = (a: Address, b: Address, run: RunHistory, untilId: number): readonly NetworkFault[] =>
  getNetworkFaults(run, untilId).filter((fault) => appliesTo(fault, a, b) || appliesTo(fault, b, a));

/** The partition or cut link that blocks messages in one direction. */
export const findBlockingFault = (
  from: Address,
  to: Address,
  run: RunHistory,
  untilId = END,
): NetworkFault | undefined => getNetworkFaults(run, untilId).findLast((fault) => appliesTo(fault, from, to));

/** The partition or cut link that blocks messages in at least one direction. */
export const findNetworkFault = (a: Address, b: Address, run: RunHistory, untilId = END): NetworkFault | undefined =>
  getFaultsBetween(a, b, run, untilId).at(-1);

/** What keeps a caller from getting a reply: the callee is down or paused, or the network blocks them. */
export const findFault = (caller: Address, callee: Address, run: RunHistory, untilId = END): FaultEntry | undefined =>
  findProcessFault(callee, run, untilId) ?? findNetworkFault(caller, callee, run, untilId);

/** Every fault that keeps a caller from getting a reply. */
export function findFaults(caller: Address, callee: Address, run: RunHistory, untilId = END): readonly FaultEntry[] {
  const outage = findProcessFault(callee, run, untilId);
  return [...(outage ? [outage] : []), ...getFaultsBetween(caller, callee, run, untilId)];
}

/** The slow links that delay messages in one direction. */
export const findSlowLinks = (from: Address, to: Address, run: RunHistory, untilId = END): readonly SlowLink[] =>
  getActiveFaults(run.timeline, ['linkSlowed'], untilId).filter((fault) => appliesTo(fault, from, to));

/** The crash, partition or cut link that dropped a message. */
export function findDropFault(
  { id, address, data }: KernelEntry<'messageDropped'>,
  run: RunHistory,
): FaultEntry | undefined {
  if (data.reason === 'recipientDown')
    return run.last('crashed', (crash) => crash.address === address && crash.id < id);
  return getNetworkFaults(run, id).find((fault) => fault.data.id === data.rule);
}

/** `rate` is 1 for a correct clock. `skew` is the entry that set it. */
export type ClockSkew = { readonly rate: number; readonly skew: KernelEntry<'skewed'> | undefined };

export function getClock(address: Address, run: RunHistory, untilId = END): ClockSkew {
  const skew = run.last(
    'skewed',
    (entry) => entry.address === address && entry.id <= untilId && entry.data.ratePpm !== undefined,
  );
  return { rate: (skew?.data.ratePpm ?? TRUE_RATE_PPM) / TRUE_RATE_PPM, skew };
}
