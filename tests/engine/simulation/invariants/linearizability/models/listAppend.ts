import { isSameList } from '#common/utils/values.ts';
import { type Model, UNKNOWN } from '#engine/simulation/invariants/linearizability/index.ts';

/** An operation on a list. If each value is appended once, a read reveals lost and duplicated values. */
export type ListAppendInput =
  | { readonly kind: 'append'; readonly key: string; readonly value: string }
  | { readonly kind: 'read'; readonly key: string };

/** The list that a read returned, oldest first, or null for an append. */
export type ListAppendOutput = readonly string[] | null;

/** Lists that grow at their end (Kingsbury & Alvaro, "Elle", 2020). The state is one key's list. */
export const listAppendModel: Model<readonly string[], ListAppendInput, ListAppendOutput> = {
  initial: [],
  partition: (input) => input.key,
  step(state, input, output) {
    if (input.kind === 'append') return { ok: output === UNKNOWN || output === null, state: [...state, input.value] };
    return { ok: output === UNKNOWN || (output !== null && isSameList(output, state)), state };
  },
  answer: (state, input) =>
    input.kind === 'append' ? { key: 'appended', isReadOnly: false } : { key: JSON.stringify(state), isReadOnly: true },
  canStillAnswer: (state, input, output) =>
    input.kind === 'append' || (output !== null && state.every((value, i) => value === output[i])),
  stateKey: (state) => JSON.stringify(state),
  describe(input, output) {
    if (input.kind === 'append') {
      return output === UNKNOWN
        ? `asked to append ${input.value} to ${input.key}`
        : `was told that ${input.value} is appended to ${input.key}`;
    }
    return output === UNKNOWN || output === null
      ? `asked to read ${input.key}`
      : `read ${input.key} = ${formatArray(output)}`;
  },
  describeState: (state, key) => `${key} was ${formatArray(state)}`,
};

function formatArray(values: readonly string[]): string {
  return `[${values.join(', ')}]`;
}
