import { type Choice, type ChoiceOption, getOptions } from '#engine/curriculum/choice.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { VerdictRule } from '../../state/runProgress.ts';
import { differsFromBaseline } from '../../state/scenarioChanges.ts';
import { getWrongFixScenario } from './stepRun.ts';

export type OptionRun = ChoiceOption & {
  readonly scenario: Scenario;
  /** Undefined for the right option, which ends at its preset's verdict. */
  readonly rule: VerdictRule | undefined;
};

/** The runs of a choice's options, in their order. `preset` is the right fix, and its world must be loaded. */
export const getOptionRuns = (choice: Choice, preset: Scenario): readonly OptionRun[] =>
  getOptions(choice).map((option) => ({
    ...option,
    scenario: option.wrong ? getWrongFixScenario(preset, option.wrong) : preset,
    rule: option.wrong && { when: [option.wrong.failsWhen] },
  }));

/** Whether `run` is `original`, unchanged. */
export const isSameRun = (original: Scenario, run: Scenario): boolean =>
  run.preset === original.preset && run.question === original.question && !differsFromBaseline(original, run);
