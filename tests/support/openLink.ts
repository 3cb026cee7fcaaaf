import { getSideScenario } from '#engine/simulation/scenarios/compare.ts';
import { readLink } from '#engine/simulation/scenarios/link.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { catalogue } from '#worlds/registry/library.ts';

/**
 * The run of a link such as `naive&do=crash:worker-1@500`. Of a comparison, it is the first side. Unlike in a real link,
 * `until` may end it before the rest of its script.
 */
export function openFirstSide(query: string): Scenario {
  const [untilKey = '', until] = /&until=(\d+)/.exec(query) ?? [];
  const preset = catalogue.presets.find(({ preset }) => preset === query.split('&')[0])!;
  const isShortened = Number(until) < preset.untilMs;
  const opened = readLink(`#/play?s=${isShortened ? query.replace(untilKey, '') : query}`, catalogue);
  if (!opened.ok) throw new Error(opened.problem.sentence);
  const side = getSideScenario(opened.value.scenario, 'first');
  const untilMs = Number(until ?? side.untilMs);
  return { ...side, compare: undefined, untilMs, script: side.script.filter(({ atMs }) => atMs <= untilMs) };
}
