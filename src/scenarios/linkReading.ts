import { readActions, readParameters } from './actions.ts';
import { fitBeside, sideBySide } from './beside.ts';
import { type Catalogue, findPreset, findWorld } from './catalogue.ts';
import { mergeScripts, withParameter, withSeed } from './compare.ts';
import type { JsonObject } from './json.ts';
import {
  hasNoEnd,
  MS,
  noticeOf,
  type OpenedLink,
  readSeed,
  readView,
  refuseNameless,
  type SplitLink,
} from './linkForm.ts';
import { diffFromPreset } from './scenario.ts';
import { checkScenario } from './schema.ts';
import { accept, refuse, show } from './sentences.ts';
import type { Checked, Parameters, Problem, Scenario } from './types.ts';

/*
 * Links that change a scenario, or hold a whole one: they are checked against their world.
 */

/** What a link opens, with its world at hand. */
export function openSplitLink(
  link: SplitLink,
  content: JsonObject | undefined,
  catalogue: Catalogue,
): Checked<OpenedLink> {
  const { keys, engine } = link;
  const input = content === undefined ? readReadableForm(keys, catalogue) : accept(content);
  if (!input.ok) return hasNoEnd(link) ? refuseCutOff(input.problem) : input;
  const scenario = checkScenario(input.value, catalogue);
  if (!scenario.ok) return refuse('link', `in the link, ${scenario.problem.sentence}`);
  const world = findWorld(catalogue, scenario.value.world);
  if (!world.ok) return world;
  const view = readView(keys, { world: world.value, untilMs: scenario.value.untilMs });
  if (!view.ok) return view;
  const notice = noticeOf(link, scenario.value);
  return accept({ scenario: scenario.value, view: view.value, engine, ...(notice && { notice }) });
}

/** A cut within an action or a value leaves something that can't be read. */
function refuseCutOff({ where, sentence }: Problem) {
  return refuse(
    where,
    `${/[.!?]$/.test(sentence) ? sentence : `${sentence}.`} The link may have been cut off on the way. Copy it again`,
  );
}

function readReadableForm(keys: ReadonlyMap<string, string>, catalogue: Catalogue): Checked<JsonObject> {
  const s = keys.get('s');
  if (s === undefined) return refuseNameless();
  const preset = findPreset(catalogue, s);
  if (!preset.ok) return refuse('s', `the link's s: ${preset.problem.sentence}`);
  const world = findWorld(catalogue, preset.value.world);
  if (!world.ok) return world;
  const seed = readSeed(keys);
  if (!seed.ok) return seed;
  const until = keys.get('until');
  if (until !== undefined && !MS.test(until))
    return refuse('until', `the link's until is ${show(until)}: expected milliseconds`);
  const set = keys.get('set');
  const parameters = set === undefined ? accept({}) : readParameters(world.value, set);
  if (!parameters.ok) return parameters;
  const done = keys.get('do');
  const actions = done === undefined ? accept([]) : readActions(world.value, done);
  if (!actions.ok) return actions;
  const known = keys.has('vs') ? besideOf(preset.value, keys.get('vs')!, catalogue) : preset;
  if (!known.ok) return known;
  const changed = withChanges(known.value, parameters.value, seed.value);
  return accept({
    format: 1,
    preset: s,
    seed: changed.seed,
    ...(keys.has('vs') && diffFromPreset(changed, preset.value)),
    ...(changed.compare && { compare: changed.compare }),
    ...(until !== undefined && { untilMs: Number(until) }),
    parameters: changed.parameters,
    script: mergeScripts(changed.script, actions.value),
  });
}

/** A library scenario beside another one of its world. */
export function besideOf(preset: Scenario, id: string, catalogue: Catalogue): Checked<Scenario> {
  const other = findPreset(catalogue, id);
  if (!other.ok) return refuse('vs', `the link's vs: ${other.problem.sentence}`);
  if (fitBeside(preset, other.value)) return accept(sideBySide(preset, other.value));
  return refuse(
    'vs',
    `the link's vs is ${show(id)}: expected a scenario with the same world and start as ${preset.preset}`,
  );
}

/** With other parameters and another seed, on both sides where there are two. */
export function withChanges(scenario: Scenario, parameters: Parameters, seed = scenario.seed): Scenario {
  const changed = Object.entries(parameters).reduce((one, [name, value]) => withParameter(one, name, value), scenario);
  return seed === scenario.seed ? changed : withSeed(changed, seed);
}
