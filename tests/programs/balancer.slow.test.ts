import { describe, expect, test } from 'vitest';
import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { startRun } from '#runs/analysis/run.ts';
import { getEvidence } from '#runs/grader/programs/evidenceCards.ts';
import { getLevelScenario, getProgramWorld, runProgram } from '#runs/grader/programs/levels.ts';
import type { Harm } from '#worlds/common/programs/program.ts';
import { failureTexts } from '#worlds/load-balancing/explanations/failures/texts/index.ts';
import { type DistributionTotals, distributionTotals } from '#worlds/load-balancing/model/metrics/totals.ts';
import * as code from '#worlds/load-balancing/teaching/program/solutions.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { compile, findFailure } from './support.ts';

const program = findProgram('balancer')!;
const world = getProgramWorld(program);
const getLevel = (id: string) => program.levels.find((level) => level.id === id)!;

async function run(levelId: string, source: string, seed = 1) {
  const level = getLevel(levelId);
  const result = await runProgram(program, level, getLevelScenario(program, level, seed), compile(program, source));
  const { entries } = recordRun(result.scenario, world);
  const list = (kind: string) => entries.filter((entry) => entry.kind === kind);
  return { ...result, harm: result.harms.find(Boolean)!, list };
}

const sumColumn = ({ table }: Harm, column: string): number =>
  table!.rows.reduce((sum, { counts }) => sum + counts[table!.columns.indexOf(column)]!, 0);

const readTotal = ({ table }: Harm, name: string): number =>
  Number.parseInt(table!.totals.find((total) => total.includes(name)) ?? '0', 10);

describe('the levels', () => {
  test.each([
    ['spread', 'Round robin', 'least-requests'],
    ['slow-worker', 'Least outstanding requests', 'least-requests'],
    ['broken-worker', 'Retry on another worker', 'circuit-breaker'],
    ['dead-worker', 'Timeout and retry', 'backoff'],
    ['overload', 'Load shedding', 'load-shedding'],
    ['bad-day', 'Passive health checks', 'circuit-breaker'],
  ])('%s varies its arrivals, applies its faults, ends when idle, and names %s', async (id, name, recipe) => {
    const { solution, untilMs } = getLevel(id);
    const { pattern, list, scenario } = await run(id, solution);
    const other = await run(id, solution, 5);
    expect(list('itemCreated')[9]!.atMicros).not.toBe(other.list('itemCreated')[9]!.atMicros);
    expect(list('commandMissed')).toEqual([]);
    expect(scenario.untilMs).toBeLessThan(untilMs);
    expect(pattern!.name).toBe(name);
    const { failures, fixes }: FailureTexts = failureTexts;
    const { page } = failures[pattern!.link.replace('#/failures/distribution/', '')]!;
    expect(typeof page === 'object' && page.fixes.map((fix) => fixes[fix]?.recipe)).toContain(recipe);
  });

  test('retries without ejection are not called health checks, and are compared with the solution', async () => {
    const { pattern, list } = await run('bad-day', code.SHED.replace('=== 2', '=== 4'));
    const solution = await run('bad-day', code.EJECT);
    expect(pattern!.name).toBeUndefined();
    expect(pattern!.sentence.match(/\d+/g)!.map(Number)).toEqual([
      list('workFailed').length,
      solution.list('workFailed').length,
    ]);
  });

  test.each([
    [2_000, 1, 3_000],
    [5_000, 4, 30_000],
  ])('a timeout of %d ms, a limit of %d and an ejection of %d ms pass', async (timeoutMs, limit, ejectionMs) => {
    const source = code.EJECT.replace('5000', `${ejectionMs}`)
      .replace('4000', `${timeoutMs}`)
      .replace('< 3', `< ${limit}`);
    expect(await findFailure(program, source, program.levels, 2)).toBeUndefined();
  });
});

describe('the driver', () => {
  test('a retry hides a ServerError from the client', async () => {
    const { list } = await run('broken-worker', code.RETRY_ELSEWHERE);
    expect(list('workFailed')).not.toEqual([]);
    expect(list('clientAnswered')).toMatchObject(list('itemCreated').map(() => ({ data: { isDone: true } })));
  });

  test('a job whose client has timed out is not rejected too', async () => {
    const { list } = await run('dead-worker', code.ROUND_ROBIN);
    expect(list('clientGaveUp')).not.toEqual([]);
    expect(list('jobRefused')).toEqual([]);
  });

  test('an error names the value that is no request', async () => {
    await expect(run('spread', code.STARTER.replace('worker, request', 'worker, request.id'))).rejects.toThrow(
      'not 1.',
    );
  });
});

describe('the evidence', () => {
  test('round robin with an await has at most one call in flight', async () => {
    const { harm } = await run('spread', code.AWAIT_EACH);
    expect(harm.table!.totals).toContainEqual(expect.stringContaining(' 1 in flight'));
  });

  test('a retry storm shows its timeouts and repeats, and blames no job', async () => {
    const { harm } = await run('overload', code.TIME_OUT.replace('4000', '3000'));
    expect(harm.sentence).toMatch(/album.* \d+ .*too late.* \d+ × 1 s.* 3 s/);
    expect(harm.subject).toBeUndefined();
    expect(sumColumn(harm, 'timed out')).toBeGreaterThan(sumColumn(harm, 'succeeded'));
    expect(readTotal(harm, 'repeated')).toBeGreaterThan(100);
  });

  test.each(program.levels.map(({ id }, index) => [id, index] as const))(
    '%s has the picture’s counts',
    async (id, index) => {
      const { harm, scenario } = await run(id, program.levels[index - 1]?.solution ?? program.starter);
      const shown = startRun(scenario, world);
      shown.runUntil(harm.atMicros);
      const { counts } = shown.foldState(distributionTotals.id) as DistributionTotals;
      expect(sumColumn(harm, 'succeeded')).toBeLessThanOrEqual(counts.stored);
      expect(sumColumn(harm, 'failed')).toBe(counts.failures);
      expect(readTotal(harm, 'rejected')).toBe(counts.refused);
    },
  );

  test.each(['slow-worker', 'dead-worker'])('an uncaught Timeout is named in %s', async (id) => {
    const source = code.ROUND_ROBIN.replace('await requests.reject(request)', 'throw error');
    const { harm, calls } = await run(id, source);
    expect(getEvidence(calls, harm, () => 'It').crash).toMatch(/^It crashed in line \d+: uncaught Timeout\./);
  });
});

test('a crashed process makes http.send throw at once, so a retry without a timeout serves every job', async () => {
  const level = getLevel('dead-worker');
  const script = [{ atMs: 2_000, do: 'crash', target: 'worker-2', processOnly: true }];
  const scenario = { ...getLevelScenario(program, level, 1), script };
  const result = await runProgram(program, level, scenario, compile(program, getLevel('broken-worker').solution));
  const kinds = recordRun(result.scenario, world).entries.map(({ kind }) => kind);
  expect(kinds).toContain('connectionFailed');
  expect(result.harms.filter(Boolean)).toEqual([]);
});
