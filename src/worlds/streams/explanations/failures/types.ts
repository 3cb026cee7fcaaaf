import type { RunEvidence } from '#engine/failures/evidence.ts';
import type { Failure, StandardFix } from '#engine/failures/failure.ts';
import type { Fault } from '#engine/failures/faults.ts';
import type { StreamsMetricId } from '../../model/metrics/index.ts';
import type { Streams } from '../../model/types.ts';
import type { failureTexts } from './texts/index.ts';

export type HarmId = StreamsMetricId | 'customerOrderKept' | 'oneConsumerPerPartition';

type Catalogue = {
  readonly world: Streams;
  readonly metric: StreamsMetricId;
  readonly harm: HarmId;
  readonly texts: typeof failureTexts;
};

export type StreamsFailure = Failure<Catalogue>;
export type StreamsFix = StandardFix<Catalogue>;
export type StreamsEvidence = RunEvidence<Streams, StreamsMetricId>;
export type StreamsFault = Fault<Streams>;

export const WAITS = ['lag', 'longestWaitMs'] as const;
export const REPEATS = ['duplicates', 'duplicatesIgnored'] as const;
/** What can follow when the group removes a member that is still at work. */
export const REMOVAL_HARMS = [...REPEATS, ...WAITS, 'revocations', 'oneConsumerPerPartition'] as const;
