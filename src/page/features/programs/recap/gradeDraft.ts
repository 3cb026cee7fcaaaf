import { microsToMs } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { mergeRuleWarnings } from '#runs/grader/programs/ruleWarnings.ts';
import type { CodeError } from '#runs/grader/ruleCodeError.ts';
import { createLevelScenario } from '#worlds/common/programs/levelScenario.ts';
import type { Harm, Level, Program, RuleWarning } from '#worlds/common/programs/program.ts';
import { isFreePlay } from '#worlds/common/programs/program.ts';
import { getLoadedWorld } from '../../../state/catalogues.ts';
import { createProgramLinks, type ProgramLinks } from '../../../state/programLink.ts';
import { runCode } from '../../exercises/runCode.ts';
import { gradeLevels } from '../gradingPool.ts';
import { readOwnFaults } from '../ownFaults.ts';
import { findLevel, getHarm } from '../programStore.ts';

export type Failure = {
  readonly level: Level;
  readonly sentence: string;
  /** The level passes without the user's faults. */
  readonly hasOwnFaults: boolean;
  /** To the run, at its harm. Undefined if the code is too long for a link. */
  readonly links: ProgramLinks | undefined;
};

export type DraftGrade = {
  readonly passed: readonly Level[];
  readonly failures: readonly Failure[];
  readonly warnings?: readonly RuleWarning[];
  /** It ends the grading. */
  readonly mistake?: CodeError;
  readonly isOver: boolean;
  /** Grading waits until the user asks to run the code. */
  readonly isHeld?: boolean;
  /** No further results will come, because the file's command is no longer connected. */
  readonly isInterrupted?: boolean;
};

export const UNGRADED: DraftGrade = { passed: [], failures: [], isOver: false };

/** Grades every level, and then tries the user's own faults on those that pass, and in free play. Returns a cancel function. */
export function gradeDraft(program: Program, code: string, onChange: (grade: DraftGrade) => void): () => void {
  const world = getLoadedWorld(program.world)!;
  let grade = UNGRADED;

  function update(change: Partial<DraftGrade>): void {
    grade = { ...grade, ...change };
    onChange(grade);
  }

  function addFailure(level: Level, scenario: Scenario, { sentence, atMicros }: Harm): void {
    const links = createProgramLinks(world, program, { level, scenario, code, viewMs: microsToMs(atMicros) });
    const hasOwnFaults = isFreePlay(level) || grade.passed.includes(level);
    const failure = { level, sentence, hasOwnFaults, links: links.ok ? links.value : undefined };
    update({ failures: [...grade.failures, failure] });
  }

  function tryOwnFaults([level, ...rest]: readonly Level[]): void {
    if (level === undefined || grade.mistake !== undefined) return update({ isOver: true });
    const scenario = readOwnFaults(program, level);
    if (scenario === undefined) return tryOwnFaults(rest);
    cancel = runCode({ do: 'tape', exercise: program.id, code, level: level.id, of: scenario }, (event) => {
      if (event.kind === 'mistake') update({ mistake: event.mistake });
      if (event.kind === 'over') tryOwnFaults(rest);
      if (event.kind !== 'taped') return;
      const harm = getHarm(event.run);
      if (harm !== undefined) addFailure(level, event.run.scenario, harm);
    });
  }

  let cancel = gradeLevels({ program, code, firstLevel: program.levels[0]! }, (event) => {
    if (event.kind === 'mistake') update({ mistake: event.mistake });
    if (event.kind === 'over') tryOwnFaults([...grade.passed, program.freePlay]);
    if (event.kind !== 'graded') return;
    const level = findLevel(program, event.level)!;
    if (event.failedSeed === undefined)
      update({ passed: [...grade.passed, level], warnings: mergeRuleWarnings(grade.warnings, event.warnings) });
    else addFailure(level, createLevelScenario(world, program, level, event.failedSeed), event.harm!);
  });
  return () => cancel();
}
