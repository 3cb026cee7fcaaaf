import { formatMs } from '#common/format/duration.ts';
import { TRUE_RATE_PPM } from '../simulation/kernel/processClock.ts';
import type { Address, KernelEntry, Micros, TraceEntry } from '../simulation/kernel/types.ts';
import { findDropFault, findSlowLinks, getEntryIdAt } from './activeFaults.ts';
import { cite, type ExplanationSentence, type RunHistory } from './runHistory.ts';
import { findRecovery } from './timelineQueries.ts';
import { timeLink } from './wording.ts';

/*
 * An impediment is something that kept a message from arriving in time. The search follows the message's path (the sender,
 * the network, the receiver) and collects every impediment on it, because faults overlap and more than one can matter.
 */

export type Period = { readonly sinceMicros: Micros; readonly untilMicros: Micros };

type Sent = KernelEntry<'messageSent'>;
type Drop = KernelEntry<'messageDropped'>;

/** A dropped message is kept as it is, so that losses on several links can be counted together. */
export type Impediment = ExplanationSentence | Drop;

/** An outage, delay or slowdown is an impediment only if it takes up this share of the period. */
const MIN_SHARE = 0.25;

export const getPeriodMs = ({ sinceMicros, untilMicros }: Period): number => (untilMicros - sinceMicros) / 1_000;

/** 0.3 → "30%". */
export const formatShare = (share: number): string => `${Number((share * 100).toFixed(1))}%`;

/** The share of a period that lies between two times. */
function getOverlapShare(period: Period, startMicros: Micros, endMicros = Number.POSITIVE_INFINITY): number {
  const micros = Math.min(endMicros, period.untilMicros) - Math.max(startMicros, period.sinceMicros);
  return micros <= 0 ? 0 : micros / (period.untilMicros - period.sinceMicros);
}

/** Whether a fault, which lasts until its `end` entry, takes up enough of a period to matter. */
export const isSignificant = (fault: TraceEntry, end: TraceEntry | undefined, period: Period): boolean =>
  getOverlapShare(period, fault.atMicros, end?.atMicros) >= MIN_SHARE;

/** The crashes and pauses of a process that took up much of a period, or lasted until its end. */
export function findOutages(address: Address, period: Period, run: RunHistory): readonly ExplanationSentence[] {
  return (['crashed', 'paused'] as const)
    .flatMap((kind) => run.all(kind, (fault) => fault.address === address && fault.atMicros <= period.untilMicros))
    .filter((fault) => {
      const end = findRecovery(run.timeline, fault);
      return end === undefined || end.atMicros > period.untilMicros || isSignificant(fault, end, period);
    })
    .map((fault) => run.explainFault(fault));
}

/** The slowdowns of a process under which a disk write, which usually takes `writeMs`, took up much of a period. */
export function findSlowDisk(
  address: Address,
  writeMs: number,
  period: Period,
  run: RunHistory,
): readonly ExplanationSentence[] {
  const slowdowns = run.all(
    'slowed',
    (entry) => entry.address === address && writeMs * (entry.data.factor - 1) >= MIN_SHARE * getPeriodMs(period),
  );
  return slowdowns
    .filter((slowdown) => {
      let end = findRecovery(run.timeline, slowdown);
      if (getOverlapShare(period, slowdown.atMicros, end?.atMicros) === 0) return false;
      // The disk stays slow when one slowdown replaces another.
      for (const next of slowdowns) if (next.id === end?.id) end = findRecovery(run.timeline, next);
      return isSignificant(slowdown, end, period);
    })
    .map((entry) => {
      const slowdown = run.drags.skipPassingValue(entry);
      const write = `a disk write took ${formatMs(writeMs * slowdown.data.factor)} instead of ${formatMs(writeMs)}`;
      return cite(`${run.capitalisedName(address)} became slow ${timeLink(slowdown)}: ${write}.`, slowdown);
    });
}

/** The change that made a process's clock run fast or slow during a period, even if it has been corrected since. */
export function findSkew(
  address: Address,
  direction: 'fast' | 'slow',
  period: Period,
  run: RunHistory,
): { readonly rate: number; readonly skew: TraceEntry } | undefined {
  const skews = run.all('skewed', (entry) => entry.address === address && entry.data.ratePpm !== undefined);
  return skews
    .flatMap((skew, index) => {
      const rate = skew.data.ratePpm! / TRUE_RATE_PPM;
      const share = getOverlapShare(period, skew.atMicros, skews[index + 1]?.atMicros);
      return share > 0 && (direction === 'fast' ? rate > 1 : rate < 1) ? [{ rate, skew }] : [];
    })
    .at(-1);
}

/** `consequence` follows "so": "its deadline came early". */
export function explainSkew(
  address: Address,
  direction: 'fast' | 'slow',
  consequence: string,
  period: Period,
  run: RunHistory,
): ExplanationSentence | undefined {
  const clock = findSkew(address, direction, period, run);
  if (clock === undefined) return undefined;
  const text = `The clock of ${run.name(address)} ran at ${formatShare(clock.rate)} speed, so ${consequence}.`;
  return cite(text, clock.skew);
}

type Arrival = KernelEntry<'messageDelivered' | 'messageDropped'>;

const arrivalsByRun = new WeakMap<RunHistory, ReadonlyMap<number, Arrival>>();

/** A message's first delivery, or else its drop; undefined while it is in flight. */
export function findArrival({ id }: TraceEntry, run: RunHistory): Arrival | undefined {
  const arrivals =
    arrivalsByRun.get(run) ??
    new Map<number, Arrival>([
      ...run.all('messageDropped').map((drop) => [drop.data.messageId, drop] as const),
      ...run
        .all('messageDelivered')
        .map((delivery) => [delivery.causeId, delivery] as const)
        .reverse(),
    ]);
  arrivalsByRun.set(run, arrivals);
  return arrivals.get(id);
}

/** The slow links and the delays that a message met. */
export function findDelays(sent: Sent, run: RunHistory): readonly ExplanationSentence[] {
  const link = (from: Address, to: Address) => `from ${run.name(from)} to ${run.name(to)}`;
  return [
    ...findSlowLinks(sent.address, sent.data.to, run, sent.id).map((fault) => {
      const { from, to, bothWays, byMicros } = fault.data;
      const ends = bothWays ? `between ${run.name(from)} and ${run.name(to)}` : link(from, to);
      return cite(`The link ${ends} became ${formatMs(byMicros / 1_000)} slower ${timeLink(fault)}.`, fault);
    }),
    ...run
      .all('messageDelayed', ({ data }) => data.messageId === sent.id)
      .map((delay) => {
        const span = formatMs(delay.data.byMicros / 1_000);
        return cite(
          `A message ${link(sent.address, sent.data.to)} was held back for ${span} ${timeLink(delay)}.`,
          delay,
        );
      }),
  ];
}

/**
 * What the network did to the messages on a link during a period. A message counts only if it could have made a difference
 * in time: `legs` is 2 for a request that needs a reply.
 */
function findNetworkImpediments(
  from: Address,
  to: Address,
  legs: number,
  period: Period,
  run: RunHistory,
): readonly Impediment[] {
  const latencyMicros = 1_000 * Number(run.setting('linkMs', getEntryIdAt(run, period.untilMicros)) ?? 0);
  const lastUsefulMicros = period.untilMicros - legs * latencyMicros;
  return run
    .all(
      'messageSent',
      ({ address, atMicros, data }) => address === from && data.to === to && atMicros <= lastUsefulMicros,
    )
    .flatMap((sent): readonly Impediment[] => {
      const arrival = findArrival(sent, run);
      const dueMicros = sent.atMicros + latencyMicros;
      if (arrival !== undefined && Math.max(arrival.atMicros, dueMicros) < period.sinceMicros) return [];
      if (arrival?.kind === 'messageDropped' && arrival.atMicros <= period.untilMicros) {
        const fault = findDropFault(arrival, run);
        return [fault === undefined ? arrival : run.explainFault(fault)];
      }
      const isLate =
        arrival === undefined ||
        arrival.atMicros > period.untilMicros ||
        getOverlapShare(period, dueMicros, arrival.atMicros) >= MIN_SHARE;
      return isLate ? findDelays(sent, run) : [];
    });
}

/** What kept one process's messages from another during a period. */
export const findImpediments = (from: Address, to: Address, period: Period, run: RunHistory): readonly Impediment[] => [
  ...findOutages(from, period, run),
  ...findNetworkImpediments(from, to, 1, period, run),
  ...findOutages(to, period, run),
];

/** What kept a caller's requests, or the replies to them, from arriving during a period. */
export const findRoundTripImpediments = (
  caller: Address,
  callee: Address,
  period: Period,
  run: RunHistory,
): readonly Impediment[] => [
  ...findNetworkImpediments(caller, callee, 2, period, run),
  ...findImpediments(callee, caller, period, run),
];
