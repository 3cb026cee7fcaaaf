import type { Parameters } from '#engine/simulation/kernel/types.ts';
import { sortedJson } from '#engine/simulation/scenarios/json.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import type { Outcome } from '#worlds/common/picture/outcome.ts';
import type { Playground } from '#worlds/common/picture/playground.ts';

/** Outcomes are compared by identity, so runs with the same start share them, however they were edited or opened. */
const playgroundsByStart = new Map<string, Playground>();
/** The page asks on every frame. */
const playgroundsByScenario = new WeakMap<Scenario, Playground>();

/** A limit has this much room to spare, so a story about an unchanged set-up has the set-up's limits. */
const MIN_LIMIT_FACTOR = 1.1;

/**
 * Whether the run's starting parameters are its normal day. A set-up restarts with the user's sliders as its parameters,
 * and those must not become the norm. A restart drops the story.
 */
const hasOwnNorm = (scenario: Scenario): boolean => !isPlaygroundPreset(scenario) || scenario.story !== undefined;

/** Which of a world's playgrounds a run has, with outcomes that fit the parameters that it starts with. */
export function selectPlayground(playgrounds: readonly Playground[], scenario: Scenario): Playground {
  const known = playgroundsByScenario.get(scenario);
  if (known !== undefined) return known;
  const setup = isPlaygroundPreset(scenario) && scenario.preset!;
  const key = sortedJson([scenario.world, setup, hasOwnNorm(scenario), scenario.parameters]);
  const playground = playgroundsByStart.get(key) ?? createPlayground(playgrounds, scenario);
  playgroundsByStart.set(key, playground);
  playgroundsByScenario.set(scenario, playground);
  return playground;
}

function createPlayground(playgrounds: readonly Playground[], scenario: Scenario): Playground {
  const { parameters } = scenario;
  const isSetup = isPlaygroundPreset(scenario);
  const matches = ({ preset, suits }: Playground) => (isSetup ? preset === scenario.preset : suits?.(parameters));
  // A set-up that is no longer listed gets the first.
  const playground = playgrounds.find(matches) ?? playgrounds[0]!;
  const outcomes = playground.outcomes
    .filter(({ appliesTo }) => appliesTo?.(parameters) ?? true)
    .map((outcome) => ({ ...outcome, ...outcome.adapt?.(parameters) }))
    .map((outcome) => (hasOwnNorm(scenario) ? withScaledLimit(outcome, parameters) : outcome));
  return { ...playground, outcomes };
}

function withScaledLimit(outcome: Outcome, parameters: Parameters): Outcome {
  const { limit = 0, getLimit } = outcome;
  const scaled = getLimit?.(parameters) ?? 0;
  return scaled > limit * MIN_LIMIT_FACTOR ? { ...outcome, limit: scaled } : outcome;
}
