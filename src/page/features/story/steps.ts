import { maxOf } from '#common/utils/math.ts';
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

/**
 * Brings the steps that the author hasn't rewritten up to date. If the run no longer has one of them, it has taken
 * another course, so the draft's steps follow the last step that is still true.
 */
export function refreshDraftedSteps(steps: readonly TimedStop[], drafted: readonly TimedStop[]): readonly TimedStop[] {
  const findAt = (list: readonly TimedStop[], { when }: TimedStop) => list.find((step) => step.when.atMs === when.atMs);
  const kept = steps.flatMap((step) => {
    if (!step.drafted) return step;
    const current = step.stale ? undefined : findAt(drafted, step);
    return current ? { ...step, why: current.why } : [];
  });
  if (kept.length === steps.length) return kept;
  const lastTrueMs = maxOf([-1, ...kept.flatMap(({ when, stale }) => (stale ? [] : when.atMs))]);
  const added = drafted.filter((step) => step.when.atMs > lastTrueMs && !findAt(kept, step));
  return added.reduce<readonly TimedStop[]>((all, step) => withStep(all, undefined, step), kept);
}

/** `stops` must be up to date with `draft`, because anyone can write a link that calls a stop drafted. */
export function toShownSteps(stops: readonly TimedStop[], draft: Story | undefined): readonly ShownStep[] {
  return stops.map((stop) => {
    const atMicros = getStopMicros(stop);
    const subject = stop.drafted ? getStillAt(draft?.steps ?? [], atMicros).subject : stop.why;
    return { kind: stop.drafted ? 'measured' : 'author', text: stop.why, atMicros, subject, targets: stop.at };
  });
}
