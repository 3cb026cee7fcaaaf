import type { ReactNode } from 'react';
import type { Challenge } from '#engine/curriculum/challenge.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import { Segmented, useIsPhone } from '../../ui/index.ts';
import { getGoalPreset, useChallengeSettings } from '../lessons/challengeSettings.ts';
import type { ExerciseProps } from '../lessons/lessonContext.ts';
import { ChallengeSettings } from '../lessons/parts/ChallengeSettings.tsx';
import { CodeExercise, type CodeExerciseProps } from './CodeExercise.tsx';
import { MultipleChoice } from './MultipleChoice.tsx';
import { useSavedTab } from './savedRule.ts';

/** A coding exercise, or its multiple-choice version on a phone. */
export default function Exercise({ id, challenge, children }: ExerciseProps) {
  const isPhone = useIsPhone();
  const exercise = exercises.find((candidate) => candidate.id === id);
  if (exercise === undefined) return null;
  const sliders = challenge && (
    <>
      {children}
      <ChallengeSettings challenge={challenge} />
    </>
  );
  if (!isPhone && exercise.generateFromSettings && challenge)
    return <CodeExerciseFromSliders exercise={exercise} challenge={challenge} sliders={sliders} />;
  if (!isPhone) return <CodeExercise exercise={exercise} starter={exercise.starter} sliders={sliders} />;
  return <PhoneExercise exercise={exercise} sliders={sliders} />;
}

function PhoneExercise({ exercise, sliders }: Pick<CodeExerciseProps, 'exercise'> & { readonly sliders: ReactNode }) {
  const [tab, setTab] = useSavedTab<'code' | 'sliders'>(exercise, sliders ? ['code', 'sliders'] : ['code']);
  return (
    <>
      {sliders && (
        <Segmented<typeof tab>
          label="How to solve it"
          hideLabel
          value={tab}
          onChange={setTab}
          options={[
            { value: 'code', label: 'Code' },
            { value: 'sliders', label: 'Sliders' },
          ]}
        />
      )}
      {tab === 'code' ? <MultipleChoice exercise={exercise} /> : sliders}
    </>
  );
}

/** Generates the starter code from the sliders. */
function CodeExerciseFromSliders({
  exercise,
  challenge,
  sliders,
}: Pick<CodeExerciseProps, 'exercise' | 'sliders'> & { readonly challenge: Challenge }) {
  const chosen = useChallengeSettings(challenge);
  const { parameters } = getGoalPreset(challenge.goals[0]!);
  return (
    <CodeExercise
      exercise={exercise}
      starter={exercise.generateFromSettings!({ ...parameters, ...chosen })}
      sliders={sliders}
    />
  );
}
