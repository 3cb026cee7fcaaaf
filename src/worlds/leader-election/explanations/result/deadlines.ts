import { formatMs } from '#common/format/duration.ts';
import type { ResultFact } from '#engine/scene/result/fact.ts';
import { TRUE_RATE_PPM } from '#engine/simulation/kernel/processClock.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Address, Micros } from '#engine/simulation/kernel/types.ts';
import type { Params } from '../../model/parameters.ts';
import type { Entry } from '../../model/types.ts';
import { endsLeadership } from './leadership.ts';

/** A timer fires within this time of its deadline, after rounding. */
const TOLERANCE_MICROS = 1_000;

/** Each renew deadline that has run out. It counts by the leader's clock, from sending the last request that was answered. */
export function getDeadlineFacts(trace: readonly Entry[], untilMicros: Micros, parameters: Params): ResultFact[] {
  const { strategy, renewDeadlineMs } = parameters;
  if (strategy !== 'lease') return [];
  const sentAt = new Map<string, Micros>();
  const starts = new Map<Address, Micros>();
  const ratesPpm = new Map<Address, number>();
  const facts: ResultFact[] = [];

  function close(process: Address, atMicros: Micros): void {
    const fromMicros = starts.get(process);
    if (fromMicros === undefined) return;
    starts.delete(process);
    const ratePpm = ratesPpm.get(process) ?? TRUE_RATE_PPM;
    const dueMicros = fromMicros + Math.round((msToMicros(renewDeadlineMs) * TRUE_RATE_PPM) / ratePpm);
    if (dueMicros > atMicros + TOLERANCE_MICROS) return;
    const length = formatMs(renewDeadlineMs);
    const labels =
      ratePpm < TRUE_RATE_PPM
        ? { label: `${length} by its slow clock`, shortLabel: `a slow ${length}` }
        : { label: length };
    const toMicros = Math.min(dueMicros, atMicros);
    facts.push({ kind: 'deadline', process, lane: 'deadline', ...labels, tone: 'active', fromMicros, toMicros });
  }

  for (const entry of trace) {
    const { address, atMicros } = entry;
    if (endsLeadership(entry)) close(address, atMicros);
    if (entry.kind === 'skewed' && entry.data.ratePpm !== undefined) ratesPpm.set(address, entry.data.ratePpm);
    if (entry.kind !== 'messageSent' && entry.kind !== 'messageDelivered') continue;
    const { message } = entry.data;
    if (entry.kind === 'messageSent' && (message.kind === 'acquire' || message.kind === 'renew'))
      sentAt.set(message.key, atMicros);
    if (entry.kind === 'messageDelivered' && (message.kind === 'granted' || message.kind === 'renewed'))
      starts.set(address, sentAt.get(message.key) ?? atMicros);
  }
  for (const process of starts.keys()) close(process, untilMicros);
  return facts;
}
