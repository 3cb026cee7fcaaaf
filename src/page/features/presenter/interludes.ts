import type { Step } from '#engine/curriculum/step.ts';
import { useIsParticipantRun } from '../../state/lessonPosition.ts';
import { useIsVoteRun } from '../session/useIsVoteRun.ts';
import type { Interlude } from './notesProtocol.ts';
import { useShownProgram } from './shownProgram.ts';

export const INTERLUDE_TITLES: { readonly [interlude in Interlude]: string } = {
  vote: 'You are the servers',
  rule: 'A rule from the room',
  program: 'A program from the room',
};

/** The interlude that takes a step's place. Only the projector knows of a participant's code, so phones keep their editor. */
export function useInterlude(step: Step): Interlude | undefined {
  const isVote = useIsVoteRun() && step.rule === undefined && step.own?.rule === undefined;
  const isRule = useIsParticipantRun();
  if (useShownProgram()?.step === step.id) return 'program';
  return isRule ? 'rule' : isVote ? 'vote' : undefined;
}
