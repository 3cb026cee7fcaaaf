import type { RunStep } from '#engine/curriculum/step.ts';
import { useStepScenario } from '../../lessons/stepRun.ts';
import { PlayedStep } from './PlayedStep.tsx';
import { getPlainRun } from './stepOpening.ts';
import type { StepProps } from './stepParts.tsx';
import type { StepMoves } from './useStepMoves.tsx';

/** The run of a replaced step, which a link names. It plays with its own text, and leads to its replacement. */
export function ReplacedStep({ step, placed, moves, onPhase }: Omit<StepProps<RunStep>, 'scenario'>) {
  const scenario = useStepScenario(step);
  if (scenario === undefined) return null;
  const ownMoves: StepMoves = {
    ...moves,
    next: { label: 'Next', leadsOn: true, onPress: () => moves.goTo(placed.step.id) },
    restart: { ...moves.restart, onPress: () => moves.show(getPlainRun(step, scenario), {}) },
    tryFix: undefined,
    isChoiceNext: false,
    isFixNext: false,
  };
  return <PlayedStep step={step} placed={placed} scenario={scenario} moves={ownMoves} onPhase={onPhase} />;
}
