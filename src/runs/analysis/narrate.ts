import type { CaptionCandidate } from '#engine/narration/captionRule.ts';
import { collectCandidates } from '#engine/narration/collectCandidates.ts';
import { mergeSides, toDifferenceCandidate } from '#engine/narration/comparison.ts';
import { scheduleCaptions } from '#engine/narration/scheduleCaptions.ts';
import type { Narration, NarrationOptions } from '#engine/narration/types.ts';
import { EventLimitError } from '#engine/simulation/kernel/simulation.ts';
import { microsToMs } from '#engine/simulation/kernel/time.ts';
import { getSideScenario, SIDES } from '#engine/simulation/scenarios/compare.ts';
import { MAX_CAPTIONED_EVENTS } from '#engine/simulation/scenarios/eventLimit.ts';
import { getJobNoun, withDisplayNames } from '#engine/simulation/scenarios/names.ts';
import type { Scenario, SideName, World } from '#engine/simulation/scenarios/types.ts';
import { findExplanations } from '#worlds/registry/explanations.ts';
import { recordRunCached } from './recordRunCached.ts';
import { startRun } from './run.ts';

/** Runs a scenario, or both sides of a comparison, and returns its captions and slowdowns. */
export function narrate(
  scenario: Scenario,
  world: World,
  options: NarrationOptions = { speed: scenario.speed, isAuto: true },
): Narration {
  const { compare, untilMs, opensAtMs = 0 } = scenario;
  const candidates = (compare ? collectFromComparison : collectFromRun)(scenario, world, options.speed);
  return scheduleCaptions(candidates, untilMs - opensAtMs, options);
}

/** Like `narrate`, but a run with more than `maxEvents` has captions only up to there, and a last one that says so. */
export function narrateWithinLimit(
  scenario: Scenario,
  world: World,
  options: NarrationOptions,
  maxEvents = MAX_CAPTIONED_EVENTS,
): Narration {
  try {
    const sides = scenario.compare ? SIDES.map((side) => getSideScenario(scenario, side)) : [scenario];
    for (const side of sides) recordRunCached(side, world, maxEvents);
  } catch (error) {
    if (!(error instanceof EventLimitError)) throw error;
    const endMs = microsToMs(error.atMicros - 1);
    const start = narrateWithinLimit({ ...scenario, untilMs: endMs }, world, options, maxEvents);
    // The other side of a comparison may have reached the limit even earlier.
    const atMs = start.captions.find(({ ruleId }) => ruleId === 'eventLimit')?.atMs ?? endMs;
    const captions = start.captions
      .filter((caption) => caption.atMs < atMs)
      .map((caption) => ({ ...caption, untilMs: Math.min(caption.untilMs, atMs) }));
    const text = 'This run is too long for more captions.';
    return { ...start, captions: [...captions, { text, atMs, untilMs: scenario.untilMs, ruleId: 'eventLimit' }] };
  }
  return narrate(scenario, world, options);
}

function collectFromRun(scenario: Scenario, world: World, speed: number): readonly CaptionCandidate[] {
  const replay = startRun(scenario, { ...world, checkers: [], metrics: [] });
  return collectCandidates(
    recordRunCached(scenario, world),
    replay,
    findExplanations(world.id)?.captionRules ?? [],
    speed,
  );
}

function collectFromComparison(scenario: Scenario, world: World, speed: number): readonly CaptionCandidate[] {
  const collect = (side: SideName) => {
    const sideScenario = getSideScenario(scenario, side);
    const { label } = scenario.compare![side];
    const { entries } = recordRunCached(sideScenario, world);
    const run = { label, entries };
    return { label, run, candidates: collectFromRun(sideScenario, world, speed) };
  };
  const [first, second] = [collect('first'), collect('second')];
  const name = (address: unknown) => withDisplayNames(world, String(address));
  const differences = (
    findExplanations(world.id)?.findDifferences?.(first.run, second.run, name, getJobNoun(world)) ?? []
  )
    .map(toDifferenceCandidate)
    .filter(({ atMs }) => atMs >= (scenario.opensAtMs ?? 0));
  return [...differences, ...mergeSides(first, second)];
}
