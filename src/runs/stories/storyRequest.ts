import { maxOf } from '#common/utils/math.ts';
import { msToMicros } from '#engine/simulation/kernel/time.ts';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { DAY_MS } from '#engine/simulation/scenarios/commands.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getEntryMicros } from '../playback/editableScenario.ts';
import { getExtendedUntilMs, viewingToMicros } from '../playback/playground.ts';

/** The run that a story tells. Its script has nothing after `endMicros`. */
export type StoryRequest = {
  readonly scenario: Scenario;
  readonly endMicros: Micros;
  /** The meter that *Why?* asks about, or that an author chose. Without it, the story is about the run's worst outcome. */
  readonly outcomeId?: string | undefined;
  /** The status line only happened to name that meter, so the worst harm of the same cause takes its place. */
  readonly isOutcomeLoose?: boolean | undefined;
  /** The run goes on after `endMicros`. */
  readonly isOngoing?: true;
};

/** In viewing time. */
const AFTERMATH_MS = 20_000;

/**
 * A story ends at the link's moment. If that isn't after the last action, it ends a while after that action, and not
 * before a fault's duration is over. An edited story keeps its end for as long as it keeps its run, and never gets shorter.
 */
export function toStoryRequest(scenario: Scenario, viewMs = 0): StoryRequest {
  const lastMicros = maxOf([msToMicros(scenario.opensAtMs ?? 0), ...scenario.script.map(getEntryMicros)]);
  const viewMicros = msToMicros(viewMs);
  const faultEnds = scenario.script.map(({ atMs, forMs = 0 }) =>
    msToMicros(Math.min(scenario.untilMs, atMs + Number(forMs))),
  );
  const aftermathMicros = maxOf([lastMicros + viewingToMicros(scenario, AFTERMATH_MS), ...faultEnds]);
  const endMicros = viewMicros > lastMicros ? viewMicros : aftermathMicros;
  const { story, stops = [] } = scenario;
  const ownEndMicros = msToMicros(story?.endMs ?? 0);
  const isEndFixed = story !== undefined && !story.stale && ownEndMicros >= lastMicros;
  const stepMicros = stops.flatMap(({ when }) => ('atMs' in when ? msToMicros(when.atMs) : []));
  const latestMicros = maxOf([ownEndMicros, isEndFixed ? 0 : endMicros, ...stepMicros]);
  return { ...cutRun(scenario, Math.min(latestMicros, msToMicros(DAY_MS))), outcomeId: story?.outcomeId };
}

/** What *Why?* asks for: the story up to a moment, about a meter. */
export const toWhyRequest = (
  scenario: Scenario,
  askedMicros: Micros,
  outcomeId: string | undefined,
  isOutcomeLoose = false,
): StoryRequest => ({ ...cutRun(scenario, askedMicros), outcomeId, isOutcomeLoose, isOngoing: true });

function cutRun(scenario: Scenario, endMicros: Micros): StoryRequest {
  const script = scenario.script.filter((entry) => getEntryMicros(entry) <= endMicros);
  return { scenario: { ...scenario, script, untilMs: getExtendedUntilMs(scenario, endMicros) }, endMicros };
}
