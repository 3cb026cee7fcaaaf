import type { Program } from '#worlds/common/programs/program.ts';
import { readPassedLevels } from '../../state/programProgress.ts';
import { useIsProjected } from '../session/layout/useIsProjected.ts';

type Props = { readonly program: Pick<Program, 'id'>; readonly hasBuildStep: boolean };

/** A step's own text can't know whether the learner has repaired the starter, or will. A projector ignores the trainer's progress. */
export function StarterNote({ program, hasBuildStep }: Props) {
  const isProjected = useIsProjected();
  const hasRepaired = !isProjected && readPassedLevels(program.id).length > 0;
  if (hasRepaired) return <p>This is the original starter code, without your fixes.</p>;
  return hasBuildStep && <p>You’ll repair this code in a later step.</p>;
}
