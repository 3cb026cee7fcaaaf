import { expect, it } from 'vitest';
import { runCode } from '#page/features/exercises/runCode.ts';
import { runScenario } from '#runs/analysis/run.ts';
import type { CodeEvent } from '#runs/grader/messages.ts';
import { onResult } from '#worlds/work-queue/teaching/exercises/onResult/index.ts';
import { world as workQueue } from '#worlds/work-queue/world.ts';

/** Runs a learner's code and collects all its events. */
const collectEvents = (code: string, exercise = onResult.id) =>
  new Promise<readonly CodeEvent[]>((resolve) => {
    const events: CodeEvent[] = [];
    runCode({ do: 'try', exercise, code }, (news) => {
      events.push(news);
      if (news.kind === 'over') resolve(events);
    });
  });

const getFailedChecks = (news: readonly CodeEvent[]) =>
  news.flatMap((one) => (one.kind === 'tried' ? one.tried.checks.filter(({ fault }) => fault) : []));

it('runs the code in every test case', async () => {
  const news = await collectEvents(onResult.solution.code);
  expect(news.map(({ kind }) => kind)).toEqual([...onResult.testCases.map(() => 'tried'), 'over']);
  expect(getFailedChecks(news)).toEqual([]);
});

it('rejects a stateful rule, even if it passes every check', async () => {
  const news = await collectEvents(`const saved: string[] = [];
export function onResult(result: Result, album: Album): Answer {
  if (saved.includes(result.job)) return ignore();
  saved.push(result.job);
  return save(result.job);
}`);
  expect(getFailedChecks(news)).toEqual([]);
  expect(news.find(({ kind }) => kind === 'mistake')).toMatchObject({
    mistake: { sentence: expect.stringContaining('in a variable') },
  });
});

it('reports console output, up to a limit', async () => {
  const print = (times: number) =>
    onResult.solution.code.replace('{\n', `{\n  for (let n = 0; n < ${times}; n++) console.log(result.job, n);\n`);
  const printed = (await collectEvents(print(40))).find((one) => one.kind === 'printed');
  expect(printed?.lines.slice(0, 2)).toEqual(['1 0', '1 1']);
  expect(printed?.lines.length).toBe(50);
  expect(printed?.count).toBeGreaterThan(50);
  expect(printed!.count % 40).toBe(0);
});

it('runs nothing if the code has a syntax error', async () => {
  const news = await collectEvents(onResult.solution.code.replace('ignore()', 'ignore('));
  expect(news.map(({ kind }) => kind)).toEqual(['mistake', 'over']);
});

it('ends a run where the rule throws, and can replay it up to there', async () => {
  const [stopped] = await collectEvents(onResult.solution.code.replace('ignore()', 'ignored()'));
  if (stopped?.kind !== 'tried') throw new Error('nothing was tried');
  expect(stopped.mistake).toEqual({ sentence: 'ignored is not defined.', line: 4 });
  const { scenario, checks } = stopped.tried;
  expect(checks.every(({ fault }) => fault?.because.startsWith('Your rule stopped'))).toBe(true);
  expect(scenario.rule!.decisions.length).toBeGreaterThan(0);
  expect(runScenario(scenario, workQueue).endedAtMs).toBe(scenario.untilMs);
});
