import { formatExactMs } from '#common/format/duration.ts';
import { formatCounted } from '#common/format/format.ts';
import { sum } from '#common/utils/math.ts';
import { cite, type ExplanationSentence } from '#engine/narration/runHistory.ts';
import { timeLink } from '#engine/narration/wording.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { findSlowdown, NOW } from '../../../common/explanations/faultExplanations.ts';
import { describeFaults } from '../../../common/explanations/jobImpediments.ts';
import { getRoundTripMs } from '../../model/parameters.ts';
import type { Partition } from '../../model/protocol/records.ts';
import type { Entry } from '../../model/types.ts';
import { findBatch, isAt, joinSentences, type StreamsHistory } from './history.ts';
import { findBatchImpediments } from './impediments.ts';

/* Why a batch took longer than the max poll interval. */

export type Overrun = Entry<'pollIntervalExceeded'>;

const RECORD_STATES: readonly string[] = ['working', 'storing', 'forwarding'];

/** The time that each record of the batch took. For one that is unfinished, the least that it will take. */
function getRecordTimesMs(overrun: Overrun, batch: Entry<'batchFetched'>, run: StreamsHistory): number[] {
  const { address } = overrun;
  const isInBatch = isAt(address, batch.id, run.first(['batchFetched', 'crashed'], isAt(address, batch.id))?.id);
  const starts = run.all('workStarted', isInBatch);
  const lastStart = starts.at(-1) ?? batch;
  const end = run.first(
    'stateEntered',
    (entry) => isInBatch(entry) && entry.id > lastStart.id && !RECORD_STATES.includes(entry.data.state),
  );
  const factor = findSlowdown(address, run, lastStart.id)?.factor ?? 1;
  const usualMs = run.setting('processingMs', lastStart.id) * factor + getRoundTripMs(run.setting('linkMs', batch.id));
  const times = starts.map(({ atMicros }, index) => {
    const next = starts[index + 1] ?? end;
    return next ? microsToMs(next.atMicros - atMicros) : Math.max(usualMs, microsToMs(overrun.atMicros - atMicros));
  });
  const leftCount = end === undefined ? batch.data.records.length - starts.length : 0;
  return [...times, ...Array.from({ length: leftCount }, () => usualMs)].map(Math.round);
}

/** "3 × 0.5 s + 1 × 10.5 s". */
const formatSum = (timesMs: readonly number[]): string =>
  [...new Set(timesMs)]
    .map((ms) => `${timesMs.filter((other) => other === ms).length} × ${formatExactMs(ms)}`)
    .join(' + ');

export function explainOverrun(overrun: Overrun, run: StreamsHistory): ExplanationSentence {
  const { address } = overrun;
  const batch = findBatch(overrun, run)!;
  const limitMs = run.setting('maxPollIntervalMs', batch.id);
  const timesMs = getRecordTimesMs(overrun, batch, run);
  const workMs = run.setting('processingMs', batch.id);
  const roundTripMs = getRoundTripMs(run.setting('linkMs', batch.id));
  const isUsual = timesMs.every((ms) => ms === workMs + roundTripMs);
  const committing = run.first(
    'stateEntered',
    (entry) => isAt(address, batch.id, overrun.id)(entry) && entry.data.state === 'committing',
  );
  const commitMs = sum(timesMs) <= limitMs && committing ? roundTripMs : 0;
  const isOver = timesMs.length > 0 && sum(timesMs) + commitMs >= limitMs;
  const verb = sum(timesMs) + commitMs > limitMs ? 'is over' : 'uses up';
  const terms = `${formatSum(timesMs)}${commitMs > 0 ? ` + ${formatExactMs(commitMs)} for the commit` : ''}`;
  const limit = isOver ? `: ${terms} ${verb} ${formatExactMs(limitMs)}` : ` of ${formatExactMs(limitMs)}`;
  const fetched = `${run.capitalisedName(address)} fetched ${formatCounted(batch.data.records.length, 'record')} ${timeLink(batch)}`;
  const statement = cite(`${fetched}, and exceeded the max poll interval${limit}.`, batch, overrun);
  const tooShort =
    workMs + roundTripMs > limitMs ? cite('The max poll interval is shorter than one record.') : undefined;
  if (isOver && isUsual) return joinSentences(tooShort, statement);
  const stuck = !isOver && committing ? cite('Its commit was not answered in time.', committing) : undefined;
  return joinSentences(describeFaults(findBatchImpediments(address, run, batch.id, overrun.id), run), statement, stuck);
}

/** The latest overrun in a period by a batch with records of this partition. */
export const findOverrunOn = (
  partition: Partition,
  run: StreamsHistory,
  afterId: number,
  beforeId = NOW,
): Overrun | undefined =>
  run.last(
    'pollIntervalExceeded',
    (overrun) =>
      overrun.id > afterId &&
      overrun.id < beforeId &&
      findBatch(overrun, run)!.data.records.some((record) => record.partition === partition),
  );
