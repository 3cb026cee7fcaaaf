import { formatCounted } from '#common/format/format.ts';
import { formatTimes } from '#common/format/inWords.ts';
import { FACT_SEVERITY, type ResultFact } from '#engine/scene/result/fact.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { hasReplica, type Params } from '../../model/parameters.ts';
import { WEB_APP } from '../../model/protocol/constants.ts';
import type { AnyEntry, Entry } from '../../model/types.ts';
import { getCommittedWord } from '../vocabulary.ts';

/** What became of each job: who sent it, and who did it, skipped it or forgot it. */
export function getJobFacts(trace: readonly AnyEntry[], product: string, parameters: Params): ResultFact[] {
  const sends = new Map<number, number>();
  const results = new Map<number, number>();
  for (const { kind, data } of trace) if (kind === 'effectApplied') results.set(data.itemId, data.times);
  const facts = trace.flatMap((entry): ResultFact | ResultFact[] => {
    const fromMicros = entry.atMicros;
    if (entry.kind === 'jobSkipped') return describeSkip(entry, sends.get(entry.data.itemId) ?? 0, parameters);
    if (entry.kind === 'exited') {
      const label = `exit 0, ${entry.data.isRestarted ? 'restarts' : 'stays stopped'}`;
      return { kind: 'exit', process: entry.address, fromMicros, label, shortLabel: 'exit 0', tone: 'neutral' };
    }
    if (entry.kind !== 'jobQueued' && entry.kind !== 'effectApplied') return [];
    const { by: process, itemId: job } = entry.data;
    const at = { process, job, fromMicros };
    if (entry.kind === 'jobQueued') {
      sends.set(job, (sends.get(job) ?? 0) + 1);
      return sends.get(job) === 1
        ? { ...at, kind: 'send', label: `sends job ${job}`, tone: 'waiting' }
        : { ...at, kind: 'resend', label: `sends job ${job} again`, shortLabel: 'sends it again', tone: 'duplicate' };
    }
    const work = { ...at, label: `makes the ${product}`, shortLabel: 'does the job' };
    const times = formatTimes(results.get(job)!);
    if (entry.data.times === 1)
      return { ...work, kind: 'result', tone: 'working', sentence: `Job ${job} was done ${times}.` };
    const sentence = `Job ${job} was ${(sends.get(job) ?? 0) > 1 ? 'sent again and ' : ''}done ${times}.`;
    return { ...work, kind: 'repeat', label: 'makes it again', tone: 'duplicate', sentence };
  });
  return [...facts, ...getUnsentJobs(trace, parameters)];
}

/** How many results were stored, including duplicates. */
export function getProductTotal(trace: readonly AnyEntry[], untilMicros: Micros, product: string): ResultFact[] {
  const results = trace.filter((entry) => entry.kind === 'effectApplied');
  if (results.length === 0) return [];
  const tone = results.some(({ data }) => data.times > 1) ? 'duplicate' : 'working';
  const result = formatCounted(results.length, product);
  return [{ kind: 'products', result, label: 'in all', tone, shape: 'total', fromMicros: untilMicros }];
}

function describeSkip(
  { address, atMicros, data: { itemId: job, reason } }: Entry<'jobSkipped'>,
  sends: number,
  parameters: Params,
): ResultFact {
  const at = { process: address, fromMicros: atMicros };
  if (reason === 'claimed') return { ...at, job, kind: 'skip', label: `leaves job ${job}`, tone: 'working' };
  if (reason === 'inInbox') {
    const sentence = `Job ${job} was ${sends > 1 ? `sent ${formatTimes(sends)}` : 'delivered again'}, and done once.`;
    return { ...at, job, kind: 'skippedRepeat', label: `skips job ${job}`, tone: 'working', sentence };
  }
  const sentence = hasReplica(parameters)
    ? `The worker asked a copy that didn’t have row ${job}.`
    : `Job ${job} reached the worker without its row.`;
  return {
    ...at,
    job,
    kind: 'drop',
    label: `drops job ${job}`,
    tone: 'failed',
    shape: 'cross',
    sentence,
    severity: FACT_SEVERITY.serious,
  };
}

/** The uploads whose row is committed, and whose job the web app had neither sent nor saved when it crashed. */
function getUnsentJobs(trace: readonly AnyEntry[], parameters: Params): ResultFact[] {
  const committed = new Map<number, Micros>();
  const handedOn = new Set<number>();
  const crashes: Micros[] = [];
  const inserted = new Map<number, Micros>();
  for (const { kind, data, address, atMicros } of trace) {
    if (kind === 'crashed' && address === WEB_APP) crashes.push(atMicros);
    else if (kind === 'messageSent' && data.message.kind === 'sendJob') handedOn.add(data.message.itemId);
    else if (
      kind === 'statementExecuted' &&
      data.by === WEB_APP &&
      data.itemId !== undefined &&
      !committed.has(data.itemId)
    )
      inserted.set(data.itemId, atMicros);
    else if (kind === 'rowCommitted' && data.by === WEB_APP && data.itemId !== undefined) {
      if (data.table === 'outbox') handedOn.add(data.itemId);
      else committed.set(data.itemId, atMicros);
    }
  }
  return [...committed].flatMap(([job, committedMicros]): ResultFact | ResultFact[] => {
    const crashMicros = crashes.find((atMicros) => atMicros >= (inserted.get(job) ?? committedMicros));
    if (crashMicros === undefined || handedOn.has(job)) return [];
    const sentence = `The row is ${getCommittedWord(parameters)}, but job ${job} was never sent.`;
    const fromMicros = Math.max(crashMicros, committedMicros);
    return {
      kind: 'unsent',
      process: WEB_APP,
      job,
      label: `never sends job ${job}`,
      tone: 'failed',
      shape: 'cross',
      fromMicros,
      sentence,
      severity: FACT_SEVERITY.serious,
    };
  });
}
