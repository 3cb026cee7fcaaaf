import { isDeepStrictEqual } from 'node:util';
import type { AnyMachineSnapshot, AnyStateMachine } from 'xstate';
import type { Env, Process, StepResult } from '#engine/simulation/kernel/types.ts';
import { xstateProcess } from './xstateProcess.ts';

/** The state of the process under test, and XState's snapshot after the same events. */
type StatePair = { readonly own: unknown; readonly reference: AnyMachineSnapshot };

type Draw = readonly [purpose: string, value: number];

/**
 * Differential testing: wraps a process so that XState repeats each step from the same state, with the same event and
 * random numbers. Throws if the two differ in state, data, effects (including their order) or random draws, or if only
 * one of them fails. If both fail, XState's error is the `cause` of the thrown error. Otherwise it behaves like
 * `process`, so whole simulations can run on it.
 */
export function compareWithXState(
  process: Process,
  machine: AnyStateMachine,
  onStep?: (state: string) => void,
): Process {
  const reference = xstateProcess(machine);

  function stepBoth(
    label: string,
    env: Env,
    own: (env: Env) => StepResult<unknown, unknown>,
    other: (env: Env) => StepResult<AnyMachineSnapshot, unknown>,
  ): StepResult<StatePair, unknown> {
    const throwMismatch = (what: string, one: unknown, two: unknown): never => {
      const details = JSON.stringify({ table: one, xstate: two }, undefined, 1);
      throw new XStateMismatchError(
        `${machine.id} at ${label}: ${what} differ${details === undefined ? '' : ` ${details}`}`,
      );
    };
    const draws: Draw[] = [];
    const repeated: Draw[] = [];
    const actual = tryCatch(() =>
      own({ ...env, random: (purpose) => recordDraw(draws, purpose, env.random(purpose)) }),
    );
    const expected = tryCatch(() =>
      other({ ...env, random: (purpose) => recordDraw(repeated, purpose, draws[repeated.length]?.[1] ?? Number.NaN) }),
    );
    if (actual instanceof Error || expected instanceof Error) {
      if (actual instanceof Error && expected instanceof Error) throw new Error(actual.message, { cause: expected });
      return throwMismatch(
        'failures',
        String((actual as Error).stack ?? 'none'),
        String((expected as Error).stack ?? 'none'),
      );
    }
    if (!isDeepStrictEqual(draws, repeated)) throwMismatch('draws', draws, repeated);
    const name = process.stateName(actual.state);
    const referenceName = reference.stateName(expected.state);
    if (name !== referenceName) throwMismatch('states', name, referenceName);
    if (!isDeepStrictEqual(actual.effects, expected.effects))
      throwMismatch('effects', actual.effects, expected.effects);
    const context = process.getData(actual.state);
    // Only the XState adapter collects effects in `outbox`, so the flat machine's data may lack it.
    const expectedContext = expected.state.context;
    const actualContext = { ...(context as object), outbox: expectedContext.outbox };
    if (!isDeepStrictEqual(actualContext, expectedContext)) throwMismatch('data', context, expectedContext);
    onStep?.(name);
    // The contexts are equal, so share them: unchanged parts then compare by identity at the next event.
    const shared = { ...expected.state, context: actualContext } as AnyMachineSnapshot;
    return { state: { own: actual.state, reference: shared }, effects: actual.effects };
  }

  const pair = (state: unknown) => state as StatePair;
  return {
    boot: (disk, env) =>
      stepBoth(
        'boot',
        env,
        (once) => process.boot(disk, once),
        (again) => reference.boot(disk, again),
      ),
    handle: (state, event, env) =>
      stepBoth(
        `${process.stateName(pair(state).own)} + ${JSON.stringify(event)}`,
        env,
        (once) => process.handle(pair(state).own, event, once),
        (again) => reference.handle(pair(state).reference, event, again),
      ),
    stateName: (state) => process.stateName(pair(state).own),
    getData: (state) => process.getData(pair(state).own),
    inspect: (state) => process.inspect(pair(state).own),
    receivesDiskSynced: process.receivesDiskSynced === true,
  };
}

/** Thrown when the flat machine and XState disagree. */
export class XStateMismatchError extends Error {}

function recordDraw(draws: Draw[], purpose: string, value: number): number {
  draws.push([purpose, value]);
  return value;
}

function tryCatch<T>(run: () => T): T | Error {
  try {
    return run();
  } catch (error) {
    return error as Error;
  }
}
