import { describe, expect, test } from 'vitest';
import type { ScenarioEntry } from '#engine/simulation/scenarios/types.ts';
import { DistributionRun, set, uploads } from '../../../../support/distribution.ts';

/** A job that is uploaded at t is dispatched at t, reaches its worker at t + 100, and ends at t + 1,100. */
const MANUAL = { arrivalRatePerSecond: 0, workers: 1, linkMs: 100, submitLinkMs: 0, processingMs: 1_000 };

type Script = readonly ScenarioEntry[];

const at = (atMs: number, verb: string): ScenarioEntry => ({ atMs, do: verb, target: 'worker-1' });
const crashProcess = (atMs: number): ScenarioEntry => ({ ...at(atMs, 'crash'), processOnly: true });

/** Uploads jobs at 100 ms and at 2 s. */
const play = (parameters: object, script: Script, untilMs = 30_000) =>
  new DistributionRun(
    { ...MANUAL, ...parameters },
    [...uploads(1, 100), ...uploads(1, 2_000), ...script].toSorted((a, b) => a.atMs - b.atMs),
  ).runUntil(untilMs);

describe('a process crash', () => {
  const cutReplies = { atMs: 400, do: 'cut', from: 'worker-1', to: 'dispatcher', bothWays: false };

  test.each<[string, Script, readonly string[], number]>([
    ['resets open connections and refuses new ones', [crashProcess(500)], ['reset', 'refused'], 0],
    ['fails the jobs of a frozen worker', [at(300, 'pause'), crashProcess(2_500)], ['reset', 'refused'], 0],
    ['ends with a restart', [crashProcess(500), at(1_000, 'restart')], ['reset'], 0],
    ['turns silent when the machine is killed', [crashProcess(500), at(1_000, 'crash')], ['reset'], 1],
    ['does nothing to a machine that is down', [at(500, 'crash'), crashProcess(1_000)], [], 2],
    ['is silent behind a cut link', [cutReplies, crashProcess(500)], [], 2],
  ])('%s', (_, script, reasons, lost) => {
    const run = play({}, script);
    expect(run.facts('connectionFailed').map(({ reason }) => reason)).toEqual(reasons);
    expect(run.dispatcher.open.size).toBe(lost);
    expect([run.metric('lost'), run.metric('stopErrors')]).toEqual([lost, 0]);
  });

  test('fails a waiting health check and the next one, before their timeout', () => {
    const run = play({ healthCheckMs: 400, unhealthyAfter: 2 }, [crashProcess(600)], 900);
    expect(run.facts('workerTakenOut')).toHaveLength(1);
  });

  test('is repaired by a liveness probe', () => {
    const run = play({ healthCheckMs: 400, whenUnhealthy: 'restart' }, [crashProcess(600)]);
    expect(run.facts('workerReplaced')).toHaveLength(1);
    expect(run.metric('inTime')).toBe(1);
  });

  test('misses a node', () => {
    expect(play({ nodeCpus: 2 }, [crashProcess(500)]).process('worker-1').status).toBe('up');
  });

  test('attracts 22 or 23 of 60 jobs with HAProxy’s tie-break, as measured in HAProxy 2.6', () => {
    const parameters = { arrivalRatePerSecond: 2.5, itemCount: 60, linkMs: 1, submitLinkMs: 1 };
    const policy = { dispatchPolicy: 'leastBusy', tieBreak: 'leastRecentlyUsed' };
    const run = new DistributionRun({ ...parameters, ...policy }, [{ ...crashProcess(2_100), target: 'worker-2' }]);
    expect([22, 23]).toContain(run.runUntil(30_000).metric('failures'));
  });
});

describe('the breaker timeout', () => {
  const BREAKER = { breakerFailures: 2, breakerTimeoutMs: 3_000, breakerOpenMs: 1_000 };

  test.each<[string, object, ScenarioEntry]>([
    ['a machine that is down', {}, at(50, 'crash')],
    ['a crashed process', {}, crashProcess(50)],
    ['a frozen worker', {}, at(50, 'pause')],
    ['jobs whose slots were freed first', { openJobsLimit: 8, breakerTimeoutMs: 6_000 }, at(50, 'crash')],
  ])('opens the breaker for %s, and again after its test', (_, changes, fault) => {
    const run = play({ ...BREAKER, ...changes }, [fault, ...uploads(1, 10_000)]);
    expect(run.facts('breakerOpened').map(({ isAgain }) => isAgain)).toEqual([false, true]);
  });

  test.each<[string, object, Script]>([
    ['it is not set', { breakerTimeoutMs: 0 }, [at(50, 'crash')]],
    ['the replies are in time', {}, []],
    ['the breaker was switched off', {}, [at(50, 'crash'), set(2_500, 'breakerFailures', 0)]],
  ])('counts nothing if %s', (_, changes, script) => {
    expect(play({ ...BREAKER, ...changes }, script).facts('replyTimedOut')).toEqual([]);
  });

  test('ignores a late success, which still reaches its client', () => {
    const run = play({ ...BREAKER, breakerTimeoutMs: 500 }, []);
    expect(run.facts('breakerOpened')).toHaveLength(1);
    expect(run.metric('inTime')).toBe(2);
  });

  test('lets the breaker close after a restart', () => {
    const run = play(BREAKER, [at(50, 'crash'), at(8_000, 'restart'), ...uploads(1, 10_000)]);
    expect(run.facts('breakerClosed')).toHaveLength(1);
  });
});
