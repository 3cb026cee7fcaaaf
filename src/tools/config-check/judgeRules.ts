import { omitUnknown } from './fields.ts';
import type { FieldValue, Subject } from './reader/types.ts';
import type { ConfigRule, JobTimes, Outcome, Settings, StackCheck } from './rule.ts';

class UnknownValue extends Error {
  readonly field: FieldValue;

  constructor(field: FieldValue) {
    super(`${field.id} is unknown`);
    this.field = field;
  }
}

export type Judgement = {
  readonly rule: ConfigRule<Settings>;
  readonly outcome?: Outcome<Settings> | undefined;
  /** The unknown value for which the rule was skipped. */
  readonly missing?: FieldValue;
  /** The assumed values that the rule has read. */
  readonly assumed: readonly FieldValue[];
  /** The ids of all fields that it has read. */
  readonly used: readonly string[];
};

export const hasFailed = ({ outcome }: Judgement): boolean => outcome !== undefined && 'problem' in outcome;

export const getKnownValues = ({ constants }: StackCheck, fields: readonly FieldValue[]): Settings =>
  omitUnknown({ ...constants, ...Object.fromEntries(fields.map(({ id, value }) => [id, value])) });

/** Runs each rule on values that record being read. So no rule can use an unknown value, or hide an assumed one. */
export function judgeRules(
  stack: StackCheck,
  { values: fields, facts = {} }: Pick<Subject, 'values' | 'facts'>,
  jobs: JobTimes | undefined,
): readonly Judgement[] {
  const known = getKnownValues(stack, fields);
  return stack.rules.map((rule) => {
    const assumed = new Set<FieldValue>();
    const used = new Set<string>();
    const values = { ...known };
    for (const field of fields)
      Object.defineProperty(values, field.id, {
        get() {
          used.add(field.id);
          if (field.value === undefined) throw new UnknownValue(field);
          if (field.origin.kind === 'assumed') assumed.add(field);
          return field.value;
        },
      });
    try {
      return { rule, outcome: rule.judge({ values, known, facts, jobs }), assumed: [...assumed], used: [...used] };
    } catch (error) {
      if (error instanceof UnknownValue) return { rule, missing: error.field, assumed: [], used: [...used] };
      throw error;
    }
  });
}
