import { sum } from '#common/utils/math.ts';
import type { ExerciseScore } from '#runs/live-protocol/messages.ts';
import { getAllChecks } from '#worlds/common/exercises/exercise.ts';
import { exercises } from '#worlds/registry/exercises.ts';
import type { ProgramListing } from '#worlds/registry/workshops/programList.prepared.ts';

/** Whether the exercise exists and has that many checks. The server knows no exercises, so it can't tell. */
export function isPossibleScore({ exercise: id, checks }: ExerciseScore): boolean {
  const exercise = exercises.find((candidate) => candidate.id === id);
  if (exercise === undefined) return false;
  const graded = exercise.testCases.flatMap((testCase) =>
    getAllChecks(exercise).filter(({ testCases }) => testCases.includes(testCase.id)),
  );
  return checks <= graded.length;
}

/** “2 of 3 checks, 97 of 100 runs” */
export const formatScore = ({ kept, checks, held, runs }: ExerciseScore): string =>
  `${kept} of ${checks} checks${runs === undefined ? '' : `, ${held} of ${runs} runs`}`;

/** “3 of 5 levels”. The server knows no programs, so `passed` may hold any id. */
export const formatLevels = ({ levels }: ProgramListing, passed: readonly string[]): string =>
  `${levels.filter(({ id }) => passed.includes(id)).length} of ${levels.length} levels`;

/** The number of bets on the question's answers. A phone may send any index. */
export const countBets = (bets: readonly number[], answerCount: number): number => sum(bets.slice(0, answerCount));
