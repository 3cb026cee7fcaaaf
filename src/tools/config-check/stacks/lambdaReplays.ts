import type { Params } from '#worlds/work-queue/model/parameters.ts';
import { LINK_MS, type Replay } from '../replay.ts';
import { fillIn, REPLAY_TEXTS } from '../replayTexts.ts';
import { type Setup, time } from '../rule.ts';
import { getWorstCaseMs } from '../timeLimit.ts';

export type LambdaSettings = Pick<
  Params,
  'visibilityTimeoutMs' | 'maxReceiveCount' | 'jobTimeoutMs' | 'fetchCount' | 'batchFailure'
> & {
  readonly batchWindowMs: number;
  /** A subject has these two only if its files set one of them. */
  readonly reservedConcurrency?: number;
  readonly maximumConcurrency?: number;
};
export type Lambda = Setup<LambdaSettings>;

/** Leaves room for a few transient failures. */
export const FIX_RECEIVE_COUNT = 5;

/** Lambda accepts no queue with a shorter one, so this also stands in for an unknown one. */
const getVisibilityMs = (setup: Lambda): number => Math.max(setup.visibilityTimeoutMs, setup.jobTimeoutMs);

function createReplay(setup: Lambda, replay: Omit<Replay, 'world' | 'tickMs' | 'script'>): Replay {
  const visibilityTimeoutMs = getVisibilityMs(setup);
  return {
    ...replay,
    world: 'work-queue',
    tickMs: 1_000,
    script: [],
    parameters: {
      ...setup,
      visibilityTimeoutMs,
      workers: 2,
      itemCount: 1,
      linkMs: LINK_MS,
      storeLinkMs: LINK_MS,
      lateDeleteAccepted: true,
      // Lambda leaves a failed message hidden. A constant backoff does the same for a job that fails alone.
      retryStrategy: 'exponential',
      backoffBaseMs: visibilityTimeoutMs,
      backoffCapMs: visibilityTimeoutMs,
      processingMs: setup.usualMs,
      ...replay.parameters,
    },
  };
}

/** Lambda's timeout covers the batch, and ours covers one job. */
export function replayInvocation(setup: Lambda): Replay {
  const invocationMs = getWorstCaseMs(setup.fetchCount, setup);
  const { jobTimeoutMs } = setup;
  return createReplay(setup, {
    ...REPLAY_TEXTS.longInvocation,
    title: fillIn(REPLAY_TEXTS.longInvocation.title, time(invocationMs)),
    headline: 'deliveries',
    untilMs: 5_000 + (invocationMs < jobTimeoutMs ? invocationMs : 2 * jobTimeoutMs + getVisibilityMs(setup)),
    parameters: { fetchCount: 1, batchFailure: 'wholeBatch', processingMs: invocationMs },
  });
}

export const replayPoison = (setup: Lambda): Replay =>
  createReplay(setup, {
    ...REPLAY_TEXTS.poison,
    headline: 'deliveries',
    untilMs:
      5_000 + (Math.max(setup.maxReceiveCount, FIX_RECEIVE_COUNT) + 2) * (getVisibilityMs(setup) + setup.usualMs),
    parameters: { fetchCount: 1, batchFailure: 'wholeBatch', poisonItems: [1] },
  });

export function replayPoisonInBatch(setup: Lambda, original: Lambda): Replay {
  const count = Math.min(original.fetchCount, 10);
  return createReplay(setup, {
    ...REPLAY_TEXTS.poisonInBatch,
    watch: fillIn(REPLAY_TEXTS.poisonInBatch.watch, String(count)),
    headline: setup.maxReceiveCount === 1 ? 'letters' : 'duplicates',
    untilMs: 5_000 + 3 * (getVisibilityMs(setup) + count * setup.usualMs),
    parameters: {
      arrivals: 'bursts',
      burstSize: count,
      itemCount: count,
      arrivalRatePerSecond: count,
      workers: 1,
      poisonItems: [count],
      // A long poll would return with the first job alone.
      longPollMs: 0,
      pollIntervalMs: 1_000,
      // The timeout has a replay of its own.
      jobTimeoutMs: 0,
    },
  });
}
