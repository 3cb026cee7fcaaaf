import { useContext } from 'react';
import type { Challenge } from '../../curriculum/challenge.ts';
import { useIsPhone } from '../../ui/index.ts';
import { exercises } from '../../worlds/exercises.ts';
import { presetOfGoal, useChosen } from '../lessons/chosen.ts';
import { Choose } from '../lessons/parts/Choose.tsx';
import { Folded, IsUnfolded } from '../lessons/parts/Folded.tsx';
import type { ExerciseProps } from '../lessons/room.ts';
import { Build, type BuildProps } from './Build.tsx';
import { Four } from './Four.tsx';

/** A coding exercise, or its multiple-choice version on a phone. */
export default function Exercise({ id, challenge, children }: ExerciseProps) {
  const isPhone = useIsPhone();
  const isExpanded = useContext(IsUnfolded);
  const exercise = exercises.find((one) => one.id === id);
  if (exercise === undefined || !isExpanded) return null;
  const sliders = challenge && (
    <>
      {children}
      <Choose challenge={challenge} />
    </>
  );
  if (!isPhone && exercise.ruleOf && challenge)
    return <CodeExerciseFromSliders exercise={exercise} challenge={challenge} sliders={sliders} />;
  if (!isPhone) return <Build exercise={exercise} starter={exercise.starter} sliders={sliders} />;
  return (
    <>
      <Four exercise={exercise} />
      {sliders && <Folded title="Another task, with sliders">{sliders}</Folded>}
    </>
  );
}

/** Generates the starter code from the sliders. */
function CodeExerciseFromSliders({
  exercise,
  challenge,
  sliders,
}: Pick<BuildProps, 'exercise' | 'sliders'> & { readonly challenge: Challenge }) {
  const chosen = useChosen(challenge);
  const { parameters } = presetOfGoal(challenge.goals[0]!);
  return <Build exercise={exercise} starter={exercise.ruleOf!({ ...parameters, ...chosen })} sliders={sliders} />;
}
