import { sumBy } from '#common/utils/math.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Dare, DareCondition, DareMoment, DareStage } from '#worlds/common/picture/dare.ts';

/** A dare at one sample of a run. The card shows the very values that decide it. */
export type DareProgress = {
  /** How many of the dare's stages the run has met, and when it met the last of those. */
  readonly metCount: number;
  readonly stageMicros: Micros;
  /** By condition of the current stage. */
  readonly values: readonly number[];
  /** The same for each sample of the stage's sliding window, oldest first. */
  readonly window: readonly (readonly number[])[];
  /** For how much of the window the levels have held, with no count above its maximum. */
  readonly heldMs: number;
  /** A level has stopped holding in this stage, which has reset the counts. */
  readonly hasRestarted?: boolean;
  /** The run has solved the dare before, but that didn't count, so the dare has started again. */
  readonly isReopened?: true;
  readonly notice?: string | undefined;
  readonly solvedAtMicros?: Micros;
  readonly lesson?: string;
};

export type DareSample = Omit<DareMoment, 'stageMicros'> & { readonly intervalMs: number };

export const isWithin = (value: number, { min = -Infinity, max = Infinity }: DareCondition): boolean =>
  value >= min && value <= max;

/** Advances a dare by one sample. */
export function judge(dare: Dare, before: DareProgress, sample: DareSample): DareProgress {
  const stage = dare.stages[before.metCount];
  if (stage === undefined) return before;
  const moment = { ...sample, stageMicros: before.stageMicros };
  const progress = readConditions(stage, before, moment);
  const isMet =
    progress.heldMs >= (stage.forMs ?? 0) &&
    stage.when.every((condition, index) => isWithin(progress.values[index]!, condition));
  if (!isMet) return withNotice(stage, progress, moment);

  const next = openStage(dare, before.metCount + 1, sample);
  const isSolved = next.metCount === dare.stages.length;
  return isSolved ? { ...next, solvedAtMicros: next.stageMicros, lesson: dare.getLesson(moment) } : next;
}

/** The conditions' values between two samples. It meets no stage and adds no time, because only a sample does. */
export function preview(dare: Dare, before: DareProgress, sample: DareSample): DareProgress {
  const stage = dare.stages[before.metCount];
  if (stage === undefined) return before;
  const moment = { ...sample, stageMicros: before.stageMicros };
  const progress = readConditions(stage, before, moment);
  return withNotice(stage, { ...progress, heldMs: Math.min(before.heldMs, progress.heldMs) }, moment);
}

function readConditions(stage: DareStage, before: DareProgress, moment: DareMoment & DareSample): DareProgress {
  const readings = stage.when.map((condition, index) => condition.read(moment, before.values[index]));
  return { ...before, ...measure(stage, before, readings, moment.intervalMs) };
}

const withNotice = (stage: DareStage, progress: DareProgress, moment: DareMoment): DareProgress => ({
  ...progress,
  notice: stage.findNotice?.(moment, progress.notice) ?? explainRestart(stage, progress),
});

const explainRestart = ({ countsWhile }: DareStage, { hasRestarted }: DareProgress): string | undefined =>
  hasRestarted && countsWhile ? `The count has started again, because it only runs while ${countsWhile}.` : undefined;

/** Nothing is new yet, so the counts start at zero, and one event can't meet two stages. */
export function openStage(
  dare: Dare,
  metCount: number,
  { view, metrics, entries }: Pick<DareMoment, 'view' | 'metrics' | 'entries'>,
): DareProgress {
  const stageMicros = view.nowMicros;
  const moment = { view, metrics, previousMetrics: metrics, entries, newEntries: [], stageMicros };
  const values = dare.stages[metCount]?.when.map((condition) => condition.read(moment, undefined)) ?? [];
  return { metCount, stageMicros, values, window: [], heldMs: 0 };
}

function measure(
  { when, forMs }: DareStage,
  before: DareProgress,
  readings: readonly number[],
  intervalMs: number,
): Partial<DareProgress> {
  if (forMs === undefined) {
    const isCounting = levelsHold(when, readings);
    const getTotal = (index: number) => (isCounting ? Math.max(0, (before.values[index] ?? 0) + readings[index]!) : 0);
    return {
      values: when.map(({ kind }, index) => (kind === 'level' ? readings[index]! : getTotal(index))),
      hasRestarted: before.hasRestarted || (!isCounting && levelsHold(when, before.values)),
    };
  }
  const window = [...before.window, readings].slice(-Math.ceil(forMs / intervalMs));
  const sumFrom = (start: number, index: number) => sumBy(window.slice(start), (row) => row[index]!);
  const lastBreach = window.findLastIndex(
    (row, start) =>
      !levelsHold(when, row) ||
      when.some(({ kind, max }, index) => kind === 'count' && max !== undefined && sumFrom(start, index) > max),
  );
  return {
    window,
    values: when.map(({ kind }, index) => (kind === 'level' ? readings[index]! : sumFrom(0, index))),
    heldMs: Math.min(forMs, (window.length - 1 - lastBreach) * intervalMs),
  };
}

const levelsHold = (conditions: readonly DareCondition[], readings: readonly number[]): boolean =>
  conditions.every((condition, index) => condition.kind === 'count' || isWithin(readings[index]!, condition));
