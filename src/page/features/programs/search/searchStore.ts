import { createStore } from 'zustand/vanilla';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import { DEFAULT_SEARCH, findBug, type SearchProgress } from '#runs/grader/search/findBug.ts';
import { type RetestResult, retestPlan } from '#runs/grader/search/retestPlan.ts';
import type { PlanFailure, PlanRunner } from '#runs/grader/search/tryPlan.ts';
import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import { addOwnTest, getTestKey, readOwnTests } from '../../../state/ownTests.ts';
import type { ProgramState, ProgramStore } from '../programStore.ts';
import { passesAllLevels } from '../verdict.ts';
import type { PlanClient, PlanClients } from './planClients.ts';

/** A search reports at each multiple of this. */
const RUNS_PER_SEARCH = DEFAULT_SEARCH.maxRuns;

export type Search = {
  readonly status: 'running' | 'stopped' | 'clean' | 'found';
  readonly progress: SearchProgress;
  readonly maxRuns: number;
  /** The runs that have found a bug in this code. The search goes on after them. */
  readonly failedRuns: number;
  /** Why it has stopped by itself. */
  readonly problem?: CodeError | undefined;
  /** The found run, while it waits for the user to open it. */
  readonly offeredPlan?: FaultPlan | undefined;
  /** The user has gone to another level since it ended. */
  readonly isDismissed?: boolean;
};

export type TestResult =
  | { readonly kind: 'running' }
  /** `foundInRuns` is set if this code's search has found it. */
  | { readonly kind: 'failed'; readonly failure: PlanFailure; readonly foundInRuns?: number }
  | { readonly kind: 'passed'; readonly seeds: number }
  /** No seed has failed, but at least one has stopped at a limit. */
  | { readonly kind: 'skipped' };

/** All of it is about the code that has last run. */
type SearchState = {
  readonly search?: Search | undefined;
  /** By `getTestKey`. */
  readonly results: { readonly [test: string]: TestResult };
};

const canRun = ({ ranCode, file, isDisconnected }: ProgramState): boolean =>
  ranCode !== undefined && !isDisconnected && file?.mistake === undefined;

/** A client that can't give an outcome ends the whole task, and so its runner never answers. */
const toRunner =
  (client: PlanClient, task: AbortController, onProblem?: (problem: CodeError) => void): PlanRunner =>
  async (plan) => {
    const response = await client(plan);
    if (response !== undefined && 'outcome' in response) return response.outcome;
    if (response !== undefined) onProblem?.(response.mistake);
    task.abort();
    return new Promise(() => {});
  };

function toResult({ seeds, skippedSeeds, failure }: RetestResult): TestResult {
  if (failure !== undefined) return { kind: 'failed', failure };
  return skippedSeeds > 0 ? { kind: 'skipped' } : { kind: 'passed', seeds };
}

/** Tries the seed on the stage first, so that the picture changes only if that seed passes. */
async function retestStaged(staged: FaultPlan, original: FaultPlan, run: PlanRunner): Promise<RetestResult> {
  const outcome = staged.seed === original.seed ? undefined : await run(staged);
  if (outcome?.kind === 'failed') return { seeds: 1, skippedSeeds: 0, failure: outcome.failure };
  return retestPlan(original, run);
}

/**
 * Runs *Find bugs* and the user's own tests, and puts what they find on the stage. It never touches a grade.
 * Only code that `isOwn` gets the stored tests, and adds to them without being asked.
 */
export function createSearchStore(page: ProgramStore, clients: PlanClients, isOwn: boolean) {
  const { program } = page;
  const store = createStore<SearchState>(() => ({ results: {} }));
  const { getState: get, setState: set } = store;
  let searching: AbortController | undefined;
  let retesting: AbortController | undefined;
  /** The user has run the code, and hasn't typed or gone elsewhere since. */
  let awaitsFailure = false;
  /** By `getTestKey`, with the seed that each had before a retest put another on the stage. */
  const originalPlans = new Map<string, FaultPlan>();

  const setResult = (plan: FaultPlan, result: TestResult) =>
    set({ results: { ...get().results, [getTestKey(plan)]: result } });

  const listTestPlans = () => (isOwn ? readOwnTests(program).map(({ plan }) => plan) : []);

  function hasOwnFaults(): boolean {
    const marks = page.getState().session?.getState().marks ?? [];
    return page.hasFaultsToKeep() || marks.some(({ own }) => own);
  }

  /** Continues this code's earlier search, if there is one. */
  async function search(): Promise<void> {
    const before = get().search;
    if (before?.status === 'running' || !canRun(page.getState())) return;
    const from = before?.progress ?? { runs: 0, skippedRuns: 0, simulatedMs: 0 };
    const maxRuns = (Math.floor(from.runs / RUNS_PER_SEARCH) + 1) * RUNS_PER_SEARCH;
    const failedRuns = before?.failedRuns ?? 0;
    const { level } = page.getState();
    const task = new AbortController();
    const { signal } = task;
    let problem: CodeError | undefined;
    searching = task;
    awaitsFailure = false;
    function onProgress(progress: SearchProgress): void {
      if (!signal.aborted) set({ search: { status: 'running', progress, maxRuns, failedRuns } });
    }
    onProgress(from);
    const runners = clients.openPool(signal).map((client) => toRunner(client, task, (found) => (problem ??= found)));
    const options = { seed: DEFAULT_SEARCH.seed, maxRuns, from, signal, onProgress };
    const { bug, ...progress } = await findBug(program.search!, runners, options);
    const isStopped = signal.aborted;
    task.abort();
    if (searching !== task) return;
    if (bug === undefined)
      return set({ search: { status: isStopped ? 'stopped' : 'clean', progress, maxRuns, failedRuns, problem } });
    const isStageFree = page.getState().level === level && !hasOwnFaults();
    const offeredPlan = isStageFree ? undefined : bug.plan;
    set({ search: { status: 'found', progress, maxRuns, failedRuns: failedRuns + 1, offeredPlan } });
    setResult(bug.plan, { kind: 'failed', failure: bug, foundInRuns: progress.runs });
    if (isOwn) addOwnTest(program, bug);
    if (isStageFree) page.showPlan(bug.plan);
  }

  /** The seed that fails, if one does. */
  function getShownPlan(plan: FaultPlan): FaultPlan {
    const result = get().results[getTestKey(plan)];
    return result?.kind === 'failed' ? result.failure.plan : plan;
  }

  function findFailingPlan(): FaultPlan | undefined {
    const failing = listTestPlans().find((plan) => get().results[getTestKey(plan)]?.kind === 'failed');
    return failing && getShownPlan(failing);
  }

  /** A failing test takes the stage only from a user who has nothing else to look at. */
  function showAwaitedFailure(): void {
    const state = page.getState();
    if (!awaitsFailure || state.level.plan !== undefined) return;
    const isIdle = state.level === program.freePlay ? !page.hasFaultsToKeep() : passesAllLevels(program, state);
    const plan = isIdle ? findFailingPlan() : undefined;
    if (plan === undefined) return;
    awaitsFailure = false;
    page.showPlan(plan);
  }

  function getOriginalPlan(plan: FaultPlan): FaultPlan {
    const key = getTestKey(plan);
    if (!originalPlans.has(key)) originalPlans.set(key, plan);
    return listTestPlans().find((kept) => getTestKey(kept) === key) ?? originalPlans.get(key)!;
  }

  /** Tries the plan on the stage, and then the user's tests. */
  async function retest(opensFailure: boolean): Promise<void> {
    retesting?.abort();
    const staged = page.getState().level.plan;
    const others = listTestPlans().filter((plan) => staged === undefined || getTestKey(plan) !== getTestKey(staged));
    const plans = staged === undefined ? others : [staged, ...others];
    if (plans.length === 0 || !canRun(page.getState())) return;
    const task = new AbortController();
    retesting = task;
    awaitsFailure = opensFailure;
    set({ results: Object.fromEntries(plans.map((plan) => [getTestKey(plan), { kind: 'running' }])) });
    task.signal.addEventListener('abort', dropPendingResults);
    const runner = toRunner(clients.openOne(task.signal), task);
    for (const plan of plans) {
      const result = toResult(await retestStaged(plan, getOriginalPlan(plan), runner));
      if (task.signal.aborted) return;
      setResult(plan, result);
      const { plan: shown } = page.getState().level;
      if (shown !== undefined && getShownPlan(shown).seed !== shown.seed) page.showPlan(getShownPlan(shown));
      showAwaitedFailure();
    }
  }

  function dropPendingResults(): void {
    set({ results: Object.fromEntries(Object.entries(get().results).filter(([, { kind }]) => kind !== 'running')) });
  }

  function reset(): void {
    searching?.abort();
    retesting?.abort();
    searching = undefined;
    awaitsFailure = false;
    set({ search: undefined, results: {} });
  }

  /** An offer stays until its run has been opened. */
  function dismissSearch(opened: FaultPlan | undefined): void {
    const { search: last } = get();
    if (last === undefined || last.status === 'running') return;
    if (last.offeredPlan && getTestKey(last.offeredPlan) !== (opened && getTestKey(opened))) return;
    set({ search: { ...last, offeredPlan: undefined, isDismissed: true } });
  }

  function onPageChange(state: ProgramState, before: ProgramState): void {
    if (state.ranCode !== before.ranCode || state.file?.version !== before.file?.version) return reset();
    if (state.isDisconnected && !before.isDisconnected) {
      searching?.abort();
      retesting?.abort();
    }
    if (state.level !== before.level || state.code !== before.code) awaitsFailure = false;
    if (state.level !== before.level) dismissSearch(state.level.plan);
    // The grader's listener finishes with its own level first.
    if (state.results !== before.results) queueMicrotask(showAwaitedFailure);
  }

  return Object.assign(store, {
    isOwn,
    search,
    retest,
    getShownPlan,
    findFailingPlan,
    canRun: () => canRun(page.getState()),
    stop: () => searching?.abort(),
    /** Returns a function that stops all work. */
    start(): () => void {
      const unsubscribe = page.subscribe(onPageChange);
      return () => {
        unsubscribe();
        reset();
      };
    },
  });
}
