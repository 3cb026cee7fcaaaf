/**
 * The incremental linearizability check of one key: its operations, a witness for the history so far, and a checkpoint
 * from which the search resumes. Some operations before the checkpoint are retained for explanations.
 */
import { emptyVector } from '../../kernel/chunkedVector.ts';
import { invariant } from '../../kernel/invariant.ts';
import { emptyMap } from '../../kernel/persistentMap.ts';
import type { Call, KeyEvents, Return, SearchConfiguration } from './configuration.ts';
import { advanceFrontier } from './frontier.ts';
import type { Model } from './model.ts';
import { createWitness, extendWitness, type Witness } from './witness.ts';

/** All configurations that are possible after the first `stage` returns. */
export type Checkpoint<S, I> = {
  readonly stage: number;
  readonly configurations: readonly SearchConfiguration<S, I>[];
};

export type KeyCheck<S, I, O> = {
  readonly events: KeyEvents<S, I, O>;
  /** Oldest first; the last is where the search starts. */
  readonly checkpoints: readonly Checkpoint<S, I>[];
  /** How many calls may still return. */
  readonly openCount: number;
  /** The last checkpoint attempt was too expensive, so the next waits until this many returns in total. */
  readonly minCheckpointStage: number;
  readonly status: /** Linearizable so far. */
    | { readonly kind: 'kept'; readonly witness: Witness<S, I> }
    /** Not linearizable: no order allows the last return. */
    | { readonly kind: 'broken' }
    /** The step budget ran out. The search is retried at this many returns in total. */
    | { readonly kind: 'unknown'; readonly retryAtStage: number };
};

const MAX_CHECKPOINT_CONFIGURATIONS = 64;
/** The step budget of a checkpoint attempt, per return since the last checkpoint. */
const CHECKPOINT_STEPS_PER_RETURN = 100;
/** If calls overlap continuously, a checkpoint is attempted after this many returns. */
const RETURNS_PER_CHECKPOINT = 16;
/** The maximum frontier size of the breadth-first search. */
const MAX_FRONTIER_SIZE = 1_024;
/** How many returns before the checkpoint are kept. */
const RETAINED_RETURNS = 16;

export function createKeyCheck<S, I, O>(model: Model<S, I, O>): KeyCheck<S, I, O> {
  const configurations = [{ state: model.initial, waiting: [], predicted: [], seen: [], callsSeen: 0 }];
  return {
    events: { model, calls: emptyVector(), returns: emptyVector(), outputs: emptyMap(), abandoned: emptyMap() },
    checkpoints: [{ stage: 0, configurations }],
    openCount: 0,
    minCheckpointStage: 0,
    status: { kind: 'kept', witness: createWitness(configurations, 0, 0) },
  };
}

export function getLastCheckpoint<S, I, O>(check: KeyCheck<S, I, O>): Checkpoint<S, I> {
  const base = check.checkpoints[check.checkpoints.length - 1];
  invariant(base !== undefined, 'a course has a checkpoint');
  return base;
}

export function recordCall<S, I, O>(check: KeyCheck<S, I, O>, call: Call<I>): KeyCheck<S, I, O> {
  const events = { ...check.events, calls: check.events.calls.append(call) };
  return { ...check, events, openCount: check.openCount + 1 };
}

export function recordAbandoned<S, I, O>(check: KeyCheck<S, I, O>, call: Call<I>): KeyCheck<S, I, O> {
  const events = { ...check.events, abandoned: check.events.abandoned.set(call.index, true) };
  return maybeCheckpoint({ ...check, events, openCount: check.openCount - 1 });
}

/**
 * Adds the returns of one instant and searches for a linearization, with `stepLimit` model steps for each of the two
 * searches. All returns are added first, because a call at the same instant may depend on one of them.
 */
export function recordReturns<S, I, O>(
  check: KeyCheck<S, I, O>,
  newReturns: readonly Omit<Return<I, O>, 'callsBefore'>[],
  stepLimit: number,
): KeyCheck<S, I, O> {
  if (check.status.kind === 'broken' || newReturns.length === 0) return check;
  let { returns, outputs } = check.events;
  for (const item of newReturns) {
    returns = returns.append({ ...item, callsBefore: check.events.calls.endIndex });
    outputs = outputs.set(item.call.index, item.output);
  }
  const events = { ...check.events, returns, outputs };
  return maybeCheckpoint(search({ ...check, events, openCount: check.openCount - newReturns.length }, stepLimit));
}

function search<S, I, O>(check: KeyCheck<S, I, O>, stepLimit: number): KeyCheck<S, I, O> {
  const { events, status } = check;
  const end = events.returns.endIndex;
  if (status.kind === 'unknown' && end < status.retryAtStage) return check;
  const { stage, configurations } = getLastCheckpoint(check);
  const from = status.kind === 'kept' ? status.witness : createWitness(configurations, 0, stage);
  const witness = extendWitness(events, configurations, stage, from, { stepsLeft: stepLimit });
  if (witness === 'none') return { ...check, status: { kind: 'broken' } };
  if (witness !== 'outOfSteps') return { ...check, status: { kind: 'kept', witness } };
  const after = advanceFrontier(events, configurations, stage, MAX_FRONTIER_SIZE, { stepsLeft: stepLimit });
  if (after === undefined) {
    // Exponential backoff: all attempts together cost at most twice the last one.
    const retryAtStage = end + Math.max(RETURNS_PER_CHECKPOINT, end - stage);
    return { ...check, status: { kind: 'unknown', retryAtStage } };
  }
  return after.length === 0 ? { ...check, status: { kind: 'broken' } } : addCheckpoint(check, after);
}

/** Takes a checkpoint when that is cheap: if no call is open, or else periodically. */
function maybeCheckpoint<S, I, O>(check: KeyCheck<S, I, O>): KeyCheck<S, I, O> {
  if (check.status.kind !== 'kept') return check;
  const end = check.events.returns.endIndex;
  const { stage, configurations } = getLastCheckpoint(check);
  const isDue = check.openCount === 0 || end - stage >= RETURNS_PER_CHECKPOINT;
  if (!isDue || end === stage || end < check.minCheckpointStage) return check;
  const stepsLeft = CHECKPOINT_STEPS_PER_RETURN * Math.max(RETURNS_PER_CHECKPOINT, end - stage);
  const after = advanceFrontier(check.events, configurations, stage, MAX_FRONTIER_SIZE, { stepsLeft });
  if (after !== undefined && after.length <= MAX_CHECKPOINT_CONFIGURATIONS) return addCheckpoint(check, after);
  return { ...check, minCheckpointStage: end + Math.max(RETURNS_PER_CHECKPOINT, end - stage) };
}

function addCheckpoint<S, I, O>(
  check: KeyCheck<S, I, O>,
  configurations: readonly SearchConfiguration<S, I>[],
): KeyCheck<S, I, O> {
  invariant(configurations.length > 0, 'a linearizable course has at least one possible state');
  const { events } = check;
  const stage = events.returns.endIndex;
  const firstRetained = check.checkpoints.findLastIndex((item) => stage - item.stage >= RETAINED_RETURNS);
  const checkpoints = [...check.checkpoints.slice(Math.max(0, firstRetained)), { stage, configurations }];
  const first = checkpoints[0]!;
  return {
    ...check,
    events: {
      ...events,
      calls: events.calls.dropFront(callsSeenBy(first) - events.calls.firstIndex),
      returns: events.returns.dropFront(first.stage - events.returns.firstIndex),
      outputs: emptyMap(),
    },
    checkpoints,
    minCheckpointStage: stage,
    status: { kind: 'kept', witness: createWitness(configurations, 0, stage) },
  };
}

function callsSeenBy<S, I>(checkpoint: Checkpoint<S, I>): number {
  return checkpoint.configurations[0]?.callsSeen ?? 0;
}
