import { formatPlaybackClock } from '#common/format/clock.ts';
import { formatCounted } from '#common/format/format.ts';
import { capitalize, joinLabel } from '#common/utils/text.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import type { ProgramRun } from '#runs/grader/programs/levels.ts';
import { withFileNames } from '#runs/grader/programs/listing.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import {
  FREE_PLAY_ID,
  type Harm,
  isFreePlay,
  type Level,
  listEarlierLevels,
  type Pattern,
  type Program,
} from '#worlds/common/programs/program.ts';
import { isCarriedOver } from './levelVisits.ts';
import { getShownHarm, hasStopped, type ProgramState, showsExample } from './programStore.ts';

/** What the page says about the run in the picture. The sentence and the checks' marks both follow from it. */
export type Verdict =
  | { readonly kind: 'running' | 'grading' | 'outdated' | 'disconnected' | 'cutShort' }
  | { readonly kind: 'open'; readonly harmMicros?: Micros }
  | { readonly kind: 'failed'; readonly harm: Harm }
  | { readonly kind: 'passed'; readonly regression: Level | undefined; readonly isCarriedOver: boolean };

/** The first earlier level that the code fails. */
const findRegression = (program: Program, { level, results }: ProgramState): Level | undefined =>
  listEarlierLevels(program, level).find(({ id }) => typeof results[id] === 'number');

export const passesAllLevels = ({ levels }: Program, { results, mistake }: ProgramState): boolean =>
  mistake === undefined && levels.every(({ id }) => results[id] === 'passed');

/** The picture shows the selected level, with the code that was last run. */
export const isRunCurrent = ({ run, ranCode, level, stagedLevel }: ProgramState): boolean =>
  ranCode !== undefined && run?.scenario.code === ranCode && stagedLevel === level;

/** Why the run that the user asked for isn't there. */
export function getWaitingVerdict(state: ProgramState): Verdict {
  if (state.isDisconnected) return { kind: 'disconnected' };
  return { kind: hasStopped(state) ? 'outdated' : 'running' };
}

export function getVerdict(program: Program, state: ProgramState): Verdict {
  const { ranCode, level, results, isHarmShown, isDisconnected } = state;
  if ((isDisconnected || ranCode !== undefined) && !isRunCurrent(state) && !showsExample(state))
    return getWaitingVerdict(state);
  const harm = getShownHarm(state);
  if (harm !== undefined) return isHarmShown ? { kind: 'failed', harm } : { kind: 'open', harmMicros: harm.atMicros };
  if (state.run?.limit !== undefined) return { kind: 'cutShort' };
  const isGradable = ranCode !== undefined && !hasStopped(state) && !isDisconnected;
  // Free play has no other runs to wait for.
  const result = results[level.id] ?? (isGradable && isFreePlay(level) ? 'passed' : undefined);
  if (isGradable && result === undefined) return { kind: 'grading' };
  if (result !== 'passed') return { kind: 'open' };
  return { kind: 'passed', regression: findRegression(program, state), isCarriedOver: isCarriedOver(state) };
}

export const describeMistake = ({ line, sentence }: CodeError, code: string | undefined): string =>
  line ? joinLabel(withFileNames(`Line ${line}`, code), sentence) : capitalize(sentence);

export type CheckStatus = 'passed' | 'failed' | 'open';

/** A failing run stops at its harm, where the picture can't yet show that another check passes, or fails later. */
export function getCheckStatus(verdict: Verdict, harm: Harm | undefined, viewMicros: Micros): CheckStatus {
  if (verdict.kind === 'passed') return 'passed';
  if (verdict.kind !== 'failed' || harm === undefined) return 'open';
  return harm.atMicros <= Math.max(viewMicros, verdict.harm.atMicros) ? 'failed' : 'open';
}

/** A forecast, because the run is recorded to its end. It names that end, since a late fault may need longer to fail a check. */
export const describeForecast = ({ scenario, outcome }: ProgramRun): string =>
  `If you change nothing else before the run ends (at ${formatPlaybackClock(msToMicros(scenario.untilMs), 1)}), ${outcome}.`;

export function describeVerdict(verdict: Verdict, level: Level, ownFaultCount: number, hasLineMarks = true): string {
  switch (verdict.kind) {
    case 'running':
      return 'Running your code …';
    case 'grading':
      return 'This run passes. Grading the others …';
    case 'outdated':
      return 'Your code stopped with an error, so you’re still seeing an earlier run.';
    case 'disconnected':
      return 'This is an earlier run. You’ll get a new one once your file is connected again.';
    case 'cutShort':
      return 'This run stops at one of our limits. No check has failed up to there, but it hasn’t passed.';
    case 'open': {
      const marks = hasLineMarks
        ? 'The marks beside the code show where each process is waiting.'
        : 'Pause and open a server to see its steps.';
      if (verdict.harmMicros === undefined) return marks;
      const warning = `This run fails a check at ${formatPlaybackClock(verdict.harmMicros, 1)}.`;
      // After the user's own faults, the forecast follows instead.
      return ownFaultCount > 0 ? warning : `${warning} ${marks}`;
    }
    case 'failed':
      return verdict.harm.sentence;
    case 'passed':
      if (ownFaultCount > 0)
        return `You’ve taken ${formatCounted(ownFaultCount, 'action')}, and this run still passes.`;
      if (verdict.regression !== undefined)
        return `This ${isFreePlay(level) ? 'run' : 'level'} passes, but “${verdict.regression.title}” fails.`;
      if (level.plan !== undefined) return 'With this timing, the run passes every check.';
      if (isFreePlay(level) && level.id !== FREE_PLAY_ID) return `This run passes so far. ${level.goal}`;
      if (isFreePlay(level)) return 'This run passes so far. Add some faults of your own.';
      if (verdict.isCarriedOver) return `Your code already passes all ${level.seedCount} runs of this level.`;
      return `All ${level.seedCount} runs of this level pass.`;
  }
}

/** A level names its pattern once the code passes it and all before it. */
export function findPattern(program: Program, state: ProgramState): Pattern | undefined {
  const reached = program.levels.slice(0, program.levels.indexOf(state.level));
  const hasPassed =
    getVerdict(program, state).kind === 'passed' && reached.every(({ id }) => state.results[id] === 'passed');
  return hasPassed ? state.run?.pattern : undefined;
}
