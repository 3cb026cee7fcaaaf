import { type Model, UNKNOWN } from '#engine/simulation/invariants/linearizability/index.ts';

export type MutexInput = {
  readonly kind: 'acquire' | 'release';
  readonly lock: string;
  /** The requesting client. */
  readonly holder: string;
};

/** Whether the lock was acquired or released. */
export type MutexOutput = boolean;

/** Locks with one holder at a time. A client is refused if it acquires a lock that is held, or releases a lock of another client. */
export const mutexModel: Model<string | null, MutexInput, MutexOutput> = {
  initial: null,
  partition: (input) => input.lock,
  step(state, input, output) {
    const succeeds = input.kind === 'acquire' ? state === null : state === input.holder;
    const ok = output === UNKNOWN || output === succeeds;
    if (!succeeds) return { ok, state };
    return { ok, state: input.kind === 'acquire' ? input.holder : null };
  },
  answer(state, input) {
    const succeeds = input.kind === 'acquire' ? state === null : state === input.holder;
    return { key: `${succeeds}`, isReadOnly: !succeeds };
  },
  stateKey: (state) => (state === null ? '' : `=${state}`),
  describe(input, output) {
    if (output === UNKNOWN) return `asked to ${input.kind} ${input.lock}`;
    if (input.kind === 'acquire') return output ? `acquired ${input.lock}` : `was refused ${input.lock}`;
    return output ? `released ${input.lock}` : `was told that it does not hold ${input.lock}`;
  },
  describeState: (state, key) => (state === null ? `${key} was free` : `${key} was held by ${state}`),
};
