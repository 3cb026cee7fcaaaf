import { createStore } from 'zustand/vanilla';
import type { ProgramRun } from '../../grader/programs/levels.ts';
import type { CodeError } from '../../grader/ruleCodeError.ts';
import { createSession, type Session } from '../../playback/session.ts';
import type { SessionState } from '../../playback/types.ts';
import { microsToMs, msToMicros } from '../../simulation/kernel/time.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { createProgramLinks, type LinkedRun, type OpenedProgramLink } from '../../state/programLink.ts';
import { addPassedLevels, readOpenLevel, readPassedLevels, saveOpenLevel } from '../../state/programProgress.ts';
import { subscribeToStorage } from '../../state/storage.ts';
import { createLevelScenario } from '../../worlds/shared/programs/levelScenario.ts';
import { type Harm, type Level, type Program, withProgram } from '../../worlds/shared/programs/program.ts';
import { runCode } from '../exercises/runCode.ts';
import { openDraft } from './draft.ts';
import type { CodeVersion } from './savedCode.ts';

/** A level that the learner enters plays this much before its harm. */
const LEAD_IN_MICROS = 8_000_000;

export type ProgramState = {
  readonly level: Level;
  /** The text in the editor. */
  readonly code: string;
  /** The code that the results are about. Undefined until the user agrees to run a link's code. */
  readonly ranCode?: string;
  readonly mistake?: CodeError;
  /** By level, its first failing seed. Each *Run* empties it. */
  readonly results: { readonly [level: string]: number | 'passed' };
  /** The ids of the levels that any version of the code has passed, together with all before them. It never shrinks. */
  readonly passedLevels: readonly string[];
  readonly versions: readonly CodeVersion[];
  /** The browser's storage is full or blocked, so only this tab has the code. */
  readonly isUnsaved: boolean;
  /** Why a link's recording was refused. */
  readonly linkProblem?: string;
  readonly run?: ProgramRun;
  /** The level of the run on the stage. It stays behind the selected one while the code has a mistake. */
  readonly stagedLevel?: Level;
  /** The playhead has reached the run's harm. */
  readonly isHarmShown: boolean;
  readonly session?: Session;
};

export type ProgramStore = ReturnType<typeof createProgramStore>;

export const getHarm = (run: ProgramRun | undefined): Harm | undefined => run?.harms.find((harm) => harm !== undefined);

const mayAutoplay = (): boolean => !window.matchMedia?.('(prefers-reduced-motion: reduce)').matches;

const withoutTape = ({ rule: _, ...scenario }: Scenario): Scenario => scenario;

/** Keeps the code, the levels' results and the run on the stage in step. A link's code never counts as the user's progress. */
export function createProgramStore(program: Program, levelId: string | null, link: OpenedProgramLink | undefined) {
  const world = getLoadedWorld(program.world)!;
  const draft = openDraft(program, link?.code);
  const findLevel = (wanted: string | null | undefined) => program.levels.find(({ id }) => id === wanted);
  const store = createStore<ProgramState>(() => ({
    level: link?.level ?? findLevel(levelId) ?? findLevel(readOpenLevel(program.id)) ?? program.levels[0]!,
    code: draft.read(),
    ...draft.getStatus(),
    results: {},
    passedLevels: link === undefined ? readPassedLevels(program.id) : [],
    linkProblem: link?.problem,
    isHarmShown: false,
  }));
  const { getState: get, setState: set } = store;
  let cancelTape = () => {};
  let cancelGrading = () => {};
  /** Set while a click waits for its tape. */
  let pendingClick: { readonly wasPlaying: boolean } | undefined;

  /** Records a scenario or a seed. Until the user has agreed to run the code, it replays the scenario's tape instead. */
  function requestRun(level: Level, of: Scenario | number, onRun: (run: ProgramRun) => void): void {
    const code = get().ranCode;
    cancelTape();
    cancelTape = runCode({ do: 'tape', exercise: program.id, level: level.id, code, of }, (event) => {
      if (event.kind === 'taped') {
        set({ stagedLevel: level });
        onRun(event.run);
      } else if (event.kind === 'mistake') {
        set(code === undefined ? { linkProblem: event.mistake.sentence } : { mistake: event.mistake });
      }
    });
  }

  function startSession(scenario: Scenario): Session {
    // `onSessionChange` knows a new tape by its identity, so a new session starts with a copy.
    const copy = { ...scenario, rule: { ...scenario.rule! } };
    const session = createSession({ world: withProgram(world, program), scenario: copy });
    session.subscribe(onSessionChange);
    return session;
  }

  function open(run: ProgramRun, viewMicros: Micros, plays: boolean): void {
    const { scenario } = run;
    const session = get().session ?? startSession(scenario);
    pendingClick = undefined;
    set({ run, session, isHarmShown: false });
    // Undo must not lead back to a run of other code.
    session.getState().open(scenario, { viewMicros, isUrlNavigation: true });
    session.getState().setSpeed(scenario.speed);
    if (plays) session.getState().play();
  }

  function showSeed(seed: number, hasLeadIn: boolean): void {
    requestRun(get().level, seed, (run) => {
      const harm = getHarm(run);
      if (harm === undefined) return open(run, 0, mayAutoplay());
      if (!hasLeadIn || !mayAutoplay()) return open(run, harm.atMicros, false);
      open(run, Math.max(0, harm.atMicros - LEAD_IN_MICROS * run.scenario.speed), true);
    });
  }

  function showLinkedRun({ level, scenario, viewMs }: LinkedRun): void {
    const linkedMicros = viewMs === undefined ? undefined : msToMicros(viewMs);
    const viewMicros = get().session?.getState().viewMicros ?? linkedMicros;
    requestRun(level, scenario, (run) => open(run, viewMicros ?? getHarm(run)?.atMicros ?? 0, false));
  }

  /** The old tape ends at a click, so the run waits there for the new one. */
  function recordAgain(session: Session, wasPlaying: boolean): void {
    const { scenario, playing, pause, play, seek, setRule } = session.getState();
    pendingClick ??= { wasPlaying };
    if (playing) pause();
    const { level, ranCode, stagedLevel } = get();
    // The run of a link, of earlier code or of another level must not take the place of the one that was asked for.
    if (scenario.code !== ranCode || stagedLevel !== level) return;
    requestRun(level, withoutTape(scenario), (run) => {
      const plays = pendingClick?.wasPlaying || session.getState().playing;
      const wasShown = get().isHarmShown && getHarm(get().run)?.atMicros === getHarm(run)?.atMicros;
      const { viewMicros, pendingSeekMicros } = session.getState();
      // A restart or a resume needs the program's answer at once, so the run has halted just before it.
      const isHalted = session.history().halt?.atMicros === viewMicros + 1;
      const targetMicros = isHalted ? viewMicros + 1 : pendingSeekMicros;
      pendingClick = undefined;
      set({ run, isHarmShown: wasShown });
      setRule(run.scenario.rule!, run.scenario.code, run.scenario.untilMs);
      if (targetMicros !== undefined) seek(targetMicros);
      if (plays && get().isHarmShown === wasShown) play();
    });
  }

  function onSessionChange(state: SessionState, before: SessionState): void {
    const { run, session, isHarmShown } = get();
    const isNewTape = state.scenario.rule === run!.scenario.rule && state.scenario.rule !== before.scenario.rule;
    const isEdited = state.scenario !== before.scenario && !isNewTape;
    if (isEdited) return recordAgain(session!, before.playing);
    const harm = getHarm(run);
    if (isHarmShown || pendingClick !== undefined || harm === undefined || state.viewMicros < harm.atMicros) return;
    set({ isHarmShown: true });
    if (state.playing) session!.getState().lookAt(harm.atMicros, harm.sentence);
  }

  function addResult(gradedId: string, result: number | 'passed'): void {
    const results = { ...get().results, [gradedId]: result };
    const ids = program.levels.map(({ id }) => id);
    const firstOpen = ids.findIndex((id) => results[id] !== 'passed');
    const passed = firstOpen < 0 ? ids : ids.slice(0, firstOpen);
    if (link === undefined) addPassedLevels(program.id, passed);
    set({ results, passedLevels: [...new Set([...get().passedLevels, ...passed])] });
  }

  /** Shows the level's first run at once, and its first failing run as soon as that is known. */
  function runAll(hasLeadIn = false): void {
    const { code, level, ranCode, session } = get();
    // A link's run stays on the stage, with its faults.
    const linkedRun = ranCode === undefined ? link : undefined;
    allowCode(code);
    session?.getState().pause();
    set({ ranCode: code, results: {}, mistake: undefined, linkProblem: undefined });
    if (linkedRun) showLinkedRun(linkedRun);
    else showSeed(1, hasLeadIn);
    cancelGrading();
    cancelGrading = runCode({ do: 'levels', exercise: program.id, level: level.id, code }, (event) => {
      if (event.kind === 'mistake') set({ mistake: event.mistake });
      if (event.kind !== 'graded') return;
      const { failedSeed } = event;
      addResult(event.level, failedSeed ?? 'passed');
      if (linkedRun || event.level !== get().level.id) return;
      if (failedSeed !== undefined && failedSeed > 1) showSeed(failedSeed, hasLeadIn);
    });
  }

  function setCode(code: string, replaced?: string): void {
    set({ code, mistake: undefined });
    draft.save(code, replaced);
    set(draft.getStatus());
  }

  /** The editor's code in the selected level. It has a tape only if the stage shows a run of just that. */
  function getSharedRun(): LinkedRun {
    const { code, level, stagedLevel, session, ranCode } = get();
    if (session === undefined || stagedLevel !== level) {
      const waiting = ranCode === undefined ? link : undefined;
      const scenario = waiting?.scenario ?? createLevelScenario(world, program, level, 1);
      return { level, code, scenario: withoutTape(scenario), viewMs: waiting?.viewMs };
    }
    const { scenario, viewMicros } = session.getState();
    const isRecorded = scenario.code === code && pendingClick === undefined;
    return { level, code, scenario: isRecorded ? scenario : withoutTape(scenario), viewMs: microsToMs(viewMicros) };
  }

  return Object.assign(store, {
    program,
    link,
    run: () => runAll(),
    /** Returns a function that stops all work. */
    start(): () => void {
      draft.retrySaving();
      set(draft.getStatus());
      if (link === undefined) runAll(true);
      else if (link.scenario.rule !== undefined) showLinkedRun(link);
      const unsubscribe = subscribeToStorage(() => set(draft.getStatus()));
      return () => {
        unsubscribe();
        cancelTape();
        cancelGrading();
      };
    },
    /** For typing. */
    edit: (code: string) => setCode(code),
    /** Replaces the whole program, and runs it. The code before becomes an earlier version. */
    replaceCode(code: string): void {
      setCode(code, get().code);
      runAll();
    },
    selectLevel(level: Level): void {
      const { code, ranCode, results } = get();
      if (ranCode === undefined) return;
      const result = results[level.id];
      set({ level, isHarmShown: false });
      if (link === undefined) saveOpenLevel(program.id, level.id);
      if (code !== ranCode) runAll(true);
      else showSeed(typeof result === 'number' ? result : 1, true);
    },
    createLinks: () => createProgramLinks(world, program, getSharedRun()),
  });
}
