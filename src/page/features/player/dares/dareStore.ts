import { createStore } from 'zustand/vanilla';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { DareTracker } from '#runs/dares/dareTracker.ts';
import type { DareProgress } from '#runs/dares/judge.ts';
import { getEntryMicros } from '#runs/playback/editableScenario.ts';
import type { Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { saveBookmark } from '../../../state/bookmarks.ts';
import {
  getChosenDareKey,
  getSolvedDares,
  readChosenDare,
  saveSolvedDare,
  toSolvedId,
} from '../../../state/solvedDares.ts';
import { isString, writeStored } from '../../../state/storage.ts';
import { readTabValue, writeTabValue } from '../../../state/tabStorage.ts';
import { getPlayground } from '../../../state/worldModules.ts';
import { startAgain } from '../../timeline/startAgain.ts';
import { followProgress } from './followProgress.ts';
import { hasDares } from './hasDares.ts';
import { getOwnActions } from './ownActions.ts';

/* Dares are named by their index in the set-up. */

type DareState = {
  /** The dare on the card. */
  readonly current: number;
  /** Undefined until the open run has been judged. */
  readonly progress: readonly DareProgress[] | undefined;
  /** The dares that were last solved while the user watched. */
  readonly justSolved: readonly number[] | undefined;
};

const DARES = [0, 1, 2];

const listSolved = (progress: readonly DareProgress[]) =>
  DARES.filter((dare) => progress[dare]!.solvedAtMicros !== undefined);

function createDareStore(session: Session) {
  const ownActions = getOwnActions(session);
  /** By opened scenario, which Undo restores. */
  const daresOfRuns = new WeakMap<Scenario, number>();
  let knownOpenCount = session.getState().openCount;
  let appliedLink: SessionState['linkedDare'];
  const getSetup = () => getPlayground(session.getState().scenario);
  const getId = (dare: number) => toSolvedId(getSetup().preset, getSetup().dares[dare]!.id);
  const isUnsolved = (dare: number) => !getSolvedDares().includes(getId(dare));
  const getStorageKey = () => `lockstep.dare.${getSetup().preset}`;
  const isChosen = (dare: number) => readChosenDare(getSetup().preset) === getId(dare);

  /** A set-up's runs all open from the same preset, so only Undo and Redo may bring back the dare of an earlier one. */
  function findDareOfRun(): number | undefined {
    const { opened, openCount } = session.getState();
    if (openCount !== knownOpenCount) daresOfRuns.delete(opened);
    knownOpenCount = openCount;
    return daresOfRuns.get(opened);
  }

  /** *Start again* and a reload keep the dare that the user was at, unless an earlier run has solved it and no link asks for it. */
  function getOpeningDare(solvedInRun: readonly number[]): number {
    const lastId = readTabValue(getStorageKey(), isString);
    const wanted = [...solvedInRun, session.getState().linkedDare?.index];
    const last = DARES.find((dare) => getId(dare) === lastId && (isUnsolved(dare) || wanted.includes(dare)));
    return findDareOfRun() ?? last ?? DARES.find(isChosen) ?? solvedInRun.at(-1) ?? DARES.find(isUnsolved) ?? 0;
  }

  const getOpeningState = (): DareState => ({
    current: getOpeningDare([]),
    progress: undefined,
    justSolved: undefined,
  });
  const store = createStore(getOpeningState);

  function select(current: number): void {
    daresOfRuns.set(session.getState().opened, current);
    writeTabValue(getStorageKey(), getId(current));
    store.setState({ current });
  }

  function choose(dare: number): void {
    select(dare);
    writeStored(getChosenDareKey(getSetup().preset), getId(dare));
    saveBookmark(`dare.${getId(dare)}`);
  }

  /** Each visit of a link selects its dare once, so the user can go on to another. */
  function applyLink(): void {
    const state = session.getState();
    if (state.linkedDare === appliedLink || !hasDares(state)) return;
    appliedLink = state.linkedDare;
    if (appliedLink) select(appliedLink.index);
  }

  function show(progress: readonly DareProgress[]): void {
    const { progress: before, current } = store.getState();
    if (JSON.stringify(progress) === JSON.stringify(before)) return;
    const solved = listSolved(progress);
    if (before === undefined) return store.setState({ progress, current: getOpeningDare(solved) });
    // A dare that the user has solved before doesn't interrupt their attempt at another.
    const justSolved = solved.filter(
      (dare) => !listSolved(before).includes(dare) && (dare === current || isUnsolved(dare)),
    );
    if (justSolved.length === 0) return store.setState({ progress });
    store.setState({ progress, justSolved });
    if (justSolved.some(isChosen)) writeStored(getChosenDareKey(getSetup().preset), undefined);
    // The user may solve an easier dare on the way to the one that they chose.
    const isAtChosenDare = daresOfRuns.has(session.getState().opened) && !solved.includes(current);
    if (!isAtChosenDare) select(justSolved.includes(current) ? current : justSolved[0]!);
  }

  function save(progress: readonly DareProgress[]): void {
    // This tab must have acted in the run. Otherwise, opening a link or following a presenter would solve the dare.
    for (const dare of listSolved(progress).filter(isUnsolved))
      if (ownActions.hasAnyUntil(session.getState().scenario, progress[dare]!.solvedAtMicros!))
        saveSolvedDare(getId(dare));
  }

  /** A solution that came with a link is the sender's, and would give the answer away, unless the link names that dare. */
  function countsSolution(dare: number, scenario: Scenario, micros: Micros): boolean {
    const { opened, linkedDare } = session.getState();
    if (dare === linkedDare?.index || session.isRemoteControlled()) return true;
    const linked = new Set(opened.script.map(sortedJson));
    const hasNewAction = scenario.script.some(
      (entry) => getEntryMicros(entry) <= micros && !linked.has(sortedJson(entry)),
    );
    return hasNewAction || ownActions.hasAnyUntil(scenario, micros);
  }

  /** Judges the session's runs until the returned function is called. */
  function watch(): () => void {
    store.setState(getOpeningState());
    applyLink();
    const unsubscribe = session.subscribe((state, before) => {
      if (state.linkedDare !== before.linkedDare) applyLink();
      if (state.opened === before.opened) return;
      daresOfRuns.set(before.opened, store.getState().current);
      if (hasDares(state)) store.setState(getOpeningState());
    });
    const stop = followProgress(
      session,
      () => new DareTracker(countsSolution),
      (progress) => {
        show(progress);
        save(progress);
      },
    );
    return () => {
      unsubscribe();
      stop();
    };
  }

  /** It starts the set-up again, because the last dare's fix often prevents the next one's harm. */
  function openNext(): void {
    const following = DARES.map((offset) => (store.getState().current + 1 + offset) % DARES.length);
    if (!session.isRemoteControlled()) startAgain(session);
    choose(following.find(isUnsolved) ?? following[0]!);
  }

  return { ...store, watch, select, choose, openNext };
}

const stores = new WeakMap<Session, ReturnType<typeof createDareStore>>();

export function getDareStore(session: Session) {
  if (!stores.has(session)) stores.set(session, createDareStore(session));
  return stores.get(session)!;
}
