import type { Json } from '#engine/simulation/kernel/types.ts';
import type { RuleHook } from '#engine/simulation/machines/ruleHook.ts';
import { isJsonObject } from '#engine/simulation/scenarios/json.ts';
import type { Columns } from '../sql/statement.ts';

/** The update with which a learner's `save(row)` adds one like. The app adds the row's id to `where`. */
export type SaveDecision = { readonly set: Columns; readonly where?: Columns };

const hasOnly = (value: Json | undefined, columns: readonly string[], minCount: number): boolean =>
  isJsonObject(value) &&
  Object.keys(value).length >= minCount &&
  Object.entries(value).every(([column, cell]) => columns.includes(column) && Number.isSafeInteger(cell));

function isSaveDecision(decision: Json): boolean {
  if (!isJsonObject(decision)) return false;
  const { set, where = {}, ...others } = decision;
  const hasOthers = Object.keys(others).length > 0;
  return !hasOthers && hasOnly(set, ['likes', 'version'], 1) && hasOnly(where, ['id', 'likes', 'version'], 0);
}

export const SAVE: RuleHook<SaveDecision> = {
  name: 'save',
  validate: (decision) =>
    isSaveDecision(decision) ? undefined : '{ set, where } with whole numbers for the columns likes and version',
};
