import { readFileSync } from 'node:fs';
import { act, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import { createBrowserStore } from '#page/features/programs/browserStore.ts';
import { hasOpened } from '#page/features/programs/levelVisits.ts';
import { PagePanel } from '#page/features/programs/PagePanel.tsx';
import { programModules } from '#page/features/programs/programModules.ts';
import { createServedStore, type ServedStore } from '#page/features/programs/servedStore.ts';
import { getVerdict } from '#page/features/programs/verdict.ts';
import { getLoadedWorld, loadCatalogue } from '#page/state/catalogues.ts';
import { addOwnTest, MAX_OWN_TESTS, readOwnTests, removeOwnTest } from '#page/state/ownTests.ts';
import { readProgramLink } from '#page/state/programLink.ts';
import { parseRoute } from '#page/state/route.ts';
import type { PlanRequest, PlanResponse, RunRequest, ServedFile } from '#runs/grader/programs/servedFile.ts';
import type { PlanOutcome } from '#runs/grader/search/tryPlan.ts';
import { edit } from '#worlds/common/programs/edits.ts';
import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import type { Level, Program, RuleWarning } from '#worlds/common/programs/program.ts';
import pins from '../../../released/raft-plans.json' with { type: 'json' };
import { createPlan } from '../../../support/faultPlans.ts';

const raft = await programModules.get('raft')!.load();
const worker = await programModules.get('worker')!.load();
const LAST = raft.levels.at(-1)!;
const MISTAKE = { line: 1, sentence: 'The log has a hole.' };
const PASSED: PlanOutcome = { kind: 'passed', simulatedMs: 1_000 };
const SKIPPED: PlanOutcome = { kind: 'skipped', simulatedMs: 1_000, reason: { sentence: 'Too many steps.' } };

function fail(plan: FaultPlan, stepCount = 1): PlanOutcome {
  const steps = Array.from(
    { length: stepCount },
    () => ({ kind: 'action', atMicros: 5, text: 'Server 1 is killed.' }) as const,
  );
  const failure = { plan, property: 'p', sentence: MISTAKE.sentence, atMicros: 9, steps, mistake: MISTAKE };
  return { kind: 'failed', simulatedMs: 1_000, failure };
}

/** Undefined leaves the request unanswered. */
type Answer = (request: PlanRequest, count: number) => PlanOutcome | undefined;

/** Shows a served file that passes every level. Only a plan's run is answered, and ends with a mistake. */
function open(level: Level, answer: Answer = () => PASSED, program: Program = raft) {
  const results = Object.fromEntries(program.levels.map(({ id }) => [id, 'passed' as const]));
  const file: ServedFile = {
    ...{ revision: 1, version: 1, program: program.id, name: 'mine.ts', language: 'typescript' },
    ...{ code: '// 1', status: 'done', results, gradedRuns: 1 },
  };
  const requests: PlanRequest[] = [];
  const never = new Promise<never>(() => {});
  const requestRun = async ({ plan, version }: RunRequest) => (plan && version === 1 ? { mistake: MISTAKE } : never);
  async function requestPlan(request: PlanRequest): Promise<PlanResponse> {
    const outcome = answer(request, requests.push(request));
    return outcome ? { outcome } : never;
  }
  const store = createServedStore(program, null, file, requestRun, requestPlan);
  store.setState({ level, furthestVisit: { level } });
  onTestFinished(store.start());
  render(<PagePanel store={store} />);
  const save = () => act(() => store.update({ ...file, version: 2, code: '// 2' }));
  return { store, requests, save, getSearch: () => store.bugSearch.getState().search };
}

const press = async (name: string | RegExp) => fireEvent.click(await screen.findByRole('button', { name }));

beforeEach(() => {
  localStorage.clear();
  sessionStorage.clear();
});

test.each([
  { place: 'Raft’s ending', program: raft, level: LAST, isPrimary: true },
  { place: 'Raft’s free play', program: raft, level: raft.freePlay, isPrimary: true },
  { place: 'Raft’s first level', program: raft, level: raft.levels[0]!, isPrimary: false },
  { place: 'Raft’s milestone', program: raft, level: raft.milestonePlay!, isPrimary: false },
  { place: 'the worker’s ending', program: worker, level: worker.levels.at(-1)!, isPrimary: undefined },
  { place: 'the worker’s free play', program: worker, level: worker.freePlay, isPrimary: undefined },
])('with all levels passed, Find bugs is the primary button in $place: $isPrimary', ({ program, level, isPrimary }) => {
  open(level, undefined, program);
  const button = screen.queryByRole('button', { name: 'Find bugs' });
  expect(button?.hasAttribute('data-primary')).toBe(isPrimary);
});

test('a level doesn’t offer Find bugs while another fails', () => {
  const { store } = open(raft.levels[0]!);
  act(() => store.setResults({ ...store.getState().results, [LAST.id]: 1 }));
  expect(screen.queryByRole('button', { name: 'Find bugs' })).toBeNull();
});

test('a warning beside a found run names the level that it is from', () => {
  const { store } = open(raft.search!.toLevel(createPlan()));
  const warning = { rule: 'r', line: 1, sentence: 'Server 3 removed entry 2.' } as RuleWarning;
  act(() => store.setResults(store.getState().results, { [LAST.id]: [warning] }));
  expect(screen.getByRole('list', { name: 'Warnings' })).toHaveTextContent(LAST.title);
});

describe('a search', () => {
  test('counts only passes as passed, and goes on with further plans', async () => {
    const { getSearch, requests } = open(LAST, (_, count) => (count <= 7 ? SKIPPED : PASSED));
    await press('Find bugs');
    await screen.findByRole('heading', { name: /^293 / });
    await press('Keep searching');
    await waitFor(() => expect(getSearch()).toMatchObject({ status: 'clean', progress: { runs: 600 } }));
    expect(new Set(requests.map(({ plan }) => JSON.stringify(plan))).size).toBe(600);
  });

  test.each([
    { first: PASSED, hasTick: true },
    { first: SKIPPED, hasTick: false },
  ])('leaves the result its tick if its first run is $first.kind: $hasTick', async ({ first, hasTick }) => {
    const { getSearch } = open(LAST, (_, count) => (count === 1 ? first : PASSED));
    await press('Find bugs');
    await waitFor(() => expect(getSearch()?.status).toBe('clean'));
    const result = screen.getByRole('region', { name: 'Your result' });
    expect(result.querySelector('[data-warned]')).toHaveAttribute('data-warned', String(!hasTick));
    expect(result.textContent!.includes('300')).toBe(hasTick);
    expect(screen.getByRole('region', { name: 'Search' }).textContent!.includes(raft.search!.method.text)).toBe(
      hasTick,
    );
  });

  test('opens the first run that has stopped at a limit', async () => {
    const { store, requests } = open(LAST, (_, count) => (count > 2 ? SKIPPED : PASSED));
    await press('Find bugs');
    await press('Open that run');
    expect(store.getState().level.plan).toEqual(requests[2]!.plan);
  });

  test('stops and continues where it was, on the same button', async () => {
    const { getSearch, requests } = open(LAST, (_, count) => (count === 5 ? undefined : PASSED));
    const button = screen.getByRole('button', { name: 'Find bugs' });
    fireEvent.click(button);
    await waitFor(() => expect(requests).toHaveLength(5));
    fireEvent.click(button);
    await waitFor(() => expect(getSearch()).toMatchObject({ status: 'stopped', progress: { runs: 4 } }));
    fireEvent.click(button);
    await waitFor(() => expect(getSearch()).toMatchObject({ status: 'clean', progress: { runs: 300 } }));
    expect(requests[5]).toEqual(requests[4]);
  });

  test('ends with a save, whose code gets none of its runs', async () => {
    const { getSearch, requests, save } = open(LAST, (_, count) => (count < 5 ? PASSED : undefined));
    await press('Find bugs');
    await waitFor(() => expect(requests).toHaveLength(5));
    save();
    await act(async () => {});
    expect(getSearch()).toBeUndefined();
    await press('Find bugs');
    expect(requests[5]).toEqual({ ...requests[0], version: 2 });
  });

  test('shows a mistake with its steps, keeps it as a test, and leaves the grade alone', async () => {
    const { store } = open(LAST, ({ plan }) => fail(plan));
    const { results, passedLevels } = store.getState();
    await press('Find bugs');
    expect(await screen.findByRole('alert')).toHaveTextContent(MISTAKE.sentence);
    expect(screen.getByRole('list', { name: 'What leads to it' })).toHaveTextContent('Server 1 is killed.');
    expect(store.getState()).toMatchObject({ results, passedLevels, mistake: undefined });
    expect(readOwnTests(raft).map(({ plan }) => plan)).toEqual([store.getState().level.plan]);
  });

  test.each([
    { change: 'opened another level', act: (store: ServedStore) => store.selectLevel(LAST) },
    { change: 'added a fault', act: (store: ServedStore) => vi.spyOn(store, 'hasFaultsToKeep').mockReturnValue(true) },
  ])('only offers its find to a user who has $change', async ({ act: change }) => {
    const { store, getSearch } = open(raft.freePlay, ({ plan }) => fail(plan));
    fireEvent.click(screen.getByRole('button', { name: 'Find bugs' }));
    act(() => void change(store));
    await waitFor(() => expect(getSearch()?.status).toBe('found'));
    expect(store.getState().level.plan).toBeUndefined();
    act(() => store.selectLevel(raft.levels[0]!));
    await press('Open the found run');
    expect(readOwnTests(raft)).toMatchObject([{ plan: store.getState().level.plan }]);
    expect(screen.queryByRole('region', { name: 'Search' })).toBeNull();
  });

  test('folds a long list of steps until the user asks for the rest', async () => {
    open(LAST, ({ plan }) => fail(plan, 14));
    await press('Find bugs');
    const list = await screen.findByRole('list', { name: 'What leads to it' });
    expect(list.children.length).toBeLessThan(9);
    await press(/^Show the remaining/);
    expect(list.children).toHaveLength(14);
  });

  test('leaves unopened levels on the guided path', async () => {
    const { store } = open(raft.levels[0]!, ({ plan }) => fail(plan));
    await press('Find bugs');
    await screen.findByRole('alert');
    expect(hasOpened(raft, store.getState(), raft.levels[1]!)).toBe(false);
  });

  test('evicts no test from a full list, and keeps its run once there is room', async () => {
    for (let ms = 1; ms <= MAX_OWN_TESTS; ms++) addOwnTest(raft, { plan: createPlan(ms), sentence: `${ms}` });
    const before = readOwnTests(raft);
    const { store } = open(LAST, ({ plan }) => fail(plan));
    await press('Find bugs');
    await screen.findByRole('alert');
    expect(readOwnTests(raft)).toEqual(before);
    await press(/^Your tests/);
    await press('Remove test 1');
    await press('Close');
    await press('Keep as a test');
    expect(readOwnTests(raft)).toMatchObject([...before.slice(1), { plan: store.getState().level.plan }]);
  });
});

describe('a kept test', () => {
  const plan = createPlan();
  const failsAfterSave: Answer = (request) =>
    request.version === 2 && request.plan.seed === plan.seed + 2 ? fail(request.plan) : PASSED;
  beforeEach(() => addOwnTest(raft, { plan, sentence: 'Two leaders.' }));

  test.each([
    { place: 'the ending', level: LAST },
    { place: 'its own run', level: raft.search!.toLevel(plan) },
  ])('opens the seed that fails after a save in $place', async ({ level }) => {
    const { store, save } = open(level, failsAfterSave);
    save();
    await waitFor(() => expect(store.getState().level.plan).toEqual({ ...plan, seed: plan.seed + 2 }));
    expect(readOwnTests(raft)).toMatchObject([{ plan }]);
  });

  test.each([
    { place: 'kept', isKept: true, failing: 0 },
    { place: 'kept', isKept: true, failing: 2 },
    { place: 'removed', isKept: false, failing: 0 },
  ])('still tries seed +$failing of a $place test once the stage has moved on', async ({ isKept, failing }) => {
    if (!isKept) removeOwnTest(raft, plan);
    const { store, save } = open(raft.search!.toLevel(plan), (request) =>
      request.version === 3 && request.plan.seed === plan.seed + failing
        ? fail(request.plan)
        : failsAfterSave(request, 0),
    );
    save();
    await waitFor(() => expect(store.getState().level.plan!.seed).toBe(plan.seed + 2));
    act(() => store.update({ ...store.getState().file!, version: 3, code: '// 3' }));
    await waitFor(() => expect(Object.values(store.bugSearch.getState().results)).toMatchObject([{ kind: 'failed' }]));
    expect(store.getState().level.plan!.seed).toBe(plan.seed + failing);
  });

  test('that passes points to Find bugs only until that is pressed', async () => {
    const { save } = open(raft.search!.toLevel(plan));
    save();
    await waitFor(() => expect(screen.getByRole('region', { name: 'Found run' })).toHaveTextContent('Find bugs'));
    fireEvent.click(screen.getByRole('button', { name: 'Find bugs' }));
    expect(screen.getByRole('region', { name: 'Found run' })).not.toHaveTextContent('Find bugs');
  });

  test('leaves the stage to a level that fails', async () => {
    const { store } = open(LAST, failsAfterSave);
    act(() => store.update({ ...store.getState().file!, version: 2, results: { [LAST.id]: 1 } }));
    await waitFor(() => expect(store.bugSearch.findFailingPlan()).toBeDefined());
    expect(store.getState().level).toBe(LAST);
  });

  test.each([
    { outcome: PASSED, status: 'passed' },
    { outcome: SKIPPED, status: 'open' },
  ])('is $status if every seed is $outcome.kind', async ({ outcome, status }) => {
    const { store, save } = open(raft.search!.toLevel(plan), () => outcome);
    save();
    await waitFor(() =>
      expect(Object.values(store.bugSearch.getState().results)).toMatchObject([{ kind: outcome.kind }]),
    );
    expect(screen.getByRole('region', { name: 'Found run' }).dataset.status).toBe(status);
  });

  test('doesn’t pass if one seed stops at a limit', async () => {
    const { store, save } = open(raft.search!.toLevel(plan), (request) =>
      request.plan.seed === plan.seed + 1 ? SKIPPED : PASSED,
    );
    save();
    await waitFor(() => expect(Object.values(store.bugSearch.getState().results)).toEqual([{ kind: 'skipped' }]));
  });
});

test('a found run that is still on its way to the failure is shared at the failure', async () => {
  vi.stubGlobal('fetch', async () => new Response(readFileSync('node_modules/quickjs-wasi/quickjs.wasm')));
  await loadCatalogue(raft.world);
  const { query } = parseRoute(pins.links[0]!.link);
  const opened = readProgramLink(getLoadedWorld(raft.world)!, raft, query);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  const store = createBrowserStore(raft, null, opened.value);
  onTestFinished(store.start());
  await expect.poll(() => store.getState().session).toBeDefined();
  const session = store.getState().session!;
  const { scenario, pendingSeekMicros, open: openRun } = session.getState();
  const viewMicros = pendingSeekMicros ?? session.getState().viewMicros;
  // On a slow machine, a seek uses up its time budget and goes on in the next frames.
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 50));
  openRun(scenario, { viewMicros });
  clock.mockRestore();
  expect(session.getState().viewMicros).toBeLessThan(viewMicros);
  expect(store.createLinks()).toMatchObject({ value: { full: expect.stringContaining(`&t=${query.get('t')}&`) } });
});

test('a run that stops at a limit opens with its picture and the limit, and doesn’t pass', async () => {
  vi.stubGlobal('fetch', async () => new Response(readFileSync('node_modules/quickjs-wasi/quickjs.wasm')));
  await loadCatalogue(raft.world);
  const code = edit(LAST.solution, [
    'state.log.push({',
    'setInterval(() => {}, 1); setInterval(() => {}, 1); state.log.push({',
  ]);
  const store = createBrowserStore(raft, null, undefined);
  onTestFinished(store.start());
  store.setState({ code, ranCode: code });
  store.showPlan({
    ...createPlan(),
    moves: [
      { do: 'elect', servers: [1] },
      { do: 'submit', count: 1 },
      { do: 'wait', ms: 3_000 },
    ],
  });
  await expect.poll(() => store.getState().planMistake).toBeDefined();
  const { session, run } = store.getState();
  expect(getVerdict(raft, store.getState())).toEqual({ kind: 'cutShort' });
  session!.getState().seek(msToMicros(run!.scenario.untilMs));
  expect(session!.history().halt).toBeUndefined();
  const links = store.createLinks();
  const shared = links.ok && readProgramLink(getLoadedWorld(raft.world)!, raft, parseRoute(links.value.full).query);
  expect(shared).toMatchObject({ value: { scenario: { script: [] } } });
});
