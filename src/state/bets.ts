import type { Scenario } from '../simulation/scenarios/types.ts';
import { presetHere } from './catalogues.ts';
import { isChanged } from './changed.ts';
import { isRound } from './isRound.ts';
import type { LiveSession } from './liveSession.ts';
import { readStored, writeStored } from './storage.ts';

const KEY = 'lockstep.bet';

const isPlace = (value: unknown): value is number => Number.isInteger(value) && (value as number) >= 0;

/** The library's scenario where the question is its own; a scenario may bring another one. */
function askedBy({ preset, question }: Scenario): Scenario | undefined {
  const known = presetHere(preset);
  return known?.question === question ? known : undefined;
}

/**
 * Whether there is something to bet on in a run that was `opened` and now is `scenario`. The library answers for its own
 * run only, and a question that came with the scenario for the run as it came.
 */
export function hasBet(opened: Scenario, scenario = opened): boolean {
  return opened.question !== undefined && !isChanged(askedBy(opened) ?? opened, scenario);
}

/**
 * The index of the answer that the user bet on. Bets are stored on this device, and only for questions from the library. A presenter
 * asks the participants and has no bet.
 */
export function readBet(scenario: Scenario, live?: LiveSession): number | undefined {
  if (live?.role === 'presenter') return undefined;
  return askedBy(scenario) && readStored(`${KEY}.${scenario.preset}`, isPlace);
}

export function keepBet(scenario: Scenario, answer: number): void {
  if (askedBy(scenario)) writeStored(`${KEY}.${scenario.preset}`, answer);
}

/**
 * Whether a run waits for this person: for their bet on what it asks, or for *Start* where they play it themselves.
 */
export const isUnanswered = (scenario: Scenario, live: LiveSession | undefined): boolean =>
  isRound(scenario) || (hasBet(scenario) && readBet(scenario, live) === undefined);
