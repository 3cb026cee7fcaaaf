import { plainText } from '#engine/narration/wording.ts';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { MAX_STOPS, MAX_TEXT_LENGTHS } from '#engine/simulation/scenarios/shape.ts';
import type { Stop } from '#engine/simulation/scenarios/types.ts';
import type { Story, StoryStep } from '#runs/stories/story.ts';

export type TimedStop = Stop & { readonly when: { readonly atMs: number } };

export type ShownStep = Omit<StoryStep, 'kind'> & {
  /** An `author` step is shown exactly as it was typed. */
  readonly kind: StoryStep['kind'] | 'author' | 'measured';
  /** The processes that it points at. */
  readonly targets?: readonly string[] | undefined;
};

export const getStopMicros = ({ when }: TimedStop): Micros => msToMicros(when.atMs);

/** The moments of the screens. Steps that share a moment share a screen. */
export const listStepMoments = (steps: readonly ShownStep[]): readonly number[] => [
  ...new Set(steps.map(({ atMicros }) => atMicros)),
];

/** What the picture highlights on a screen. */
export function getStillAt(steps: readonly ShownStep[], atMicros: number) {
  const current = steps.filter((step) => step.atMicros === atMicros);
  const targets = current.flatMap((step) => step.targets ?? []);
  return { atMicros, subject: current.map(({ subject }) => subject).join(' '), targets };
}

/** The draft's steps as its author gets them: one for each moment. */
export function toDraftedStops({ steps, question }: Story): readonly TimedStop[] {
  const firstCase = steps.find(({ kind }) => kind === 'case');
  return listStepMoments(steps).map((micros) => {
    const lines = steps
      .filter(({ atMicros }) => atMicros === micros)
      .flatMap((step) => [...(question && step === firstCase ? [question] : []), plainText(step.text)]);
    const why = lines.join('\n').slice(0, MAX_TEXT_LENGTHS.stop);
    return { when: { atMs: microsToMs(micros) }, why, drafted: true };
  });
}

/** Without `before`, it adds the step if there's room. Without `step`, it deletes `before`. */
export function withStep(steps: readonly TimedStop[], before: TimedStop | undefined, step: TimedStop | undefined) {
  if (before === undefined && steps.length >= MAX_STOPS) return steps;
  const changed = before ? steps.flatMap((other) => (other === before ? (step ?? []) : other)) : [...steps, step!];
  return changed.sort((a, b) => a.when.atMs - b.when.atMs);
}

const findAt = (steps: readonly TimedStop[], { when }: TimedStop) => steps.find((step) => step.when.atMs === when.atMs);

/** Adds those whose moment is free, for as long as there's room. */
const withAdded = (steps: readonly TimedStop[], added: readonly TimedStop[]) =>
  added.reduce((all, step) => (findAt(all, step) ? all : withStep(all, undefined, step)), steps);

/** For a story about another harm. The author's steps stay, and so does the deletion of a step that both drafts have. */
export function replaceDraftedSteps(
  steps: readonly TimedStop[],
  before: readonly TimedStop[],
  drafted: readonly TimedStop[],
) {
  const isDeleted = (step: TimedStop) => findAt(before, step)?.why === step.why && !findAt(steps, step);
  const kept = steps.filter((step) => !step.drafted || findAt(drafted, step));
  return refreshDraftedSteps(
    withAdded(
      kept,
      drafted.filter((step) => !isDeleted(step)),
    ),
    drafted,
  );
}

/**
 * Brings the steps that the author hasn't rewritten up to date. If the draft no longer has one of them, the draft's
 * steps fill the gap between the true steps around it. The run may have taken another course, so they also follow the last.
 */
export function refreshDraftedSteps(steps: readonly TimedStop[], drafted: readonly TimedStop[]): readonly TimedStop[] {
  const kept = steps.flatMap((step) => {
    if (!step.drafted) return step;
    const current = step.stale ? undefined : findAt(drafted, step);
    return current ? { ...step, why: current.why } : [];
  });
  if (kept.length === steps.length) return kept;
  const trueSteps = kept.filter(({ stale }) => !stale);
  const getGap = ({ when }: TimedStop) => trueSteps.filter((step) => step.when.atMs < when.atMs).length;
  const openGaps = [...steps.filter((step) => !findAt(kept, step)).map(getGap), trueSteps.length];
  return withAdded(
    kept,
    drafted.filter((step) => openGaps.includes(getGap(step))),
  );
}

/** `stops` must be up to date with `draft`, because anyone can write a link that calls a stop drafted. */
export function toShownSteps(stops: readonly TimedStop[], draft: Story | undefined): readonly ShownStep[] {
  return stops.map((stop) => {
    const atMicros = getStopMicros(stop);
    const subject = stop.drafted ? getStillAt(draft?.steps ?? [], atMicros).subject : stop.why;
    return { kind: stop.drafted ? 'measured' : 'author', text: stop.why, atMicros, subject, targets: stop.at };
  });
}
