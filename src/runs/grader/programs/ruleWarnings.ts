import { formatCounted } from '#common/format/format.ts';
import type { ProgramWarning } from '#engine/simulation/programs/protocol.ts';
import type { RuleWarning } from '#worlds/common/programs/program.ts';
import { formatLineAndCaller, withFileNames } from './listing.ts';

/** By level, from all its runs. */
export type LevelWarnings = { readonly [level: string]: readonly RuleWarning[] | undefined };

export const isRuleWarning = (warning: ProgramWarning): warning is RuleWarning => 'rule' in warning;

export const getWarningKey = ({ rule, line, caller }: RuleWarning): string => `${rule} ${line} ${caller}`;

/** "Line 9", or "Line 9, from 60" for a line in a helper function. */
export const formatWarningPlace = ({ line, caller }: ProgramWarning, code: string | undefined): string =>
  withFileNames(`Line ${formatLineAndCaller(line, caller)}`, code);

/** Keeps the first warning for each rule and place, because one mistake shows in many runs. */
export function mergeRuleWarnings(...lists: (readonly ProgramWarning[] | undefined)[]): readonly RuleWarning[] {
  const merged: RuleWarning[] = [];
  for (const warning of lists.flatMap((list) => list ?? []).filter(isRuleWarning))
    if (!merged.some((other) => getWarningKey(other) === getWarningKey(warning))) merged.push(warning);
  return merged;
}

/** Qualifies a result that would otherwise call the program correct. */
export const describeRuleWarnings = ({ length }: readonly RuleWarning[]): string =>
  `Your code may still be wrong, because it has ${formatCounted(length, 'warning')} about the rules.`;
