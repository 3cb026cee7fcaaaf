import { formatExactMs } from '#common/format/duration.ts';
import type { CaptionContext } from '#engine/narration/captionContext.ts';
import { createRuleBuilder, Priority } from '#engine/narration/captionRule.ts';
import type { WhySubject } from '#engine/narration/why.ts';
import { getDataOrDisk, getProcess } from '#engine/simulation/kernel/processLookup.ts';
import type { Address } from '#engine/simulation/kernel/types.ts';
import { RESULT_STORE } from '../../../common/model/addresses.ts';
import { getLog } from '../../model/protocol/broker.ts';
import { getCurrentRecord } from '../../model/protocol/consumer.ts';
import { getCommittedOffset } from '../../model/protocol/coordinator.ts';
import type { LogRecord, Partition } from '../../model/protocol/records.ts';
import { getGroup, getTopics } from '../../model/queries.ts';
import type { AnyEntry, Entry, Kind, Streams } from '../../model/types.ts';

export type StreamsCaptionContext = CaptionContext<Streams>;

/** A sentence about a lasting state waits this long, so that the one about its cause is read first. */
export const READING_MS = 3_000;

export const rule = createRuleBuilder<Streams>();

export const aboutEntry = ({ id }: AnyEntry): WhySubject => ({ kind: 'entry', id });
export const aboutRecord = (id: number): WhySubject => ({ kind: 'job', id });

/** The first event of its kind is a key moment, and later ones are shown if there is room. */
export const keyIfFirst = (entry: AnyEntry, run: StreamsCaptionContext): Priority =>
  run.all(entry.kind)[0]?.atMicros === entry.atMicros ? Priority.Key : Priority.Normal;

/** The entries of a kind that came after an entry. */
export function getSince<K extends Kind>(
  kind: K,
  since: AnyEntry | undefined,
  run: StreamsCaptionContext,
): readonly Entry<K>[] {
  const all = run.all(kind);
  return all.slice(all.findLastIndex(({ id }) => id <= (since?.id ?? 0)) + 1);
}

export const isInAlbum = (itemId: number, { view }: StreamsCaptionContext): boolean =>
  getDataOrDisk(getProcess(view, RESULT_STORE))?.ledger.has(itemId) ?? false;

export function getRecordInHand(address: Address, { view }: StreamsCaptionContext): number | undefined {
  const data = getProcess(view, 'consumer', address)?.data;
  return data && getCurrentRecord(data)?.itemId;
}

export const isWorkingOn = (address: Address, itemId: number, run: StreamsCaptionContext): boolean =>
  run.isUp(address) && getRecordInHand(address, run) === itemId;

/** The records that a new owner of the partition would read. */
export const getUncommitted = (partition: Partition, { view }: StreamsCaptionContext): LogRecord[] =>
  getLog(getTopics(view), partition).slice(getCommittedOffset(getGroup(view), partition));

/** " (6 seconds)". Empty once the setting has changed, because a running timer keeps the old value. */
export function formatSetting(name: 'sessionTimeoutMs' | 'maxPollIntervalMs', run: StreamsCaptionContext): string {
  const hasChanged = run.last('parameterChanged', ({ data }) => data.name === name) !== undefined;
  return hasChanged ? '' : ` (${formatExactMs(run.parameters[name])})`;
}
