import { createStore } from 'zustand/vanilla';
import { microsToMs, msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { ProgramRun } from '#runs/grader/programs/levels.ts';
import { type LevelWarnings, mergeRuleWarnings } from '#runs/grader/programs/ruleWarnings.ts';
import type { LanguageId, LevelResults, LevelTexts, ServedFile } from '#runs/grader/programs/servedFile.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import { createSession, type Session } from '#runs/playback/session.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { EMPTY_UNDO_HISTORY } from '#runs/playback/undoStack.ts';
import type { FaultPlan } from '#worlds/common/programs/faultPlan.ts';
import { createLevelScenario } from '#worlds/common/programs/levelScenario.ts';
import {
  type Harm,
  isFreePlay,
  type Level,
  listPlayableLevels,
  type Program,
  type Question,
  withProgram,
} from '#worlds/common/programs/program.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import type { FileTabStatus } from '../../state/fileTab.ts';
import type { OwnTest } from '../../state/ownTests.ts';
import { createProgramLinks, type LinkedRun, type OpenedProgramLink } from '../../state/programLink.ts';
import { addRevealedLevel } from '../../state/programProgress.ts';
import { getCardKeys } from '../../state/sidePanel/cardKeys.ts';
import { showLinkedCard } from '../cards/linkedCard.ts';
import { getFurthestVisit, type LevelVisit } from './levelVisits.ts';
import { areRulesHidden, OPENING_SEED, recordExample } from './opening.ts';
import { getOwnEdits, getOwnPlaces, withAftermath } from './ownEdits.ts';

/** A level that the learner enters plays this much before its harm. */
const LEAD_IN_MICROS = 8_000_000;

/** A passing run with kept faults plays this much before the first of them. */
const FAULT_LEAD_IN_MS = 1_000;

/** `ranCode` is the code at the time, because the explanation makes way once other code runs. */
export type GivenAnswer = {
  readonly level: Level;
  readonly ranCode: string | undefined;
  readonly run: ProgramRun | undefined;
  readonly question: Question;
  readonly index: number;
};

export type ProgramState = {
  readonly level: Level;
  /** Undefined until the level first changes. */
  readonly furthestVisit?: LevelVisit;
  /** The text in the editor. */
  readonly code: string;
  /** The code that the results are about. Undefined until the user agrees to run code from a link or a work file. */
  readonly ranCode?: string;
  /** The editor opened with held code, which waits for the user like a link's. */
  readonly isFromWorkFile?: boolean;
  readonly mistake?: CodeError;
  /** Typing has cleared the mistake, but the code hasn't run again since. */
  readonly isMistakeDismissed?: boolean;
  /** Ends the run of the level's plan. Only a limit leaves a picture. Unlike `mistake`, it leaves the grade alone. */
  readonly planMistake?: CodeError | undefined;
  /** Each *Run* or save empties it. */
  readonly results: LevelResults;
  /** What goes wrong in the levels that fail in `results`, for the trainer. */
  readonly failures?: LevelTexts;
  /** They belong to `results`. */
  readonly warnings?: LevelWarnings | undefined;
  /** The ids of the levels that any version of the code has passed, together with all before them. It never shrinks. */
  readonly passedLevels: readonly string[];
  /** The ids of the levels whose question was answered or skipped. Without it, no level asks one. */
  readonly revealedLevels?: readonly string[];
  /** `revealedLevels` is the user's own progress, and not a link's or a projector's. */
  readonly savesRevealed?: boolean;
  readonly answer?: GivenAnswer | undefined;
  /** The stage is reserved for the question's run, whichever seed fails. */
  readonly isOpening?: boolean;
  /** `run` is of the previous level's solution, because the question doesn't fit the user's code. */
  readonly isExample?: boolean;
  /** Set if `lockstep build --watch` runs the code. */
  readonly file?: ServedFile;
  /** That command doesn't answer. */
  readonly isDisconnected?: boolean;
  /** Set in a workshop's tab, which reaches that command through the command's own tab. */
  readonly fileTab?: { readonly status: FileTabStatus; readonly isRelayed: boolean };
  /** Set for a participant's code on the projector, and for a recorded starter. */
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

/** The level that an address names. Free play counts too, so that a page can lead to *Find bugs*. */
export const findAddressedLevel = (program: Program, wanted: string | null): Level | undefined =>
  listPlayableLevels(program).find(({ id }) => id === wanted);

/** A plan's own seed, or the level's first failing seed, or else its first. */
export function getShownSeed({ level, results }: ProgramState): number {
  if (level.plan !== undefined) return level.plan.seed;
  const result = results[level.id];
  return typeof result === 'number' ? result : 1;
}

/** The ids of the levels that the code passes together with all before them. */
export function getPassedInOrder({ levels }: Program, results: LevelResults): readonly string[] {
  const ids = levels.map(({ id }) => id);
  const firstOpen = ids.findIndex((id) => results[id] !== 'passed');
  return firstOpen < 0 ? ids : ids.slice(0, firstOpen);
}

/** Leaves out the levels from the first failure on, whose rules the learner hasn't got to yet. */
export const listRuleWarnings = (program: Program, { results, warnings }: Pick<ProgramState, 'results' | 'warnings'>) =>
  mergeRuleWarnings(...getPassedInOrder(program, results).map((id) => warnings?.[id]));

export const getHarm = (run: ProgramRun | undefined): Harm | undefined => run?.harms.find((harm) => harm !== undefined);

/** The found run on the stage, as a test that the user can keep. */
export function getPlanTest({ level, run, planMistake }: ProgramState): OwnTest | undefined {
  const sentence = (planMistake ?? getHarm(run))?.sentence ?? level.goal;
  return level.plan && { plan: level.plan, sentence };
}

/** The mistake that the editor marks. */
export const getShownMistake = ({ mistake, planMistake, code, ranCode }: ProgramState): CodeError | undefined =>
  mistake ?? (code === ranCode ? planMistake : undefined);

export const findStagedQuestion = ({ run, level, stagedLevel }: ProgramState): Question | undefined =>
  stagedLevel === level ? run?.question : undefined;

export const showsExample = ({ isExample = false, level, stagedLevel }: ProgramState): boolean =>
  isExample && stagedLevel === level;

/** The run's harm, without its cause while the level asks for that or the answer explains it. */
export function getShownHarm(state: ProgramState): Harm | undefined {
  const hidesCause = areRulesHidden(state) || state.answer?.run === state.run;
  const symptom = hidesCause ? findStagedQuestion(state)?.symptom : undefined;
  return symptom ?? getHarm(state.run);
}

/** The code that was last run had a mistake, so no more runs or grades are on their way. */
export const hasStopped = ({ mistake, isMistakeDismissed = false }: ProgramState): boolean =>
  mistake !== undefined || isMistakeDismissed;

const mayAutoplay = (): boolean => !window.matchMedia?.('(prefers-reduced-motion: reduce)').matches;

const withoutTape = ({ rule: _, ...scenario }: Scenario): Scenario => scenario;

/**
 * Keeps the levels' results, the run on the stage and the user's clicks in step, wherever the code runs.
 * If `program` has been adapted for C#, `original` still has the TypeScript solutions, which the browser can run.
 */
export function createProgramStore(
  program: Program,
  record: Recorder,
  initial: Partial<ProgramState>,
  original = program,
) {
  const world = getLoadedWorld(program.world)!;
  const store = createStore<ProgramState>(() => ({
    code: '',
    results: {},
    passedLevels: [],
    isHarmShown: false,
    ...initial,
    level: initial.level ?? program.levels[0]!,
  }));
  const { getState: get, setState: set } = store;
  let cancelTape = () => {};
  /** Unlike `stagedLevel`, it outlasts the save of a served file. */
  let sessionLevel: Level | undefined;
  /** Set while a click waits for its tape. */
  let pendingClick: { readonly wasPlaying: boolean } | undefined;

  store.subscribe((state, before) => {
    // Before any code has run, a change only chooses the level that the page starts with.
    if (state.level !== before.level && before.ranCode !== undefined)
      set({ furthestVisit: getFurthestVisit(program, before, state) });
  });

  function stage(level: Level, isExample = false): void {
    sessionLevel = level;
    set({ stagedLevel: level, isExample });
  }

  function requestRun(level: Level, of: Scenario | number, onRun: (run: ProgramRun) => void): void {
    cancelTape();
    set({ planMistake: undefined });
    cancelTape = record(level, of, (run) => {
      stage(level);
      if (getHarm(run) === undefined) set({ planMistake: run.limit });
      onRun(run);
    });
  }

  /** For a recorder whose run ends with a mistake. */
  function showMistake(level: Level, of: Scenario | number, mistake: CodeError): void {
    const hasOwnScript = typeof of !== 'number' && of.script.length > 0;
    if (level.plan === undefined || hasOwnScript) return set({ mistake });
    get().session?.getState().autoPause();
    set({ planMistake: mistake, run: undefined, session: undefined, stagedLevel: undefined });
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

  function openLevelRun(run: ProgramRun, hasLeadIn: boolean): void {
    const harm = getHarm(run);
    const { direct, plan, opensAtMs = 0 } = get().level;
    // Without playback, a directed run opens at its result. Other runs would have no work left for the user's faults.
    const startMicros = msToMicros(direct && !mayAutoplay() ? run.scenario.untilMs : opensAtMs);
    if (harm === undefined) open(run, startMicros, mayAutoplay() && !get().waitsForStart);
    else if (!hasLeadIn || plan !== undefined || !mayAutoplay()) open(run, harm.atMicros, false);
    else open(run, Math.max(0, harm.atMicros - LEAD_IN_MICROS * run.scenario.speed), true);
  }

  /** Entering a level starts it afresh, with a lead-in. Otherwise, the user wants to see what their code does now. */
  function showLevel(isEntering: boolean): void {
    if (isEntering && areRulesHidden(get())) return showOpening(true);
    set({ isOpening: false });
    const { level, results } = get();
    const failsAnyway = !isFreePlay(level) && typeof results[level.id] === 'number';
    if (!isEntering && !failsAnyway && hasFaultsToKeep()) return repeatFaults();
    requestRun(level, getShownSeed(get()), (run) => openLevelRun(run, isEntering));
  }

  /** Plays a plan against the code that has last run, and opens it at its harm. */
  function showPlan(plan: FaultPlan): void {
    set({ level: program.search!.toLevel(plan), isHarmShown: false });
    showLevel(false);
  }

  /** Shows the user's run if the level's question fits it, or else the example. */
  function showOpening(hasLeadIn: boolean): void {
    const { level } = get();
    function show(run: ProgramRun, isExample: boolean): void {
      stage(level, isExample);
      openLevelRun(run, hasLeadIn);
    }
    function showExample(): void {
      cancelTape = recordExample(original, findLevel(original, level.id)!, (run) => show(run, true));
    }
    cancelTape();
    set({ isOpening: true, planMistake: undefined });
    if (hasStopped(get()) || get().isDisconnected) return showExample();
    cancelTape = record(level, OPENING_SEED, (run) => (run.question ? show(run, false) : showExample()));
  }

  function showQuestion(): void {
    const symptom = findStagedQuestion(get())?.symptom;
    if (symptom === undefined) showOpening(false);
    else get().session!.getState().lookAt(symptom.atMicros, symptom.sentence);
  }

  /** Without the index of an answer, it skips the question. */
  function revealRules(index?: number): void {
    const { level, ranCode, run, revealedLevels = [], savesRevealed, isOpening, isExample } = get();
    const question = findStagedQuestion(get());
    const answer = question && index !== undefined ? { level, ranCode, run, question, index } : undefined;
    set({ answer, revealedLevels: [...revealedLevels, level.id] });
    if (savesRevealed) addRevealedLevel(program.id, level.id);
    // An explanation is about the run on the stage, so only skipping leaves the example.
    if (isOpening && answer === undefined && (isExample || question === undefined)) showLevel(false);
  }

  /** Users try to break their program in free play, or in the last level if that has no director. */
  function hasFaultsToKeep(): boolean {
    const { level, session } = get();
    if (session === undefined || sessionLevel !== level || level.plan !== undefined) return false;
    const { scenario, marks } = session.getState();
    if (isFreePlay(level)) return scenario.script.length > 0;
    return level === program.levels.at(-1) && level.direct === undefined && marks.some(({ own }) => own);
  }

  function repeatFaults(): void {
    const { level, code, session } = get();
    const scenario = withoutTape(session!.getState().scenario);
    requestRun(level, scenario, (run) => {
      const edits = getOwnEdits({ level, code, scenario }, run.scenario);
      const harm = getHarm(run);
      if (harm !== undefined) return open(run, harm.atMicros, false, edits);
      const firstFaultMs = scenario.script.find((_, index) => edits.state.own[index])?.atMs ?? 0;
      open(run, msToMicros(Math.max(0, firstFaultMs - FAULT_LEAD_IN_MS)), mayAutoplay(), edits);
    });
  }

  /** Shows a link's run with its sender's actions. If its recording is on the stage already, the moment and the card stay. */
  function showLinkedRun(link: LinkedRun): void {
    const shown = get().session?.getState();
    const { viewMs, card, event, ranMs } = shown
      ? { ...getCardKeys(shown), viewMs: microsToMs(shown.viewMicros) }
      : link;
    requestRun(get().level, link.scenario, (run) => {
      const { state, steps } = getOwnEdits(
        { ...link, ...(link.level.direct && { own: link.own ?? [] }) },
        run.scenario,
      );
      const viewMicros = viewMs === undefined ? (getHarm(run)?.atMicros ?? 0) : msToMicros(viewMs);
      // Undo needs another recording, and so code that has run.
      open(run, viewMicros, false, { state, steps: get().ranCode === undefined ? EMPTY_UNDO_HISTORY : steps });
      showLinkedCard(get().session!, { card, event, ranMs });
    });
  }

  /** Continues a run with the user's own faults, in its level. */
  function showOwnRun(ownRun: LinkedRun): void {
    const { level, scenario, viewMs = 0 } = ownRun;
    set({ level, waitsForStart: false });
    if (level.plan !== undefined && scenario.script.length === 0) return showLevel(false);
    requestRun(level, withAftermath(level, scenario), (run) =>
      open(run, msToMicros(viewMs), false, getOwnEdits(ownRun, run.scenario)),
    );
  }

  /** The old tape ends at a click, so the run waits there for the new one. */
  function recordAgain(session: Session, wasPlaying: boolean): void {
    const { scenario, marks, playing, autoPause, play, seek, setRule } = session.getState();
    pendingClick ??= { wasPlaying };
    if (playing) autoPause();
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
    // The session has left the stage.
    if (run === undefined) return;
    if (waitsForStart && state.playing) set({ waitsForStart: false });
    const isNewTape = state.scenario.rule === run.scenario.rule && state.scenario.rule !== before.scenario.rule;
    const isEdited = state.scenario !== before.scenario && !isNewTape;
    if (isEdited) return recordAgain(session!, before.playing);
    const harm = getShownHarm(get());
    if (isHarmShown || pendingClick !== undefined || harm === undefined || state.viewMicros < harm.atMicros) return;
    set({ isHarmShown: true });
    if (state.playing) session!.getState().lookAt(harm.atMicros, harm.sentence);
  }

  function setResults(results: LevelResults, warnings?: LevelWarnings): void {
    const passed = getPassedInOrder(program, results);
    set({ results, warnings, passedLevels: [...new Set([...get().passedLevels, ...passed])] });
  }

  /** The editor's code in the selected level. It has a tape only if the stage shows a run of just that. */
  function getSharedRun(): LinkedRun {
    const { code, level, stagedLevel, session, ranCode, link } = get();
    if (session === undefined || stagedLevel !== level) {
      const waiting = ranCode === undefined ? link : undefined;
      const scenario = waiting?.scenario ?? createLevelScenario(world, program, level, level.plan?.seed ?? 1);
      return { level, code, scenario: withoutTape(scenario), viewMs: waiting?.viewMs, own: waiting?.own };
    }
    const { scenario, viewMicros, pendingSeekMicros } = session.getState();
    // A director's script only fits the code that it watched.
    // A recording that ends before a limit would look like a pass.
    if (level.direct && (scenario.code !== code || (get().run?.limit && !getHarm(get().run))))
      return { level, code, scenario: createLevelScenario(world, program, level, scenario.seed) };
    const isRecorded = scenario.code === code && pendingClick === undefined;
    const run = isRecorded ? { scenario, ...getCardKeys({ scenario }) } : { scenario: withoutTape(scenario) };
    const viewMs = microsToMs(pendingSeekMicros ?? viewMicros);
    return { level, code, ...run, ...getOwnPlaces(level, session.getState()), viewMs };
  }

  return Object.assign(store, {
    program,
    showLevel,
    showPlan,
    showMistake,
    showQuestion,
    revealRules,
    hasFaultsToKeep,
    showLinkedRun,
    showOwnRun,
    playRecording: (scenario: Scenario) => requestRun(get().level, scenario, (run) => openLevelRun(run, true)),
    setResults,
    cancelRecording: () => cancelTape(),
    createLinks: () => createProgramLinks(world, program, getSharedRun()),
  });
}
