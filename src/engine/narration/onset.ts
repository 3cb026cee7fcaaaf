import type { TraceEntry } from '../simulation/kernel/types.ts';
import type { RunHistory } from './runHistory.ts';

/* Of several faults and changes of settings, finds the one that crossed a threshold. */

const CHANGE_KINDS = [
  'crashed',
  'restarted',
  'paused',
  'resumed',
  'slowed',
  'partitioned',
  'healed',
  'linkCut',
  'linkMended',
  'parameterChanged',
] as const;

export const isChange = ({ kind }: TraceEntry): boolean => CHANGE_KINDS.some((other) => other === kind);

/** The faults, repairs and changes of settings up to an entry id, oldest first. */
export const listChanges = (run: RunHistory, untilId: number): readonly TraceEntry[] =>
  CHANGE_KINDS.flatMap((kind) => run.all(kind, ({ id }) => id <= untilId)).sort((a, b) => a.id - b.id);

/**
 * The change since which a condition has held without a break, up to an entry id. Undefined if it doesn't hold then, or
 * if no change brought it about.
 */
export function findOnset(holdsAt: (id: number) => boolean, run: RunHistory, untilId: number): TraceEntry | undefined {
  if (!holdsAt(untilId)) return undefined;
  const change = listChanges(run, untilId).findLast(({ id }) => !holdsAt(id - 1));
  return change && holdsAt(change.id) ? change : undefined;
}
