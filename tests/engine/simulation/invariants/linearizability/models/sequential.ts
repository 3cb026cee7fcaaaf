import { type Model, UNKNOWN } from '#engine/simulation/invariants/linearizability/index.ts';

/** An object defined by its transition function. `outputKey` must be equal for equal outputs. */
export type SequentialObject<S, I, O> = {
  readonly initial: S;
  readonly partition: (input: I) => string;
  readonly apply: (state: S, input: I) => { readonly output: O; readonly state: S };
  readonly stateKey: (state: S) => string;
  readonly outputKey: (output: O) => string;
  /** Whether an operation with this output is read-only. Defaults to false. */
  readonly isReadOnly?: (input: I, output: O) => boolean;
  readonly describeInput: (input: I) => string;
};

/** Builds the model of a deterministic object from its transition function. */
export function sequentialModel<S, I, O>(object: SequentialObject<S, I, O>): Model<S, I, O> {
  const { initial, partition, stateKey, outputKey, describeInput } = object;
  return {
    initial,
    partition,
    stateKey,
    step(state, input, output) {
      const applied = object.apply(state, input);
      return { ok: output === UNKNOWN || outputKey(output) === outputKey(applied.output), state: applied.state };
    },
    answer(state, input) {
      const { output } = object.apply(state, input);
      return { key: outputKey(output), isReadOnly: object.isReadOnly?.(input, output) ?? false };
    },
    describe: (input, output) =>
      output === UNKNOWN
        ? `asked for ${describeInput(input)}`
        : `asked for ${describeInput(input)} and was told ${outputKey(output)}`,
    describeState: (state, key) => `${key} was ${stateKey(state)}`,
  };
}
