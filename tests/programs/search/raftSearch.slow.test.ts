import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { RecordedRun } from '#engine/narration/runHistory.ts';
import { getLevelScenario, replayProgram, runProgram } from '#runs/grader/programs/levels.ts';
import { findBug } from '#runs/grader/search/findBug.ts';
import { retestPlan } from '#runs/grader/search/retestPlan.ts';
import { tryPlan } from '#runs/grader/search/tryPlan.ts';
import { edit } from '#worlds/common/programs/edits.ts';
import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import { listActions } from '#worlds/raft/teaching/program/server/search/actions.ts';
import { findProgram } from '#worlds/registry/programs.ts';
import { compile } from '../support.ts';

const raft = findProgram('raft')!;
const search = raft.search!;
const read = (path: string) => readFileSync(`tests/programs/cases/${path}`, 'utf8');
const BASE = read('raft/right-base.ts');
const WITHDRAWS = read('raft-search/wrong-leader-withdraws-entry.ts');

const createRunner = (code: string) => {
  const open = compile(raft, code);
  return (plan: FaultPlan) => tryPlan(raft, plan, open);
};

const createPlan = (moves: FaultPlan['moves'], settings = {}): FaultPlan => ({
  seed: 1,
  settings: { servers: 3, linkMs: 80, linkJitterMs: 0, messageDuplicationProbability: 0, ...settings },
  moves,
});

const ELECT = { do: 'elect', servers: [1] };
const SUBMIT = { do: 'submit', count: 1 };
const wait = (ms: number) => ({ do: 'wait', ms });
const WITHDRAWAL = [ELECT, { do: 'isolate', servers: [1] }, SUBMIT, wait(3_000), wait(3_000), SUBMIT];

describe('the search', () => {
  test.each([
    ['wrong-leader-withdraws-entry.ts', 'Logs stay consistent'],
    ['wrong-acknowledges-before-saving.ts', 'Logs stay consistent'],
    ['wrong-mismatch-clears-vote.ts', 'One elected leader per term'],
  ])('finds and shrinks %s, which passes every level', async (file, property) => {
    const run = createRunner(read(`raft-search/${file}`));
    const { bug } = await findBug(search, [run], { seed: 1, maxRuns: 300 });
    expect(bug).toMatchObject({ property });
    expect(bug!.plan.moves.length).toBeLessThanOrEqual(10);
    expect(search.checkPlan(bug!.plan).ok).toBe(true);
    expect((await retestPlan(bug!.plan, run)).failure).toEqual(bug);
    expect((await retestPlan(bug!.plan, createRunner(BASE))).failure).toBeUndefined();
  });
});

describe('a plan’s run', () => {
  const onSubmit = (code: string) => edit(BASE, ['rpc.onSubmit((command) => {', `rpc.onSubmit((command) => { ${code}`]);

  test.each([
    ['too many timers', 'setInterval(() => {}, 1);'],
    ['too many calls in a step', 'for (let i = 0; i < 1100; i++) disk.save();'],
    ['too much memory', 'for (const all = []; ; ) all.push(new Array(1e6).fill(1));'],
  ])('is skipped at a limit: %s', async (_, code) => {
    expect(await createRunner(onSubmit(code))(createPlan([ELECT, SUBMIT, wait(3_000)]))).toMatchObject({
      kind: 'skipped',
    });
  });

  test.each(['for (;;);', 'for (;;) disk.save();', '(async () => { for (;;) await null; })();'])(
    'fails in the endless loop %s',
    async (code) => {
      expect(await createRunner(onSubmit(code))(createPlan([ELECT, SUBMIT]))).toMatchObject({
        failure: { mistake: { sentence: expect.any(String) } },
      });
    },
  );

  test.each([
    { earlier: '', kind: 'skipped' },
    { earlier: 'setTimeout(() => { if (me === "server-1") throw new Error("Oops"); }, 100);', kind: 'failed' },
  ])('is $kind by what happens before a limit, and its tape replays that part', async ({ earlier, kind }) => {
    const flood = 'setTimeout(() => setInterval(() => {}, 1), 1_000);';
    const code = edit(BASE, ['let heard', `${earlier} ${flood} let heard`]);
    const plan = createPlan([ELECT, wait(5_000)]);
    expect(await createRunner(code)(plan)).toMatchObject({ kind });
    const level = search.toLevel(plan);
    const run = await runProgram(raft, level, getLevelScenario(raft, level, 1), compile(raft, code));
    expect(run.limit).toBeDefined();
    expect(run.scenario.untilMs).toBeGreaterThan(1_000);
    expect(replayProgram(raft, level, run.scenario).harms).toEqual(run.harms);
  });

  test('fails with the line and the steps of a mistake', async () => {
    const code = onSubmit('state.commitIndex = -1;');
    const line = code.split('\n').findIndex((text) => text.includes('= -1;')) + 1;
    expect(await createRunner(code)(createPlan([ELECT, SUBMIT]))).toMatchObject({
      failure: { mistake: { line }, steps: [{ kind: 'action' }, { kind: 'event' }, { kind: 'action' }] },
    });
  });

  test('allows an election to take far longer than a level does, but not for ever', async () => {
    const withTimeout = (ms: string) => createRunner(edit(BASE, ['1500 + Math.random() * 1500', ms]))(createPlan([]));
    expect(await withTimeout('30_000 + Math.random() * 10_000')).toMatchObject({ kind: 'passed' });
    expect(await withTimeout('1e9')).toMatchObject({ kind: 'failed' });
  });

  test('doesn’t count the time in which elections are forced', async () => {
    const code = edit(BASE, ['1500 + Math.random() * 1500', '30_000 + Math.random() * 10_000']);
    const tie = [...[1, 2, 3].map((server) => ({ do: 'timeOut', servers: [server] })), wait(25_000)];
    expect(await createRunner(code)(createPlan([...tie, ...tie, ...tie]))).toMatchObject({ kind: 'passed' });
  });

  test('has the same steps in its tape', async () => {
    const level = search.toLevel(createPlan(WITHDRAWAL));
    const run = await runProgram(raft, level, getLevelScenario(raft, level, 1), compile(raft, WITHDRAWS));
    expect(run.steps).not.toHaveLength(0);
    expect(replayProgram(raft, level, run.scenario).steps).toEqual(run.steps);
  });
});

describe('a fault that is aimed at a warning', () => {
  const SAVE_LATE = 'setTimeout(() => disk.save(), 5);';
  const onWarning = (fault: string, count = 2) => ({ do: 'onWarning', fault, count });

  test.each([
    ['a vote', edit(BASE, ['votedFor = from; disk.save();', `votedFor = from; ${SAVE_LATE}`])],
    ['an entry', edit(BASE, ['if (dirty) disk.save();', `if (dirty) ${SAVE_LATE}`])],
  ])('exposes %s that is saved 5 ms too late', async (_, code) => {
    const moves = [{ do: 'isolate', servers: [3] }, ELECT, SUBMIT, wait(1_000)];
    expect(await createRunner(code)(createPlan(moves))).toMatchObject({ kind: 'passed' });
    expect(await createRunner(code)(createPlan([onWarning('reboot'), ...moves]))).toMatchObject({ kind: 'failed' });
  });

  async function getScript(code: string, moves: FaultPlan['moves']) {
    const level = search.toLevel(createPlan(moves));
    return (await runProgram(raft, level, getLevelScenario(raft, level, 1), compile(raft, code))).scenario.script;
  }

  test.each([
    ['reboot', 1, 'crash', 1],
    ['reboot', 3, 'crash', 3],
    ['rebootFollowers', 1, 'crash', 2],
    ['isolate', 1, 'partition', 1],
    ['timeOut', 1, 'elect', 2],
  ])('%s follows %i breaches of any rule', async (fault, count, command, expected) => {
    const code = edit(BASE, ['return { term: state.currentTerm, success: true }', 'return { term: 0, success: true }']);
    const script = await getScript(code, [ELECT, onWarning(fault, count), wait(2_000)]);
    expect(script.filter((entry) => entry.do === command)).toHaveLength(expected);
  });

  test('changes nothing for a server that keeps the rules', async () => {
    expect(await getScript(BASE, [onWarning('reboot'), ...WITHDRAWAL])).toEqual(await getScript(BASE, WITHDRAWAL));
  });
});

describe('the steps', () => {
  async function listKinds(settings = {}) {
    const outcome = await createRunner(WITHDRAWS)(createPlan(WITHDRAWAL, settings));
    return outcome.kind === 'failed' ? outcome.failure.steps.map(({ kind }) => kind) : [];
  }

  test('have one wait between two actions, even if a server wins meanwhile', async () => {
    expect((await listKinds()).slice(0, 7)).toEqual(['action', 'event', 'action', 'action', 'wait', 'event', 'action']);
  });

  test('keep two timeouts apart if a wait lies between them', async () => {
    const timeOut = { do: 'timeOut', servers: [1] };
    const outcome = await createRunner(WITHDRAWS)(
      createPlan([
        { do: 'isolate', servers: [1] },
        timeOut,
        wait(1_200),
        timeOut,
        wait(200),
        { do: 'heal' },
        ...WITHDRAWAL,
      ]),
    );
    const steps = outcome.kind === 'failed' ? outcome.failure.steps : [];
    const kinds = steps.map(({ kind }) => kind).filter((kind) => kind !== 'event');
    expect(kinds.slice(0, 4)).toEqual(['action', 'action', 'wait', 'action']);
    const times = steps.map(({ atMicros }) => atMicros!);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
  });

  test('begin with jitter and duplication', async () => {
    const kinds = await listKinds({ linkJitterMs: 60, messageDuplicationProbability: 0.1 });
    expect(kinds.slice(0, 3)).toEqual(['condition', 'condition', 'action']);
  });

  async function listPlannedActions(...moves: FaultPlan['moves']) {
    const level = search.toLevel(createPlan([ELECT, ...moves, wait(500)], { servers: 5 }));
    let actions: ReturnType<typeof listActions> = [];
    const findHarm = ({ entries }: RecordedRun): undefined => {
      actions = listActions(entries as never, 900_000);
    };
    await runProgram(
      raft,
      { ...level, checks: [{ title: '', findHarm }] },
      getLevelScenario(raft, level, 1),
      compile(raft, BASE),
    );
    return actions.slice(2).map(({ atMicros: _, ...action }) => action);
  }

  const isolate = (...servers: number[]) => ({ do: 'isolate', servers });
  const TIME_OUT_2 = { do: 'timeOut', servers: [2] };
  const TIMES_OUT_2 = { kind: 'timeOut', servers: ['server-2'], count: 1 };
  const ISOLATES_2 = { kind: 'partition', sides: [['server-2'], ['server-1', 'server-3', 'server-4', 'server-5']] };

  test.each([
    ['a reboot', [{ do: 'reboot', servers: [3, 2] }], [{ kind: 'reboot', servers: ['server-2', 'server-3'] }]],
    ['a burst', [{ do: 'submit', count: 3 }], [{ kind: 'submit', server: 'server-1', firstJob: 1, lastJob: 3 }]],
    ['a replaced partition', [isolate(3), { do: 'heal' }, isolate(2)], [ISOLATES_2]],
    ['a repeated partition', [isolate(2), wait(100), isolate(1, 3, 4, 5)], [ISOLATES_2]],
    [
      'two timeouts',
      [TIME_OUT_2, isolate(2), TIME_OUT_2, TIME_OUT_2],
      [TIMES_OUT_2, ISOLATES_2, { ...TIMES_OUT_2, count: 2 }],
    ],
    ['a move without effect', [{ do: 'restartAll' }, { do: 'heal' }, { do: 'crash', servers: ['awaited'] }], []],
    ['loss', [{ do: 'lose', percent: 10 }], [{ kind: 'loss', share: 0.1 }]],
  ])('tell %s as briefly as they can', async (_, moves, expected) => {
    expect(await listPlannedActions(...moves)).toEqual(expected);
  });
});
