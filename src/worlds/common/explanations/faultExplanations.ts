import { formatFactor } from '#common/format/inWords.ts';
import { findDropFault, findProcessFault } from '#engine/narration/activeFaults.ts';
import { findArrival } from '#engine/narration/impediments.ts';
import { getStatedLossRate } from '#engine/narration/lostContact.ts';
import { findPendingSignal, findSignal } from '#engine/narration/plannedStops.ts';
import { cite, type ExplanationSentence, type RunHistory } from '#engine/narration/runHistory.ts';
import { findRecovery } from '#engine/narration/timelineQueries.ts';
import { timeLink } from '#engine/narration/wording.ts';
import type { Address, KernelEntry, TraceEntry } from '#engine/simulation/kernel/types.ts';

/* Finds the faults that were active during a part of a run. Periods are given as entry ids, inclusive. */

export type Sentences = readonly (ExplanationSentence | undefined)[];

/** As an entry id: the time of the question. */
export const NOW = Number.POSITIVE_INFINITY;

export const UNKNOWN_CAUSE = cite('The run doesn’t show the cause.');

export const formatPercent = (probability: number): string => `${Number((probability * 100).toPrecision(3))}%`;

export function explainDowntime(
  address: Address,
  run: RunHistory,
  fromId: number,
  toId = fromId,
): ExplanationSentence | undefined {
  const fault = findProcessFault(address, run, fromId, toId);
  return fault && run.explainFault(fault);
}

/** Why a process went down: the crash, or else the exit or kill and then the signal. `role` is as in `explainFault`. */
export function explainDown(down: KernelEntry<'crashed'>, run: RunHistory, role?: string): Sentences {
  const signal = findSignal(down, run);
  return [run.explainFault(down, role), signal && run.explainFault(signal)];
}

/** The signal that a process was draining for at an entry id, if any. */
export function explainDraining(address: Address, run: RunHistory, untilId = NOW): ExplanationSentence | undefined {
  const signal = findPendingSignal(address, run, untilId);
  return signal && run.explainFault(signal);
}

/** The latest slowdown of a process in the period, and the entry that ended it, if any has. */
export function findSlowdown(address: Address, run: RunHistory, fromId: number, toId = fromId) {
  const start = run.last('slowed', (entry) => entry.address === address && entry.id <= toId && entry.data.factor > 1);
  if (start === undefined) return undefined;
  const end = findRecovery(run.timeline, start);
  return end === undefined || end.id > fromId ? { start, end, factor: start.data.factor } : undefined;
}

/** "has needed 4 times as long for everything since 9 s", for the latest slowdown in the period. */
export function describeSlowdown(address: Address, run: RunHistory, fromId: number, toId = fromId) {
  const slowdown = findSlowdown(address, run, fromId, toId);
  if (slowdown === undefined) return undefined;
  const start = run.drags.skipPassingValue(slowdown.start);
  const end = findRecovery(run.timeline, start);
  const [verb, period] =
    end === undefined
      ? ['has needed', `since {${start.atMicros}}`]
      : ['needed', `from {${start.atMicros}} until {${end.atMicros}}`];
  return { clause: `${verb} ${formatFactor(start.data.factor)} as long for everything ${period}`, start, end };
}

export function explainSlowdown(
  address: Address,
  run: RunHistory,
  fromId: number,
  toId = fromId,
): ExplanationSentence | undefined {
  const slowdown = describeSlowdown(address, run, fromId, toId);
  return slowdown && cite(`${run.capitalisedName(address)} ${slowdown.clause}.`, slowdown.start, slowdown.end);
}

/** Why a message was dropped, from the reason that the kernel recorded. */
export function explainDrop(dropped: KernelEntry<'messageDropped'>, run: RunHistory): ExplanationSentence | undefined {
  const { id, address, data } = dropped;
  switch (data.reason) {
    case 'recipientDown':
      return explainDowntime(address, run, id);
    case 'noSuchRecipient': {
      const left = run.last('left', (entry) => entry.address === address && entry.id < id);
      return left && cite(`${run.capitalisedName(address)} had left ${timeLink(left)}.`, left);
    }
    case 'byHand':
      return cite('That message was dropped.', dropped);
    case 'lost': {
      const probability = getStatedLossRate(run, id);
      if (probability === 0) return undefined;
      return cite(`The network was losing ${formatPercent(probability)} of the messages.`, dropped);
    }
    default: {
      const fault = findDropFault(dropped, run);
      return fault && run.explainFault(fault);
    }
  }
}

/** The drop of a sent message, unless a copy of it arrived. */
export function findDrop(sent: TraceEntry, run: RunHistory): KernelEntry<'messageDropped'> | undefined {
  const arrival = findArrival(sent, run);
  return arrival?.kind === 'messageDropped' ? arrival : undefined;
}
