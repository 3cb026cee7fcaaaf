import { isFreePlay, type Level, type Program } from '#worlds/common/programs/program.ts';
import type { ProgramState } from './programStore.ts';

/** Without a `sentence`, only the level's result is known, or the level asks for the cause itself. */
export type RemainingFailure =
  | { readonly kind: 'grading' }
  | { readonly kind: 'failed'; readonly level: Level; readonly sentence: string | undefined };

type Grade = Pick<ProgramState, 'level' | 'code' | 'ranCode' | 'mistake' | 'results' | 'failures' | 'file'>;

/** The first level that the code was measured to fail, once it passes the open level and all the `planned` ones. */
export function findRemainingFailure(
  { levels }: Program,
  planned: readonly Level[],
  { level: open, code, ranCode, mistake, results, failures, file }: Grade,
): RemainingFailure | undefined {
  const passes = ({ id }: Level) => results[id] === 'passed';
  if (code !== ranCode || mistake !== undefined || !planned.every(passes)) return undefined;
  if (!isFreePlay(open) && !passes(open)) return undefined;
  const level = levels.find((other) => !passes(other));
  if (level === undefined) return undefined;
  if (results[level.id] === undefined) return { kind: 'grading' };
  const sentence = level.opening === undefined ? (file?.failures ?? failures)?.[level.id] : undefined;
  return { kind: 'failed', level, sentence };
}
