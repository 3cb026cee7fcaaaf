import { useEffect, useState } from 'react';
import { isObject } from '#common/utils/values.ts';
import { getHistoryEntryId } from '../../../state/historyEntries.ts';
import { readTabValue, writeTabValue } from '../../../state/tabStorage.ts';
import { getDistinctAttempts, type TunedAttempt } from '../../lessons/tunedAttempt.ts';

const STORAGE_KEY = 'lockstep.goal';
/** A tuned goal gives its hint after this many failed attempts. */
const MISSES_BEFORE_HINT = 2;

type Miss = TunedAttempt & { readonly id: string };
type GoalProgress = { readonly stepId: string; readonly hasHint: boolean; readonly misses: readonly Miss[] };

const isMiss = (value: unknown): boolean =>
  isObject(value) && Array.isArray(value.values) && Array.isArray(value.figures) && value.figures.every(isObject);

const isGoalProgress = (value: unknown): value is GoalProgress =>
  isObject(value) && Array.isArray(value.misses) && value.misses.every(isMiss);

function readProgress(stepId: string): GoalProgress | undefined {
  const saved = readTabValue(STORAGE_KEY, isGoalProgress);
  return saved?.stepId === stepId ? saved : undefined;
}

/** A goal starts afresh after a visit to another step, so that a rehearsal doesn't show the room its hint. */
export function forgetOtherGoal(stepId: string): void {
  if (readProgress(stepId) === undefined) writeTabValue(STORAGE_KEY, undefined);
}

/** A goal's hint and failed attempts. They stay for further attempts, and survive a reload. */
export function useGoalProgress(stepId: string) {
  const [progress, setProgress] = useState(() => readProgress(stepId) ?? { stepId, hasHint: false, misses: [] });
  const { hasHint, misses } = progress;
  useEffect(() => {
    if (progress.hasHint || progress.misses.length > 0) writeTabValue(STORAGE_KEY, progress);
  }, [progress]);

  function onMiss(attempt: TunedAttempt): void {
    // A reload or *Back* replays a history entry's attempt, which must not count twice.
    const id = `${getHistoryEntryId()} ${attempt.values}`;
    setProgress((earlier) => ({
      ...earlier,
      misses: [...earlier.misses.filter((miss) => miss.id !== id), { ...attempt, id }],
    }));
  }

  return {
    hasHint: hasHint || misses.length >= MISSES_BEFORE_HINT,
    onHint: () => setProgress((earlier) => ({ ...earlier, hasHint: true })),
    misses: getDistinctAttempts(misses),
    onMiss,
  };
}
