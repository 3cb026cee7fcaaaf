import { createStore } from 'zustand/vanilla';
import type { ProgramRun } from '../../grader/programs/levels.ts';
import type { LanguageId, LevelResults, ServedFile } from '../../grader/programs/servedFile.ts';
import type { CodeError } from '../../grader/ruleCodeError.ts';
import { createSession, type Session } from '../../playback/session.ts';
import type { SessionState } from '../../playback/types.ts';
import { microsToMs, msToMicros } from '../../simulation/kernel/time.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { LinkView } from '../../simulation/scenarios/linkFormat.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { getCardKeys } from '../../state/cardStore.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { createProgramLinks, type LinkedRun, type OpenedProgramLink } from '../../state/programLink.ts';
import { createLevelScenario } from '../../worlds/shared/programs/levelScenario.ts';
import { type Harm, type Level, type Program, withProgram } from '../../worlds/shared/programs/program.ts';
import { showLinkedCard } from '../panels/Cards/linkedCard.ts';
import { getFurthestVisit, type LevelVisit } from './levelVisits.ts';
import { getOwnEdits, type OwnRun, withAftermath } from './ownEdits.ts';
import type { CodeVersion } from './savedCode.ts';

/** A level that the learner enters plays this much before its harm. */
const LEAD_IN_MICROS = 8_000_000;

export type ProgramState = {
  readonly level: Level;
  /** Undefined until the level first changes. */
  readonly furthestVisit?: LevelVisit;
  /** The text in the editor. */
  readonly code: string;
  /** The code that the results are about. Undefined until the user agrees to run a link's code. */
  readonly ranCode?: string;
  readonly mistake?: CodeError;
  /** Typing has cleared the mistake, but the code hasn't run again since. */
  readonly isMistakeDismissed?: boolean;
  /** Each *Run* or save empties it. */
  readonly results: LevelResults;
  /** The ids of the levels that any version of the code has passed, together with all before them. It never shrinks. */
  readonly passedLevels: readonly string[];
  readonly versions: readonly CodeVersion[];
  /** The browser's storage is full or blocked, so only this tab has the code. */
  readonly isUnsaved: boolean;
  /** Set if `lockstep build --watch` runs the code. */
  readonly file?: ServedFile;
  /** That command doesn't answer. */
  readonly isDisconnected?: boolean;
  /** Set for a participant's code on the wall. */
  readonly language?: LanguageId;
  readonly link?: OpenedProgramLink;
  /** Why a link's recording was refused. */
  readonly linkProblem?: string;
  readonly run?: ProgramRun;
  /** `run` doesn't include the user's last action yet. */
  readonly isActionPending?: boolean;
  /** The level of the run on the stage. It stays behind the selected one while the code has a mistake. */
  readonly stagedLevel?: Level;
  /** The playhead has reached the run's harm. */
  readonly isHarmShown: boolean;
  readonly session?: Session;
  /** A passing run stays at its start until the user first plays it, so that it isn't over while they read. */
  readonly waitsForStart?: boolean;
};

export type ProgramStore = ReturnType<typeof createProgramStore>;

/** Where runs come from. It records a scenario or a seed of the level, and returns a cancel function. */
export type Recorder = (level: Level, of: Scenario | number, onRun: (run: ProgramRun) => void) => () => void;

export const findLevel = ({ levels }: Program, wanted: string | null | undefined): Level | undefined =>
  levels.find(({ id }) => id === wanted);

/** The level's first failing seed, or else its first. */
export function getShownSeed({ level, results }: ProgramState): number {
  const result = results[level.id];
  return typeof result === 'number' ? result : 1;
}

/** The ids of the levels that the code passes together with all before them. */
export function getPassedInOrder({ levels }: Program, results: LevelResults): readonly string[] {
  const ids = levels.map(({ id }) => id);
  const firstOpen = ids.findIndex((id) => results[id] !== 'passed');
  return firstOpen < 0 ? ids : ids.slice(0, firstOpen);
}

export const getHarm = (run: ProgramRun | undefined): Harm | undefined => run?.harms.find((harm) => harm !== undefined);

/** The code that was last run had a mistake, so no more runs or grades are on their way. */
export const hasStopped = ({ mistake, isMistakeDismissed = false }: ProgramState): boolean =>
  mistake !== undefined || isMistakeDismissed;

const mayAutoplay = (): boolean => !window.matchMedia?.('(prefers-reduced-motion: reduce)').matches;

const withoutTape = ({ rule: _, ...scenario }: Scenario): Scenario => scenario;

/** Keeps the levels' results, the run on the stage and the user's clicks in step, wherever the code runs. */
export function createProgramStore(program: Program, record: Recorder, initial: Partial<ProgramState>) {
  const world = getLoadedWorld(program.world)!;
  const store = createStore<ProgramState>(() => ({
    code: '',
    results: {},
    passedLevels: [],
    versions: [],
    isUnsaved: false,
    isHarmShown: false,
    ...initial,
    level: initial.level ?? program.levels[0]!,
  }));
  const { getState: get, setState: set } = store;
  let cancelTape = () => {};
  /** Set while a click waits for its tape. */
  let pendingClick: { readonly wasPlaying: boolean } | undefined;

  store.subscribe((state, before) => {
    // Before any code has run, a change only chooses the level that the page starts with.
    if (state.level !== before.level && before.ranCode !== undefined)
      set({ furthestVisit: getFurthestVisit(program, before, state) });
  });

  function requestRun(level: Level, of: Scenario | number, onRun: (run: ProgramRun) => void): void {
    cancelTape();
    cancelTape = record(level, of, (run) => {
      set({ stagedLevel: level });
      onRun(run);
    });
  }

  function startSession(scenario: Scenario): Session {
    // `onSessionChange` knows a new tape by its identity, so a new session starts with a copy.
    const copy = { ...scenario, rule: { ...scenario.rule! } };
    const session = createSession({ world: withProgram(world, program), scenario: copy });
    session.subscribe(onSessionChange);
    return session;
  }

  function open(run: ProgramRun, viewMicros: Micros, plays: boolean, edits?: ReturnType<typeof getOwnEdits>): void {
    const { scenario } = run;
    const session = get().session ?? startSession(scenario);
    pendingClick = undefined;
    set({ run, session, isHarmShown: false, isActionPending: false });
    const { stageView } = session.getState();
    // Undo must not lead back to a run of other code.
    session.getState().open(scenario, { viewMicros, isUrlNavigation: true, stageView, edits });
    session.getState().setSpeed(scenario.speed);
    if (plays) session.getState().play();
  }

  function showLevel(hasLeadIn: boolean): void {
    requestRun(get().level, getShownSeed(get()), (run) => {
      const harm = getHarm(run);
      const { direct, opensAtMs = 0 } = get().level;
      // Without playback, a directed run opens at its result. Other runs would have no work left for the user's faults.
      const startMicros = msToMicros(direct && !mayAutoplay() ? run.scenario.untilMs : opensAtMs);
      if (harm === undefined) return open(run, startMicros, mayAutoplay() && !get().waitsForStart);
      if (!hasLeadIn || !mayAutoplay()) return open(run, harm.atMicros, false);
      open(run, Math.max(0, harm.atMicros - LEAD_IN_MICROS * run.scenario.speed), true);
    });
  }

  function showScenario(scenario: Scenario, viewMicros: Micros | undefined, view: LinkView = {}): void {
    requestRun(get().level, scenario, (run) => {
      open(run, viewMicros ?? getHarm(run)?.atMicros ?? 0, false);
      showLinkedCard(get().session!, view);
    });
  }

  /** Continues a run with the user's own faults, in its level. */
  function showOwnRun(ownRun: OwnRun): void {
    const { level, scenario, viewMs = 0 } = ownRun;
    set({ level, waitsForStart: false });
    requestRun(level, withAftermath(level, scenario), (run) =>
      open(run, msToMicros(viewMs), false, getOwnEdits(ownRun, run.scenario)),
    );
  }

  /** The old tape ends at a click, so the run waits there for the new one. */
  function recordAgain(session: Session, wasPlaying: boolean): void {
    const { scenario, marks, playing, pause, play, seek, setRule } = session.getState();
    pendingClick ??= { wasPlaying };
    if (playing) pause();
    const { level, ranCode, stagedLevel } = get();
    // The run of a link, of earlier code or of another level must not take the place of the one that was asked for.
    if (scenario.code !== ranCode || stagedLevel !== level) return;
    const edited = marks.some(({ own }) => own) ? withAftermath(level, scenario) : scenario;
    set({ isActionPending: true });
    requestRun(level, withoutTape(edited), (run) => {
      const plays = pendingClick?.wasPlaying || session.getState().playing;
      const wasShown = get().isHarmShown && getHarm(get().run)?.atMicros === getHarm(run)?.atMicros;
      const { viewMicros, pendingSeekMicros } = session.getState();
      // A restart or a resume needs the program's answer at once, so the run has halted just before it.
      const isHalted = session.history().halt?.atMicros === viewMicros + 1;
      const targetMicros = isHalted ? viewMicros + 1 : pendingSeekMicros;
      pendingClick = undefined;
      set({ run, isHarmShown: wasShown, isActionPending: false });
      setRule(run.scenario.rule!, run.scenario.code, run.scenario.untilMs);
      if (targetMicros !== undefined) seek(targetMicros);
      if (plays && get().isHarmShown === wasShown) play();
    });
  }

  function onSessionChange(state: SessionState, before: SessionState): void {
    const { run, session, isHarmShown, waitsForStart } = get();
    if (waitsForStart && state.playing) set({ waitsForStart: false });
    const isNewTape = state.scenario.rule === run!.scenario.rule && state.scenario.rule !== before.scenario.rule;
    const isEdited = state.scenario !== before.scenario && !isNewTape;
    if (isEdited) return recordAgain(session!, before.playing);
    const harm = getHarm(run);
    if (isHarmShown || pendingClick !== undefined || harm === undefined || state.viewMicros < harm.atMicros) return;
    set({ isHarmShown: true });
    if (state.playing) session!.getState().lookAt(harm.atMicros, harm.sentence);
  }

  function setResults(results: LevelResults): void {
    const passed = getPassedInOrder(program, results);
    set({ results, passedLevels: [...new Set([...get().passedLevels, ...passed])] });
  }

  /** The editor's code in the selected level. It has a tape only if the stage shows a run of just that. */
  function getSharedRun(): LinkedRun {
    const { code, level, stagedLevel, session, ranCode, link } = get();
    if (session === undefined || stagedLevel !== level) {
      const waiting = ranCode === undefined ? link : undefined;
      const scenario = waiting?.scenario ?? createLevelScenario(world, program, level, 1);
      return { level, code, scenario: withoutTape(scenario), viewMs: waiting?.viewMs };
    }
    const { scenario, viewMicros } = session.getState();
    // A director's script only fits the code that it watched.
    if (level.direct && scenario.code !== code)
      return { level, code, scenario: createLevelScenario(world, program, level, scenario.seed) };
    const isRecorded = scenario.code === code && pendingClick === undefined;
    const run = isRecorded ? { scenario, ...getCardKeys({ scenario }) } : { scenario: withoutTape(scenario) };
    return { level, code, ...run, viewMs: microsToMs(viewMicros) };
  }

  return Object.assign(store, {
    program,
    showLevel,
    showScenario,
    showOwnRun,
    setResults,
    cancelRecording: () => cancelTape(),
    createLinks: () => createProgramLinks(world, program, getSharedRun()),
  });
}
