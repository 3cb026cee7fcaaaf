import { isPlayed, type Step } from '#engine/curriculum/step.ts';
import type { Verdicts } from '#engine/curriculum/verdict.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getLoadedPreset, getLoadedWorld } from '../../../state/catalogues.ts';
import { isRound } from '../../../state/gameRound.ts';
import type { VerdictRule } from '../../../state/runProgress.ts';
import { getGoalScenario } from '../../lessons/stepRun.ts';
import { playToVerdict } from '../../session/playToVerdict.ts';
import type { RunToOpen } from '../useNavigation.ts';

/** A run at its verdict, in the view that shows it. Its world must be loaded. */
export function getRunAtVerdict(run: Scenario, hasEvidence: boolean, rule?: VerdictRule): RunToOpen {
  const { scenario, atMicros } = playToVerdict(getLoadedWorld(run.world)!, run, rule);
  return { scenario, viewMicros: atMicros, stageView: hasEvidence ? 'result' : undefined };
}

const hasEvidence = (verdicts: Verdicts, preset: string): boolean => verdicts[preset]?.evidence !== undefined;

/** A step's own run, where it begins or stands still. */
export const getPlainRun = (step: Step, scenario: Scenario): RunToOpen => ({
  scenario,
  viewMicros: 'atMs' in step ? msToMicros(step.atMs!) : undefined,
  stageView: step.view,
});

/** What a step opens with: a goal's start, the problem that a choice is about, or else the step's own run. */
export function getFirstRun(step: Step, scenario: Scenario, verdicts: Verdicts): RunToOpen {
  if (step.kind === 'run' && step.goal) return getPlainRun(step, getGoalScenario(scenario, step.goal));
  if (!isPlayed(step) || step.choice === undefined) return getPlainRun(step, scenario);
  const { problem } = step.choice;
  return getRunAtVerdict(getLoadedPreset(problem)!, hasEvidence(verdicts, problem));
}

/** What a step shows on the return from a detour: its own run's verdict, if a replay can reach that. */
export function getLastRun(step: Step, scenario: Scenario, verdicts: Verdicts): RunToOpen {
  if (!isPlayed(step) || step.rule !== undefined || isRound(scenario)) return getPlainRun(step, scenario);
  const run = getRunAtVerdict(scenario, step.own === undefined && hasEvidence(verdicts, step.preset));
  return { ...run, stageView: step.view ?? run.stageView };
}

/** Opens a comparison on the side that the step is about, because a phone shows only one. A fix or a solution is the second. */
export function withStepSide(step: Step, run: RunToOpen): RunToOpen {
  if (run.scenario.compare === undefined) return run;
  const isAboutFix = step.kind === 'fix' || (step.kind === 'run' && (step.choice ?? step.goal) !== undefined);
  return { ...run, selectedSide: isAboutFix ? 'second' : step.side };
}
