import type { Metric } from '#engine/simulation/metrics/metric.ts';
import type { ReadOutcome } from '../protocol/facts.ts';
import type { SharedState } from '../types.ts';

/** `atReplica` is undefined if the read went straight to the primary. */
export type PhotoRead = Readonly<{ itemId: number; seq: number; atReplica: ReadOutcome | undefined }>;

/** The database notes `replicaRead` just before the statement itself, so `announced` belongs to the next read. */
export type PhotoReads = Readonly<{ reads: readonly PhotoRead[]; announced?: ReadOutcome }>;

const MAX_READS = 16;

/** Which copy answered the latest reads of a photo's row. */
export const photoReads: Metric<PhotoReads, SharedState, 'replicaRead' | 'statementExecuted'> = {
  id: 'photoReads',
  entryKinds: ['replicaRead', 'statementExecuted'],
  start: { reads: [] },
  step(state, { kind, data }, { parameters }) {
    if (kind === 'replicaRead') return { ...state, announced: data.outcome };
    const { statement, itemId, seq } = data;
    const isPhotoRead = statement.kind === 'select' && statement.table === 'photos' && itemId !== undefined;
    if (!isPhotoRead || parameters.replicaLagMs === 0) return state;
    return { reads: [...state.reads, { itemId, seq, atReplica: state.announced }].slice(-MAX_READS) };
  },
  getValues: () => [],
};
