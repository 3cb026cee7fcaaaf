import { describe, expect, test } from 'vitest';
import { createGrade, type Grade } from '#cli/build/grade.ts';
import { formatGrade } from '#cli/build/report.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getNodeActions } from '#page/features/stage/menu/nodeActions.ts';
import { createProgramLinks } from '#page/state/programLink.ts';
import { startRun } from '#runs/analysis/run.ts';
import { selectEvidence } from '#runs/grader/programs/evidence.ts';
import { getLevelScenario, getProgramWorld, runProgram } from '#runs/grader/programs/levels.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { stages } from '../support/stages.ts';
import { compile } from './support.ts';

const raft = findProgram('raft')!;
const world = getProgramWorld(raft);
const { solution } = raft.freePlay;

function play(code: string, changes: Partial<Scenario> = {}) {
  const scenario = { ...getLevelScenario(raft, raft.freePlay, 1), untilMs: 3_000, ...changes };
  return runProgram(raft, { ...raft.freePlay, checks: [], listWarnings: undefined }, scenario, compile(raft, code));
}

/** `body` begins in line 1. */
const run = (body: string, changes?: Partial<Scenario>) =>
  play(`export async function raft({ me, peers, state, timer, rpc, disk }) { ${body} }`, changes);

const GRANT = 'return { term: 1, voteGranted: true };';

const exchange = ({ handler = GRANT, request = '{ term: 1 }', onReply = '' }) =>
  run(`rpc.onRequestVote(async (request) => { ${handler} });
    const reply = await rpc.requestVote(peers[0], ${request}); ${onReply}`);

describe('the steps', () => {
  test.each([
    { edit: 'state.log[1] = { term: 9 }', title: 'replaces entry 1' },
    { edit: 'state.log.length = 2', title: 'deletes entries 2–3' },
    { edit: 'state.log.pop()', title: 'deletes entry 3' },
    { edit: 'state.log.splice(2, 9, { term: 9 })', title: 'replaces entry 2, deletes entry 3' },
    { edit: 'state.log.fill({ term: 2 }, 1)', title: 'replaces entries 1 and 3' },
    { edit: 'state.log = state.log.concat({ term: 9, own: 1 })', title: 'adds entry 4' },
    { edit: 'state.log = structuredClone(state).log.slice(0, 3)', title: 'deletes entry 3' },
    { edit: 'const { log } = { ...state }; log.push({ term: 9 })', title: 'adds entry 4' },
  ])('say what $edit changes', async ({ edit, title }) => {
    const { calls } = await run(`state.log.push({ term: 1 }, { term: 2 }, { term: 3 }); disk.save();\n${edit}`);
    expect(calls.at(-1)).toMatchObject({ notice: { title }, lines: [2] });
  });

  test('name the caller of a helper', async () => {
    const { calls } = await run('function save() { disk.save(); }\nsave();');
    expect(calls[0]).toMatchObject({ lines: [1], caller: 2 });
  });

  test.each([
    { handler: `await sleep(5);\n${GRANT}`, lines: [2], caller: undefined },
    { handler: `\nfunction grant() { ${GRANT} }\nreturn grant()`, lines: [2], caller: 3 },
  ])('place a reply at its return', async ({ handler, ...place }) => {
    const { calls } = await exchange({ handler });
    expect(calls.find(({ text }) => text === 'reply')).toMatchObject(place);
  });

  test('show the terms of a request and its reply', async () => {
    const { calls } = await exchange({ request: '{ term: 7 }' });
    expect(calls[0]!.notice).toEqual({
      title: expect.stringContaining('term 7'),
      result: expect.stringContaining('term 1'),
    });
  });

  test('leave out routine calls after the user’s own action', async () => {
    const { calls } = await run('await sleep(1); timer.reset(9000); state.currentTerm = 1; disk.save();');
    const rows = selectEvidence(calls, { atMicros: 1_000_000, fromMicros: 0, processes: ['server-1'] });
    expect(rows.map(({ text }) => text)).toEqual(['set']);
  });

  test('refuse a method that has lost its this', async () => {
    await expect(run('timer.onTimeout(function () { this.term; }); timer.reset(1);')).rejects.toThrow(/arrow function/);
  });

  test('give a kill no line', async () => {
    const { calls } = await run('await sleep(500);', { script: [{ atMs: 5, do: 'crash', target: 'server-1' }] });
    expect(calls.find(({ kind }) => kind === 'killed')!.lines).toEqual([]);
  });
});

describe('messages', () => {
  test.each([
    { request: '{ term: 1, candidateId: me }', handler: `state.votedFor = request.candidateId; ${GRANT}` },
    { handler: `const { entries = [], ...rest } = request; request.hint ?? 0; ${GRANT}` },
    {
      handler: 'return { ...structuredClone(request), voteGranted: true };',
      onReply: 'console.log({ ...reply }, reply);',
    },
    { onReply: 'const refusal = { conflictIndex: 1 }; reply.conflictIndex; reply.peer = 1;' },
  ])('allow %o', async (parts) => {
    const { calls, warnings } = await exchange(parts);
    expect([...warnings, ...calls.filter(({ kind }) => kind === 'exited')]).toEqual([]);
  });

  test.each([
    { onReply: 'const granted = reply.granted;', names: 'voteGranted' },
    { handler: 'const { candidateId } = request;', names: '(request, from)' },
    { handler: '', names: '{ term, voteGranted }' },
  ])('refuse %o', async ({ names, ...parts }) => {
    await expect(exchange(parts)).rejects.toThrow(names);
  });

  test.each([
    { handler: `request.lastLogTerm; ${GRANT}`, line: 1 },
    { onReply: 'reply.success;', line: 2 },
  ])('warn about %o', async ({ line, ...parts }) => {
    expect((await exchange(parts)).warnings).toMatchObject([{ line }]);
  });
});

describe('the limits', () => {
  test.each([
    { body: 'timer.onTimeout(() => timer.reset(0)); timer.reset(0);', names: 'timers' },
    {
      body: `rpc.onRequestVote(() => { ${GRANT} });
        const ask = () => peers.forEach((peer) => rpc.requestVote(peer, { term: 1 }).then(ask));
        if (me === 'server-1') ask();`,
      names: 'requests',
    },
  ])('stop runaway $names', async ({ body, names }) => {
    await expect(run(body)).rejects.toThrow(names);
  });

  test('allow 50 ms heartbeats, whose link leaves out the long tape', async () => {
    const code = solution.replace(/broadcast, \d+/, 'broadcast, 50');
    const { scenario, warnings } = await play(code, { untilMs: 8_000 });
    expect(warnings).toEqual([]);
    const links = createProgramLinks(world, raft, { level: raft.freePlay, scenario, code });
    expect(links).toMatchObject({ value: { full: expect.not.stringContaining('tape=') } });
  });
});

test.each([
  { id: 'majority', bandCount: 1 },
  { id: 'commit', bandCount: 2 },
])('the picture of $id has logs only with jobs, and no idle commands', async ({ id, bandCount }) => {
  const level = raft.levels.find((known) => known.id === id)!;
  const { scenario } = await runProgram(raft, level, getLevelScenario(raft, level, 1), compile(raft, solution));
  const simulation = startRun(scenario, world);
  simulation.runUntil(1);
  const { view } = simulation;
  const context = { view, fold: <S>(fold: string) => simulation.foldState(fold) as S, ruleName: scenario.rule!.name };
  const stage = stages[raft.world]!;
  expect('bands' in stage && stage.bands(context, 'x')).toHaveLength(bandCount);
  const verbs = getNodeActions(world, view, 'server-1').map((action) => action.do);
  expect(new Set(verbs)).toEqual(new Set(['crash', 'pause', 'skew']));
});

test('the terminal shows a reached milestone, and the rules of the level that fails', async () => {
  const index = raft.levels.findIndex(({ milestone }) => milestone !== undefined);
  const reached = raft.levels[index]!;
  const next = raft.levels[index + 1]!;
  const shownRun = await runProgram(raft, next, getLevelScenario(raft, next, 1), compile(raft, reached.solution));
  const grade: Grade = createGrade(raft).map((entry, place) => ({
    ...entry,
    status: place <= index ? 'passed' : 'failed',
    shownRun,
  }));
  const text = formatGrade(raft, undefined, grade).join('\n');
  for (const expected of [reached.milestone!, ...next.rules!.map((rule) => rule.text)])
    expect(text).toContain(expected);
});
