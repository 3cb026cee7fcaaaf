import { createAddress } from '#engine/simulation/kernel/addresses.ts';
import type { ParamOverrides } from '#engine/simulation/kernel/types.ts';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { createFreePlay } from '../../../common/programs/freePlay.ts';
import { around } from '../../../common/programs/levelHelpers.ts';
import type { Level } from '../../../common/programs/program.ts';
import type { Distribution } from '../../model/types.ts';
import { allWorkersShareRush, noClientTimesOut, succeedAtLeast } from './checks.ts';
import {
  getRecoveryPattern,
  getRetryPattern,
  getRoutingPattern,
  getSheddingPattern,
  getSpreadPattern,
  getTimeoutPattern,
} from './patterns.ts';
import * as code from './solutions.ts';

type Script = readonly ScenarioEntry<Distribution>[];

const RUSH_PER_SECOND = 7;
/** Released links rebuild their arrival rate from this, so it stays the same when a level gains seeds. */
const RATE_COUNT = 20;

const parameters = {
  workers: 4,
  processingMs: 1_000,
  clientTimeoutMs: 10_000,
  failAfterMs: 100,
  linkMs: 80,
} as const satisfies ParamOverrides<Distribution>;

/** The seeds take turns, so that no program can know which worker is hit. */
const pickWorker = (seed: number): number => 1 + ((seed + parameters.workers - 1) % parameters.workers);
const pickTarget = (seed: number) => createAddress('worker', pickWorker(seed));

/**
 * Gives each seed its own rate, up to 0.4 jobs/s below the maximum. Poisson arrivals would overload the healthy workers
 * by chance, and so fail a program for a small limit or a short timeout.
 */
const varyRate = (maxPerSecond: number, seed: number) => ({
  arrivalRatePerSecond: Math.round(100 * maxPerSecond - 2 * ((seed * 7) % RATE_COUNT)) / 100,
});

const setRate = (atMs: number, value: number) =>
  ({ atMs, do: 'set', parameter: 'arrivalRatePerSecond', value }) as const;
const setBroken = (atMs: number, value: readonly number[]) =>
  ({ atMs, do: 'set', parameter: 'brokenWorkers', value }) as const;

const spread: Level<Distribution> = {
  id: 'spread',
  title: 'Spread',
  brief:
    'About 3 jobs arrive each second. You have four workers, and each does one job at a time, in 1 s. Clients time out after 10 s. Spread the jobs over the workers so that they keep up.',
  goal: 'Spread the jobs over the workers so that they keep up.',
  idea: 'A call is in flight until it returns or throws. To keep several workers busy, you need several calls in flight at the same time.',
  hint: 'Use the workers in turn. Call `forward` without `await`, so that the loop takes the next request immediately. Keep the `catch` in `forward`, because an uncaught error crashes the balancer.',
  getPattern: getSpreadPattern,
  solution: code.ROUND_ROBIN,
  wrongEdits: [code.AWAIT_EACH, code.ALL_TO_FIRST],
  introduces: ['requests.next', 'http.send', 'workers'],
  seedCount: 20,
  untilMs: 35_000,
  parameters: { ...parameters, itemCount: 40 },
  getParameters: (seed) => ({ ...varyRate(2.9, seed), ...(seed % 2 === 0 && { arrivals: 'bursts', burstSize: 2 }) }),
  getScript: () => [],
  checks: [succeedAtLeast(80, { isTimed: true }), noClientTimesOut],
};

const slowWorker: Level<Distribution> = {
  id: 'slow-worker',
  title: 'Slow worker',
  brief:
    'About 2 jobs arrive each second. One worker takes 8 s per job instead of 1 s, and which worker it is changes from run to run. Keep most jobs from getting stuck behind the slow worker.',
  goal: 'Keep most jobs from getting stuck behind the slow worker.',
  idea: 'You can’t see a worker’s queue, but you do know how many of your calls to that worker are still in flight.',
  hint: 'Choose the worker with the fewest calls in flight. Add 1 to its count before `http.send`, and subtract 1 in a `finally`. Keep the `catch`, because a call can throw `Timeout`.',
  getPattern: getRoutingPattern,
  solution: code.LEAST_OUTSTANDING,
  wrongEdits: [code.NEVER_COUNT_DOWN, code.CHOOSE_AT_RANDOM],
  introduces: ['http.send', 'error.name'],
  seedCount: 20,
  untilMs: 50_000,
  parameters: { ...parameters, itemCount: 60 },
  getParameters: (seed) => varyRate(2.5, seed),
  getScript: (seed) => [{ atMs: 0, do: 'slow', target: pickTarget(seed), factor: 8 }],
  checks: [succeedAtLeast(80, { isTimed: true })],
};

const brokenWorker: Level<Distribution> = {
  id: 'broken-worker',
  title: 'Broken worker',
  brief:
    'One worker fails every job immediately, so `http.send` throws `ServerError`. The client doesn’t see that error and keeps waiting, so you have to retry or reject its request. Make sure most jobs still succeed.',
  goal: 'Make sure most jobs succeed, although one worker fails every job.',
  idea: 'A worker that fails fast has no calls in flight, so it looks like the best choice, even for the retry.',
  hint: 'After an error, retry the request once, but skip the worker that just failed. If the retry fails too, reject the request.',
  getPattern: getRetryPattern,
  solution: code.RETRY_ELSEWHERE,
  wrongEdits: [code.RETRY_SAME_WORKER, code.RETRY_ONLY_TIMEOUTS],
  introduces: ['requests.reject', 'error.name'],
  seedCount: 20,
  untilMs: 45_000,
  parameters: { ...parameters, itemCount: 45 },
  getParameters: (seed) => varyRate(2.4, seed),
  getScript: (seed) => [setBroken(around(1_000, seed), [pickWorker(seed)])],
  checks: [noClientTimesOut, succeedAtLeast(80)],
};

const crashedWorker: Level<Distribution> = {
  id: 'dead-worker',
  title: 'Crashed worker',
  brief:
    'One worker’s machine goes down, so calls to it never get an answer. A healthy worker takes 1 s for each job it holds. Get the jobs done before their clients time out after 10 s.',
  goal: 'Get the jobs done within 10 s, although one worker never answers.',
  idea: 'If a worker never answers, you only get an error when the call times out. Your timeout has to be long enough for a busy worker, but still leave time for a retry.',
  hint: 'Give `http.send` a timeout of a few seconds: long enough for a healthy worker that holds three jobs, but short enough to fit two attempts into 10 s. Catch the `Timeout` and retry on another worker.',
  getPattern: getTimeoutPattern,
  solution: code.TIME_OUT,
  wrongEdits: [code.TIME_OUT_EARLY, code.TIME_OUT_LATE],
  introduces: ['http.send', 'error.name'],
  seedCount: 20,
  untilMs: 45_000,
  parameters: { ...parameters, itemCount: 36 },
  getParameters: (seed) => varyRate(1.7, seed),
  getScript: (seed) => [{ atMs: around(2_000, seed), do: 'crash', target: pickTarget(seed) }],
  checks: [noClientTimesOut, succeedAtLeast(95)],
};

const overload: Level<Distribution> = {
  id: 'overload',
  title: 'Overload',
  brief:
    'About 7 jobs arrive each second, but the workers can only do 4. Serve the requests you can, and reject the rest before their clients time out after 10 s.',
  goal: 'Serve the requests you can, and reject the rest before their clients time out.',
  idea: 'A worker still does a job after your call has timed out. So once the wait in its queue is longer than your timeout, retries only add more work. That’s a retry storm.',
  hint: 'Limit how many calls each worker has in flight, and reject a request if every worker is at the limit. A job takes 1 s, so keep the limit below the number of seconds in your timeout.',
  getPattern: getSheddingPattern,
  solution: code.SHED,
  wrongEdits: [code.DROP_SILENTLY, code.LIMIT_ABOVE_TIMEOUT],
  introduces: ['requests.reject', 'workers'],
  seedCount: 20,
  untilMs: 60_000,
  parameters: { ...parameters, arrivals: 'poisson', arrivalRatePerSecond: RUSH_PER_SECOND, itemCount: 220 },
  getScript: () => [],
  checks: [noClientTimesOut, succeedAtLeast(35)],
};

const CALM_PER_SECOND = 0.5;
const LAST_RUSH_MS = 125_000;
const LAST_RUSH_END_MS = 135_000;

/** It fills every slot of a faulty worker, and ends in time for the others to take the retries. */
const scheduleShortRush = (atMs: number): Script => [
  setRate(atMs, RUSH_PER_SECOND),
  setRate(atMs + 2_100, CALM_PER_SECOND),
];

/** From this seed on, two workers freeze together, so that the timeouts of one request's attempts add up. */
const FIRST_DOUBLE_FREEZE_SEED = 21;

/** One worker is hit again and again, so that whatever a program leaks at each error adds up. */
function getBadDayScript(seed: number): Script {
  const target = pickTarget(seed);
  // If this freeze were longer, two attempts of 5 s would pass or fail by luck.
  const secondFreeze = { atMs: 64_000, do: 'pause', target: pickTarget(seed + 1), forMs: 8_000 } as const;
  const scheduleCrash = (atMs: number): Script => [
    { atMs, do: 'crash', target },
    ...scheduleShortRush(atMs),
    { atMs: atMs + 9_000, do: 'restart', target },
  ];
  return [
    setBroken(0, [pickWorker(seed), pickWorker(seed + 1)]),
    setBroken(23_000, [pickWorker(seed)]),
    // Long enough to fill a program's own queue, in which a retry must not get a new deadline.
    setRate(26_000, RUSH_PER_SECOND),
    setRate(39_000, CALM_PER_SECOND),
    setBroken(41_000, []),

    ...scheduleCrash(50_000),
    { atMs: 64_000, do: 'pause', target, forMs: 9_000 },
    ...(seed >= FIRST_DOUBLE_FREEZE_SEED ? [secondFreeze] : []),
    ...scheduleShortRush(64_000),
    ...scheduleCrash(78_000),

    setBroken(92_000, [1, 2, 3, 4]),
    setBroken(94_000, []),

    setRate(LAST_RUSH_MS, 5),
    setRate(LAST_RUSH_END_MS, 0),
  ];
}

const badDay: Level<Distribution> = {
  id: 'bad-day',
  title: 'Bad day',
  brief:
    'Two workers are broken at the same time. Then come crashes, freezes, traffic spikes and 2 s in which every worker fails. Keep answering clients. A last spike comes 30 s after the workers recover, and it needs every worker.',
  goal: 'Keep answering clients, and use every worker again once it has recovered.',
  idea: 'A retry can fail too, and all attempts share the client’s 10 s. If you stop using a worker, remember that it can recover.',
  hint: 'After an error, take that worker out of rotation for 3 to 30 s, using `performance.now()`. Or try more workers, but reject the request before its 10 s are up. If a worker never gets jobs again, check that you lower its count of calls in flight after every error.',
  getPattern: getRecoveryPattern,
  solution: code.EJECT,
  wrongEdits: [code.EJECT_FOR_EVER, code.KEEP_FAILURES_OPEN],
  introduces: ['performance.now', 'error.name'],
  seedCount: 24,
  untilMs: LAST_RUSH_END_MS + 15_000,
  parameters: { ...parameters, itemCount: 0 },
  getParameters: (seed) => varyRate(1.7, seed),
  getScript: getBadDayScript,
  checks: [
    succeedAtLeast(50, { firstJobs: 30 }),
    noClientTimesOut,
    allWorkersShareRush(5, LAST_RUSH_MS, LAST_RUSH_END_MS),
  ],
};

/** *Broken worker* comes before *Crashed worker*, because the retry after a timeout would solve both. */
export const levels = [spread, slowWorker, brokenWorker, crashedWorker, overload, badDay];

export const freePlay = createFreePlay<Distribution>(levels, {
  untilMs: 110_000,
  parameters: { ...parameters, arrivalRatePerSecond: 1.5, itemCount: 135 },
  checks: [noClientTimesOut, succeedAtLeast(80)],
});
