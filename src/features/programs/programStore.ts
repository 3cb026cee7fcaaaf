import { createStore } from 'zustand/vanilla';
import type { ProgramRun } from '../../grader/programs/levels.ts';
import type { CodeError } from '../../grader/ruleCodeError.ts';
import { createSession, type Session } from '../../playback/session.ts';
import type { SessionState } from '../../playback/types.ts';
import { msToMicros } from '../../simulation/kernel/time.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import type { OpenedLink } from '../../simulation/scenarios/linkFormat.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { allowCode } from '../../state/allowedCodeStore.ts';
import { getLoadedWorld } from '../../state/catalogues.ts';
import { isString, readStored, writeStored } from '../../state/storage.ts';
import type { Harm, Level, Program } from '../../worlds/shared/programs/program.ts';
import { withProgram } from '../../worlds/shared/programs/program.ts';
import { runCode } from '../exercises/runCode.ts';

/** A level that the learner enters plays this much before its harm. */
const LEAD_IN_MICROS = 8_000_000;

export type ProgramState = {
  readonly level: Level;
  /** The text in the editor. */
  readonly code: string;
  /** The code that the results are about. Undefined while a link's recording plays, because its code has not run. */
  readonly ranCode?: string;
  readonly mistake?: CodeError;
  /** By level, its first failing seed. */
  readonly results: { readonly [level: string]: number | 'passed' };
  readonly run?: ProgramRun;
  /** The playhead has reached the run's harm. */
  readonly isHarmShown: boolean;
  readonly session?: Session;
};

export type ProgramStore = ReturnType<typeof createProgramStore>;

export const getHarm = (run: ProgramRun | undefined): Harm | undefined => run?.harms.find((harm) => harm !== undefined);

/** Keeps the code, the levels' results and the run on the stage in step. A page that a link has opened stores nothing. */
export function createProgramStore(program: Program, levelId: string | null, link: OpenedLink | undefined) {
  const read = (name: string) => readStored(`lockstep.build.${program.id}.${name}`, isString);
  const write = (name: string, value: string) =>
    link === undefined && writeStored(`lockstep.build.${program.id}.${name}`, value);
  const isOpened = ({ id, title }: Level) =>
    link ? link.scenario.title.endsWith(`: ${title}`) : id === (levelId ?? read('level'));
  const store = createStore<ProgramState>(() => ({
    level: program.levels.find(isOpened) ?? program.levels[0]!,
    code: link ? (link.scenario.code ?? '') : (read('code') ?? program.starter),
    results: {},
    isHarmShown: false,
  }));
  const { getState: get, setState: set } = store;
  let cancelTape = () => {};
  let cancelGrading = () => {};
  /** Set while a click waits for its tape: whether the run plays on then. */
  let resumes: boolean | undefined;

  function requestTape(of: Scenario | number, onRun: (run: ProgramRun) => void): void {
    const { level, ranCode: code } = get();
    cancelTape = runCode({ do: 'tape', exercise: program.id, level: level.id, code, of }, (event) => {
      if (event.kind === 'mistake') set({ mistake: event.mistake });
      if (event.kind === 'taped') onRun(event.run);
    });
  }

  function open(run: ProgramRun, viewMicros: Micros, plays: boolean): void {
    const { scenario } = run;
    // `onSessionChange` knows a new tape by its identity, so a new session starts with a copy.
    const session =
      get().session ??
      createSession({
        world: withProgram(getLoadedWorld(program.world)!, program),
        scenario: { ...scenario, rule: { ...scenario.rule! } },
      });
    if (get().session === undefined) session.subscribe(onSessionChange);
    resumes = undefined;
    set({ run, session, isHarmShown: false });
    // Undo must not lead back to a run of other code.
    session.getState().open(scenario, { viewMicros, isUrlNavigation: true });
    session.getState().setSpeed(scenario.speed);
    if (plays) session.getState().play();
  }

  function showSeed(seed: number, hasLeadIn: boolean): void {
    const mayPlay = !window.matchMedia?.('(prefers-reduced-motion: reduce)').matches;
    requestTape(seed, (run) => {
      const harm = getHarm(run);
      if (harm === undefined) open(run, 0, mayPlay);
      else if (hasLeadIn && mayPlay) open(run, Math.max(0, harm.atMicros - LEAD_IN_MICROS * run.scenario.speed), true);
      else open(run, harm.atMicros, false);
    });
  }

  /** The old tape ends at a click, so the run waits there for the new one. */
  function retape(state: SessionState, wasPlaying: boolean): void {
    const { pause, play, setRule } = get().session!.getState();
    resumes ??= wasPlaying;
    if (state.playing) pause();
    requestTape(state.scenario, (run) => {
      const plays = resumes;
      const wasShown = get().isHarmShown && getHarm(get().run)?.atMicros === getHarm(run)?.atMicros;
      resumes = undefined;
      set({ run, isHarmShown: wasShown });
      setRule(run.scenario.rule!, run.scenario.code);
      if (plays && get().isHarmShown === wasShown) play();
    });
  }

  function onSessionChange(state: SessionState, before: SessionState): void {
    const { run, session, isHarmShown } = get();
    const isOwnTape = state.scenario.rule === run!.scenario.rule && state.scenario.rule !== before.scenario.rule;
    if (state.scenario !== before.scenario && !isOwnTape) return retape(state, before.playing);
    const harm = getHarm(run);
    if (isHarmShown || resumes !== undefined || harm === undefined || state.viewMicros < harm.atMicros) return;
    set({ isHarmShown: true });
    if (state.playing) session!.getState().lookAt(harm.atMicros, harm.sentence);
  }

  /** Shows the level's first run at once, and its first failing run as soon as that is known. */
  function runAll(hasLeadIn = false): void {
    const { code, level, ranCode, session } = get();
    // A link's run stays on the stage, with its faults.
    const linked = ranCode === undefined ? session?.getState() : undefined;
    allowCode(code);
    session?.getState().pause();
    set({ ranCode: code, results: {}, mistake: undefined });
    if (linked) retape(linked, false);
    else showSeed(1, hasLeadIn);
    cancelGrading = runCode({ do: 'levels', exercise: program.id, level: level.id, code }, (event) => {
      if (event.kind === 'mistake') set({ mistake: event.mistake });
      if (event.kind !== 'graded') return;
      const { failedSeed } = event;
      set({ results: { ...get().results, [event.level]: failedSeed ?? 'passed' } });
      if (!linked && event.level === get().level.id && failedSeed !== undefined && failedSeed > 1)
        showSeed(failedSeed, hasLeadIn);
    });
  }

  return Object.assign(store, {
    program,
    run: () => runAll(),
    /** Returns a function that stops all work. */
    start(): () => void {
      const viewMs = link?.view.viewMs;
      if (link === undefined) runAll(true);
      else
        requestTape(link.scenario, (run) =>
          open(run, viewMs === undefined ? (getHarm(run)?.atMicros ?? 0) : msToMicros(viewMs), false),
        );
      return () => {
        cancelTape();
        cancelGrading();
      };
    },
    edit(code: string): void {
      set({ code, mistake: undefined });
      write('code', code);
    },
    selectLevel(level: Level): void {
      const { code, ranCode, results } = get();
      const result = results[level.id];
      set({ level, isHarmShown: false });
      write('level', level.id);
      if (code !== ranCode) runAll(true);
      else showSeed(typeof result === 'number' ? result : 1, true);
    },
  });
}
