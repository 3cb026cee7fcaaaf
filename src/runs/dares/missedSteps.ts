import { sumBy } from '#common/utils/math.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { DareStage } from '#worlds/common/picture/dare.ts';
import type { Offer } from '../forks/help/offers.ts';
import { withMoves } from '../forks/help/trials.ts';
import type { Help } from '../forks/help/whatHelps.ts';
import type { PlaygroundRun } from '../forks/playgroundRun.ts';
import type { Task } from '../forks/task.ts';
import { getSampleMicros } from '../playback/alarms.ts';
import type { DareTracker } from './dareTracker.ts';
import type { DareProgress } from './judge.ts';

/** An offer gets this many times a trial's length to meet the step. */
const PATIENCE = 3;

/** `undone`: the fix goes back in time, and prevents a step that the run has already met. */
export type MissedStep = { readonly kind: 'unmet' | 'undone'; readonly stage: DareStage };

export type MissedSteps = ReadonlyMap<Offer, MissedStep>;

type OpenDare = { readonly tracker: DareTracker; readonly index: number };

type Attempt = { readonly kind: 'met' | 'unknown' } | MissedStep;

/**
 * The offers that don't meet the dare's open step. That is news only if the step waits for a helpful move, so some such
 * move has to meet it. Otherwise, the step asks for a fault, for a further action, or just for time.
 */
export function* findMissedSteps(run: PlaygroundRun, help: Help, dare: OpenDare, nowMicros: Micros): Task<MissedSteps> {
  const { stages } = run.playground.dares[dare.index]!;
  const tracker = dare.tracker.fork();
  const missed = new Map<Offer, MissedStep>();
  const { offers, untouched } = help;
  const present = offers.length > 0 ? yield* readProgress(tracker, run, dare.index, nowMicros) : undefined;
  const stage = present && stages[present.metCount];
  if (present === undefined || stage === undefined) return missed;
  const { metCount } = present;
  const trialMicros = untouched.to.atMicros - nowMicros;

  function* attempt(offer: Offer | undefined, trialCount: number): Task<Attempt> {
    const copy = withMoves(run, offer?.moves ?? [], nowMicros);
    const copyTracker = tracker.fork();
    const samples: DareProgress[] = [];
    const endMicros = nowMicros + trialCount * trialMicros;
    for (let micros = nowMicros; micros <= endMicros; micros += getSampleMicros(run.scenario)) {
      const progress = yield* readProgress(copyTracker, copy, dare.index, micros);
      if (progress === undefined) return { kind: 'unknown' };
      if (progress.metCount > metCount) return { kind: 'met' };
      samples.push(progress);
    }
    return isClosingIn(stage!, samples) ? { kind: 'unknown' } : { kind: 'unmet', stage: stage! };
  }

  const attempts = new Map<Offer, Attempt>();
  for (const offer of offers) attempts.set(offer, yield* attempt(offer, PATIENCE));

  function* waitsForHelpfulMove(): Task<boolean> {
    if ((yield* attempt(undefined, 1)).kind === 'met') return false;
    if ([...attempts.values()].some(({ kind }) => kind === 'met')) return true;
    for (const other of help.helpful)
      if (!attempts.has(other) && (yield* attempt(other, 1)).kind === 'met') return true;
    return false;
  }

  const isUnmetNews = [...attempts.values()].some(({ kind }) => kind === 'unmet') && (yield* waitsForHelpfulMove());
  for (const [offer, result] of attempts) if (result.kind === 'unmet' && isUnmetNews) missed.set(offer, result);
  return missed;
}

/** The step that the run has met by a moment, but wouldn't have with another script. */
export function* findUndoneStep(
  run: PlaygroundRun,
  script: Scenario['script'],
  { tracker, index }: OpenDare,
  nowMicros: Micros,
): Task<MissedStep | undefined> {
  const present = yield* readProgress(tracker.fork(), run, index, nowMicros);
  if (!present?.metCount) return undefined;
  const copy = { ...run, scenario: { ...run.scenario, script }, own: script.map(() => true) };
  const other = yield* readProgress(tracker.fork(), copy, index, nowMicros);
  if (other === undefined || other.metCount >= present.metCount) return undefined;
  return { kind: 'undone', stage: run.playground.dares[index]!.stages[other.metCount]! };
}

/** Undefined if the copy throws, or reaches its event limit. */
function* readProgress(
  tracker: DareTracker,
  run: PlaygroundRun,
  index: number,
  micros: Micros,
): Task<DareProgress | undefined> {
  try {
    return (yield* tracker.read(run, micros))[index];
  } catch {
    return undefined;
  }
}

/** Whether the copy came closer to the step near its end than ever before, so that it may only have ended too early. */
function isClosingIn({ when, forMs }: DareStage, samples: readonly DareProgress[]): boolean {
  const distances = samples.map(({ values, heldMs }) => {
    const shortfall = sumBy([...when.entries()], ([index, { min = -Infinity }]) => Math.max(0, min - values[index]!));
    return shortfall + (forMs === undefined ? 0 : 1 - heldMs / forMs);
  });
  const lateStart = Math.floor(distances.length * (1 - 1 / PATIENCE));
  return lateStart === 0 || Math.min(...distances.slice(lateStart)) < Math.min(...distances.slice(0, lateStart));
}

export const describeMissedStep = ({ kind, stage }: MissedStep): string =>
  `${kind === 'undone' ? 'Would undo' : 'Wouldn’t meet'} your dare’s step “${stage.say}”.`;
