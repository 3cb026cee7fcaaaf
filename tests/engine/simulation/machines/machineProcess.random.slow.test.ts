import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { draw } from '#engine/simulation/kernel/random.ts';
import type { Effect, Env, Process, ProcessEvent } from '#engine/simulation/kernel/types.ts';
import { machineProcess } from '#engine/simulation/machines/machineProcess.ts';
import { compareWithXState, XStateMismatchError } from '../../../support/compareWithXState.ts';
import { EVENTS, randomMachine } from '../../../support/randomMachine.ts';

/** Totals over all machines, to check that the property is not vacuous. */
const totals = { steps: 0, timersFired: 0, moves: 0, endless: 0 };

/** An environment that returns a new random draw on each call. */
function createRandomEnv(seed: number): Env {
  let draws = 0;
  const random = (purpose: string) => draw(seed, purpose, draws++);
  return {
    address: 'm',
    nowMicros: 0,
    elapsedMicros: 0,
    parameters: {},
    initialParameters: {},
    random,
    fate: () => 0.5,
  };
}

/** Feeds events to a process, tracking its timers so that only running ones fire. */
function drive(process: Process, seed: number, picks: readonly number[]): void {
  const env = createRandomEnv(seed);
  const running = new Set<string>();
  const trackTimers = (effects: readonly Effect[]) => {
    for (const effect of effects) {
      if (effect.kind === 'startTimer') running.add(effect.name);
      if (effect.kind === 'cancelTimer') running.delete(effect.name);
    }
  };
  let { state, effects } = process.boot(undefined, env);
  trackTimers(effects);
  for (const pick of picks) {
    const timers = [...running];
    const choice = pick % (EVENTS.length + timers.length);
    const name = timers[choice - EVENTS.length];
    const event: ProcessEvent =
      name === undefined
        ? { type: 'message', from: 'someone', message: { kind: EVENTS[choice]! } }
        : { type: 'timer', name };
    if (name !== undefined) running.delete(name);
    const before = process.stateName(state);
    ({ state, effects } = process.handle(state, event, env));
    trackTimers(effects);
    totals.steps += 1;
    if (name !== undefined) totals.timersFired += 1;
    if (process.stateName(state) !== before) totals.moves += 1;
  }
}

/** Whether both interpreters reported an endless loop of `always` transitions. */
function isEndless({ message, cause }: Error): boolean {
  return message.includes('never rests') && String(cause).includes('Infinite loop');
}

describe('randomly generated machines', () => {
  it('match XState at every step', async () => {
    const picks = fc.array(fc.nat({ max: 59 }), { minLength: 5, maxLength: 30 });
    await fc.assert(
      fc.property(fc.gen(), fc.nat(), picks, (g, seed, steps) => {
        const machine = randomMachine(g);
        try {
          drive(compareWithXState(machineProcess({ machine }) as Process, machine), seed, steps);
        } catch (error) {
          if (error instanceof XStateMismatchError || !isEndless(error as Error)) throw error;
          totals.endless += 1;
        }
      }),
      // Shrinking a random machine takes minutes and gains little.
      { numRuns: 600, endOnFailure: true },
    );
    expect(totals.steps).toBeGreaterThan(2_000);
    expect(totals.moves).toBeGreaterThan(500);
    expect(totals.timersFired).toBeGreaterThan(200);
    expect(totals.endless).toBeGreaterThan(5);
  });
});
