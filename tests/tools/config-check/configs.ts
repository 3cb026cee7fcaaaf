import type { StackId } from '#engine/vendors/stacks.ts';
import { writeVendorValue } from '#engine/vendors/writeValue.ts';
import { checkSubject } from '#tools/config-check/checkSubject.ts';
import type { Subject } from '#tools/config-check/reader/types.ts';
import { getAbsentValues } from '#tools/config-check/reader/values.ts';
import type { JobTimes, Settings } from '#tools/config-check/rule.ts';
import { getStackCheck } from '#tools/config-check/stacks.ts';

export type CheckInput = { readonly subject: Subject; readonly jobs: JobTimes };

/** A stack's defaults, with these settings changed. */
export function createInput(
  stack: StackId,
  settings: Partial<Settings>,
  jobMs: number,
  longestJobMs = jobMs,
): CheckInput {
  const check = getStackCheck(stack);
  const optional = (check.optionalGroups ?? []).flat().filter(({ id }) => id in settings);
  const values = getAbsentValues({ ...check, fields: [...check.fields, ...optional] }).map((field) => {
    const value = settings[field.row.setting];
    const isTaken =
      value !== undefined && (typeof value !== 'string' || writeVendorValue(field.row, value) !== undefined);
    return isTaken ? { ...field, value, origin: { kind: 'user' as const, key: field.origin.key } } : field;
  });
  return {
    subject: { stack, name: stack, file: '-', line: 1, values },
    jobs: { usualMs: jobMs, longestMs: longestJobMs },
  };
}

export const checkConfig = ({ subject, jobs }: CheckInput) => checkSubject(subject, jobs);
