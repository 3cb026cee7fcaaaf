import { cite, type ExplanationSentence, type RunHistory } from '#engine/narration/runHistory.ts';
import type { Reason } from '#engine/narration/why.ts';
import type { Address, TraceEntry } from '#engine/simulation/kernel/types.ts';
import { NOW, type Sentences } from '../../../common/explanations/faultExplanations.ts';
import type { Params } from '../../model/parameters.ts';
import { COORDINATOR } from '../../model/protocol/constants.ts';
import { findOffset, type Partition } from '../../model/protocol/records.ts';
import type { AnyEntry, Entry, Streams } from '../../model/types.ts';

/* Look-ups in the trace, and wording, that several answers share. */

export type StreamsHistory = RunHistory<Streams>;
export type StreamsReason = Reason<Streams>;

/** A point in the trace. */
export type Moment = Pick<TraceEntry, 'id' | 'atMicros'>;

export const isAboutRecord =
  (itemId: number) =>
  ({ data }: { readonly data: { readonly itemId: number } }): boolean =>
    data.itemId === itemId;

/** Matches a process's entries between two entry ids, exclusive. */
export const isAt =
  (process: Address, afterId = 0, beforeId = NOW) =>
  ({ address, id }: TraceEntry): boolean =>
    address === process && id > afterId && id < beforeId;

export const getPeriod = (from: TraceEntry, to: Pick<TraceEntry, 'atMicros'>) => ({
  sinceMicros: from.atMicros,
  untilMicros: to.atMicros,
});

/** The settings in force at an entry. */
export const getParametersAt = (untilId: number, run: StreamsHistory): Params => ({
  ...run.recorded.scenario.parameters,
  ...Object.fromEntries(
    run.all('parameterChanged', ({ id }) => id <= untilId).map(({ data }) => [data.name, data.value]),
  ),
});

export const findAppend = (itemId: number, run: StreamsHistory) => run.last('recordAppended', isAboutRecord(itemId));

/** A record's first result. */
export const findResult = (itemId: number, run: StreamsHistory) => run.first('effectApplied', isAboutRecord(itemId));

export const findForward = (
  itemId: number,
  to: Entry<'recordForwarded'>['data']['to'],
  run: StreamsHistory,
  beforeId = NOW,
) => run.last('recordForwarded', ({ id, data }) => id < beforeId && data.itemId === itemId && data.to === to);

/** The message whose delivery led to an entry. */
export function findMessageBehind(entry: AnyEntry, run: StreamsHistory): AnyEntry | undefined {
  const cause = run.get(entry.causeId);
  return cause === undefined || cause.kind === 'messageSent' ? cause : findMessageBehind(cause, run);
}

/** The entry that started the timer behind an entry. */
export function findTimerStart(entry: AnyEntry, run: StreamsHistory): AnyEntry {
  const fired = run.getCausalChain(entry).find(({ kind }) => kind === 'timerFired');
  return (fired && run.get(fired.causeId)) ?? entry;
}

/** The batch that a consumer had at one of its entries. */
export const findBatch = ({ address, id }: TraceEntry, run: StreamsHistory) =>
  run.last('batchFetched', isAt(address, 0, id));

/** When a consumer last took a partition on. */
export const findAssignment = (consumer: Address, partition: Partition, run: StreamsHistory, beforeId = NOW) =>
  run.last(
    'partitionsAssigned',
    (entry) => isAt(consumer, 0, beforeId)(entry) && findOffset(entry.data.offsets, partition) !== undefined,
  );

/** What last set a partition's committed offset. With `offset`, what last set it to that value. */
export const findOffsetChange = (partition: Partition, run: StreamsHistory, beforeId = NOW, offset?: number) =>
  run.last(['offsetsCommitted', 'offsetsReset', 'diskWiped'], (entry) => {
    if (!isAt(COORDINATOR, 0, beforeId)(entry)) return false;
    const value = entry.kind === 'diskWiped' ? 0 : findOffset(entry.data.offsets, partition);
    return value !== undefined && value === (offset ?? value);
  });

/** One step of an answer, made of several sentences. */
export function joinSentences(...sentences: Sentences): ExplanationSentence {
  const present = sentences.filter((sentence) => sentence !== undefined);
  const texts = new Set(present.map(({ text }) => text).filter(Boolean));
  const decisions = present.flatMap((sentence) => sentence.decisions ?? []);
  return { ...cite([...texts].join(' '), ...present.flatMap(({ evidence }) => evidence)), decisions };
}
