import { fnv1a } from '#engine/simulation/scenarios/blob.ts';
import { ROUND_OUTAGES } from '#engine/simulation/scenarios/migrations/onCallRounds.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getAnswerKey } from './answerKeys.ts';
import { getLoadedPreset } from './catalogues.ts';
import { isRound } from './gameRound.ts';
import type { PageLiveSession } from './liveSession.ts';
import { savePlayed } from './playedScenarios.ts';
import { differsFromBaseline } from './scenarioChanges.ts';
import { readStored, writeStored } from './storage.ts';

const isIndex = (value: unknown): value is number => Number.isInteger(value) && (value as number) >= 0;

/** What gives a bet its meaning: the question, the answers in their order, and which of them is right. */
const describeQuestion = ({ question, answers = [] }: Scenario): string =>
  JSON.stringify([question, answers.map(({ text, right = false }) => [text, right])]);

/** Identifies an author's question. */
export const hashQuestion = (scenario: Scenario): string => fnv1a(`${scenario.preset} ${describeQuestion(scenario)}`);

/** Returns the library preset if the scenario still has its question and answers. A scenario may bring its own. */
export function getQuestionPreset(scenario: Scenario): Scenario | undefined {
  const known = getLoadedPreset(scenario.preset);
  return known && describeQuestion(known) === describeQuestion(scenario) ? known : undefined;
}

/** Whether the user can bet on a run that was opened as `opened` and is now `scenario`. */
export function hasBet(opened: Scenario, scenario = opened): boolean {
  const { question, answers = [], story } = opened;
  // The story editor saves a bet while it's being written.
  const isUnfinished = story !== undefined && (answers.length < 2 || !answers.some(({ right }) => right));
  return question !== undefined && !isUnfinished && isAnswerCurrent(opened, scenario);
}

/** An answer is valid only for the unchanged run: the preset for a library question, or else the scenario as it was opened. */
export function isAnswerCurrent(opened: Scenario, scenario = opened): boolean {
  if (opened.answers?.some(({ stale }) => stale)) return false;
  // A story's author has reviewed the answer for this run.
  const baseline = (opened.story ? undefined : getQuestionPreset(opened)) ?? opened;
  // A shorter run may end before it shows the answer.
  return scenario.untilMs >= baseline.untilMs && !differsFromBaseline(baseline, scenario);
}

export const getBetKey = (scenario: Scenario): string =>
  getAnswerKey('bet', getQuestionPreset(scenario)?.preset ?? `own-${hashQuestion(scenario)}`);

/**
 * The index of the answer that the user bet on. Bets are stored on this device. A presenter
 * asks the participants and has no bet.
 */
export function readBet(scenario: Scenario, live?: PageLiveSession): number | undefined {
  if (live?.role === 'presenter') return undefined;
  const read = (run: Scenario) => readStored(getBetKey(run), isIndex);
  // The key of an author's question depends on the preset's id.
  const formerId = [...ROUND_OUTAGES].find(([, outage]) => outage === scenario.preset)?.[0];
  return read(scenario) ?? (formerId === undefined ? undefined : read({ ...scenario, preset: formerId }));
}

export function saveBet(scenario: Scenario, answer: number): void {
  const preset = getQuestionPreset(scenario)?.preset;
  if (preset) savePlayed(preset, false);
  writeStored(getBetKey(scenario), answer);
}

/** Whether a run is waiting for the user: for a bet on its question, or for *Start* in a game round. */
export const isUnanswered = (scenario: Scenario, live: PageLiveSession | undefined): boolean =>
  isRound(scenario) || (hasBet(scenario) && readBet(scenario, live) === undefined);
