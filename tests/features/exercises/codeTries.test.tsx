import { expect, it } from 'vitest';
import { runScenario } from '../../../src/analysis/run.ts';
import { runCode } from '../../../src/features/exercises/codeTries.ts';
import type { CodeEvent } from '../../../src/grader/messages.ts';
import { onResult } from '../../../src/worlds/work-queue/exercises/onResult/index.ts';
import { world as workQueue } from '../../../src/worlds/work-queue/index.ts';

/** All that the page hears of a learner's code. */
const newsOf = (code: string, exercise = onResult.id) =>
  new Promise<readonly CodeEvent[]>((resolve) => {
    const heard: CodeEvent[] = [];
    runCode({ do: 'try', exercise, code }, (news) => {
      heard.push(news);
      if (news.kind === 'over') resolve(heard);
    });
  });

const faultsIn = (news: readonly CodeEvent[]) =>
  news.flatMap((one) => (one.kind === 'tried' ? one.tried.checks.filter(({ fault }) => fault) : []));

it('runs the code in every situation', async () => {
  const news = await newsOf(onResult.solution.code);
  expect(news.map(({ kind }) => kind)).toEqual([...onResult.situations.map(() => 'tried'), 'over']);
  expect(faultsIn(news)).toEqual([]);
});

it('refuses a rule that remembers, although it keeps every promise', async () => {
  const news = await newsOf(`const saved: string[] = [];
export function onResult(result: Result, album: Album): Answer {
  if (saved.includes(result.job)) return ignore();
  saved.push(result.job);
  return save(result.job);
}`);
  expect(faultsIn(news)).toEqual([]);
  expect(news.find(({ kind }) => kind === 'mistake')).toMatchObject({
    mistake: { sentence: expect.stringContaining('keeps something in a variable') },
  });
});

it('tells what the code printed, up to a cap', async () => {
  const print = (times: number) =>
    onResult.solution.code.replace('{\n', `{\n  for (let n = 0; n < ${times}; n++) console.log(result.job, n);\n`);
  const printed = (await newsOf(print(40))).find((one) => one.kind === 'printed');
  expect(printed?.lines.slice(0, 2)).toEqual(['1 0', '1 1']);
  expect(printed?.lines.length).toBe(50);
  expect(printed?.count).toBeGreaterThan(50);
  expect(printed!.count % 40).toBe(0);
});

it('tries nothing where the code can’t be read', async () => {
  const news = await newsOf(onResult.solution.code.replace('ignore()', 'ignore('));
  expect(news.map(({ kind }) => kind)).toEqual(['mistake', 'over']);
});

it('ends a run where the rule stops, and can play it until then', async () => {
  const [stopped] = await newsOf(onResult.solution.code.replace('ignore()', 'ignored()'));
  if (stopped?.kind !== 'tried') throw new Error('nothing was tried');
  expect(stopped.mistake).toEqual({ sentence: 'ignored is not defined.', line: 4 });
  const { scenario, checks } = stopped.tried;
  expect(checks.every(({ fault }) => fault?.because.startsWith('Your rule stopped'))).toBe(true);
  expect(scenario.rule!.decisions.length).toBeGreaterThan(0);
  expect(runScenario(scenario, workQueue).endedAtMs).toBe(scenario.untilMs);
});
