import { describe, expect, test } from 'vitest';
import type { FailureTexts } from '#engine/failures/failureTexts.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { recordRun } from '#runs/analysis/record.ts';
import { getLevelScenario, getProgramWorld, runProgram } from '#runs/grader/programs/levels.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { failureTexts } from '#worlds/work-queue/explanations/failures/texts/index.ts';
import { compile } from './support.ts';

const program = findProgram('worker')!;
const getLevel = (id: string) => program.levels.find((level) => level.id === id)!;

const inLoop = (body: string) => `let failures = 0;
export async function worker({ queue, photos, album }) { while (true) { const job = await queue.receive(); ${body} } }`;

const WORK = 'await album.save(await photos.resize(job), job.id); await queue.delete(job);';

async function run(levelId: string, code: string, change: Partial<Scenario> = {}) {
  const level = getLevel(levelId);
  const base = getLevelScenario(program, level, 1);
  const scenario = { ...base, ...change, parameters: { ...base.parameters, ...change.parameters } };
  const result = await runProgram(program, level, scenario, compile(program, code));
  const { entries } = recordRun(result.scenario, getProgramWorld(program));
  return { ...result, list: (kind: string) => entries.filter((entry) => entry.kind === kind) };
}

describe('the levels', () => {
  test.each([
    ['failures', 'ack-after-work'],
    ['poison', 'dead-letter'],
    ['outage', 'backoff'],
    ['duplicates', 'inbox'],
    ['bad-day', 'inbox'],
  ])('%s applies all its faults, and links to the recipe %s', async (id, recipe) => {
    const { pattern, list } = await run(id, getLevel(id).solution);
    expect(list('commandMissed')).toEqual([]);
    expect(pattern!.name).toBeDefined();
    const { failures, fixes }: FailureTexts = failureTexts;
    const { page } = failures[pattern!.link.replace('#/failures/work-queue/', '')]!;
    expect(typeof page === 'object' && page.fixes.map((fix) => fixes[fix]?.recipe)).toContain(recipe);
  });

  test.each([
    ['await queue.release(job, 1000 * 2 ** job.deliveryCount)', 'backoff'],
    ['await queue.release(job, 3000 * job.deliveryCount)', 'backoff'],
    ['await queue.release(job); await sleep(1000 * 2 ** failures++)', 'backoff'],
    ['await queue.release(job, 5000)', 'a constant delay'],
    ['await sleep(5000); await queue.release(job)', 'a constant delay'],
    ['await queue.release(job); await sleep(5000)', 'a constant delay'],
    ['throw error', undefined],
    ['await queue.release(job, 4000 + Math.random() * 4000)', 'a delay'],
  ])('call "%s" a retry with %s', async (onError, name) => {
    const { pattern } = await run('outage', inLoop(`try { ${WORK} } catch (error) { ${onError} }`));
    expect(pattern?.name).toBe(name && `Retry with ${name}`);
  });

  test('do not call the queue empty while a poison message is in it', async () => {
    const { harms } = await run('poison', inLoop(WORK));
    const index = getLevel('poison').checks.findIndex(({ title }) => title.startsWith('The queue is empty'));
    expect(harms[index]?.sentence).toMatch(/^Job 2 is still in the queue after 5 min/);
  });

  test('end a run soon after its last job, and later after another fault', async () => {
    const { scenario, list } = await run('failures', inLoop(WORK));
    const lastMs = list('itemDeleted').at(-1)!.atMicros / 1_000;
    expect(scenario.untilMs - lastMs).toBeLessThan(5_000);
    const script = [...scenario.script, { atMs: Math.floor(lastMs) - 1_500, do: 'crash', target: 'busy-worker' }];
    const killed = await run('failures', inLoop(WORK), { script, untilMs: scenario.untilMs });
    expect(killed.scenario.untilMs).toBeGreaterThan(scenario.untilMs);
    expect(killed.harms.filter(Boolean)).toEqual([]);
  });
});

describe('the driver', () => {
  const calm = { script: [], parameters: { workers: 1, itemCount: 2, failureProbability: 0 } };

  test.each([
    ['await queue.delete(job.id)', /^queue.delete needs the job .*, not 1\.$/],
    ['await album.save(job)', /^album.save needs the thumbnail .*, not .*deliveryCount/],
    ["await queue.release(job, '5s')", /not "5s"/],
  ])('names the value in "%s"', async (body, sentence) => {
    await expect(run('failures', inLoop(body), calm)).rejects.toThrow(sentence);
  });

  test('does not draw deleted jobs in a buffer as lost', async () => {
    const code = inLoop(`await queue.delete(job);
      const other = await queue.receive();
      await queue.delete(other);
      for (const next of [job, other]) await album.save(await photos.resize(next));`);
    const { list } = await run('failures', code, calm);
    expect(list('effectApplied')).toHaveLength(2);
    expect(list('jobLost')).toEqual([]);
  });

  test('answers two resizes of one job', async () => {
    const code = inLoop(`await Promise.all([photos.resize(job), photos.resize(job)]); ${WORK}`);
    expect((await run('failures', code, calm)).list('programExited')).toEqual([]);
  });

  test('lets a lost deadLetter request time out', async () => {
    const script = [{ atMs: 0, do: 'drop', kind: 'deadLetter' }];
    const { list } = await run('failures', inLoop('await queue.deadLetter(job)'), { ...calm, script });
    expect(list('programExited')).toMatchObject([{ data: { error: expect.stringContaining('Timeout') } }]);
  });

  test.each([
    ["throw new Error('crash')", 2],
    ['return', 1],
  ])('after "%s", gets %i of two jobs done', async (exit, count) => {
    expect((await run('failures', inLoop(`${WORK} ${exit}`), calm)).list('effectApplied')).toHaveLength(count);
  });
});

test('a worker that waits for an extension is not shown as sleeping', async () => {
  const { scenario } = await run('failures', inLoop(`await queue.extend(job); ${WORK}`));
  const trace = JSON.stringify(recordRun(scenario, getProgramWorld(program)).entries);
  expect(trace.includes('working.extending')).toBe(true);
  expect(trace.includes('working.sleeping')).toBe(false);
});
