import { readActions, readParameters } from './actions.ts';
import { type Catalogue, findPreset, findWorld, getPresetIds } from './catalogue.ts';
import { mergeScripts, withParameter, withSeed } from './compare.ts';
import type { JsonObject } from './json.ts';
import {
  getLinkNotice,
  lacksEndMarker,
  MS_PATTERN,
  type OpenedLink,
  readSeed,
  readView,
  refuseMissingScenario,
  refuseUnknownScenario,
  type SplitLink,
} from './linkFormat.ts';
import { diffFromPreset, endingAt } from './scenario.ts';
import { checkScenario } from './schema.ts';
import { checkChange } from './scriptValidation.ts';
import { areComparable, sideBySide } from './sideBySide.ts';
import type { Checked, Parameters, Problem, Scenario } from './types.ts';
import { accept, describeValue, refuse, refuseWithin } from './validation.ts';

/* Opens links that modify a preset or contain a whole scenario, and validates them against their world. */

/** Opens a link whose world is loaded. */
export function openSplitLink(
  link: SplitLink,
  content: JsonObject | undefined,
  catalogue: Catalogue,
): Checked<OpenedLink> {
  const { keys, engine } = link;
  const input = content === undefined ? readReadableForm(keys, catalogue) : accept(content);
  if (!input.ok) return lacksEndMarker(link) ? refuseTruncated(input.problem) : input;
  const scenario = checkScenario(input.value, catalogue);
  if (!scenario.ok) return refuseWithin('link', 'in the link, ', scenario.problem);
  const world = findWorld(catalogue, scenario.value.world);
  if (!world.ok) return world;
  const view = readView(keys, { world: world.value, untilMs: scenario.value.untilMs });
  if (!view.ok) return view;
  const replaced = view.value.tried?.replaced;
  const before = replaced && checkChange(world.value, { ...scenario.value, script: replaced });
  if (before?.ok === false) return refuseWithin('was', "in the link's was, ", before.problem);
  const notice = getLinkNotice(link, scenario.value);
  return accept({ scenario: scenario.value, view: view.value, engine, ...(notice && { notice }) });
}

/** Truncation inside an action or value shows up as a parse error. */
function refuseTruncated({ where, sentence, unknown }: Problem) {
  return refuse(
    where,
    `${/[.!?]$/.test(sentence) ? sentence : `${sentence}.`} The link may have been cut off on the way. Copy it again`,
    unknown,
  );
}

function readReadableForm(keys: ReadonlyMap<string, string>, catalogue: Catalogue): Checked<JsonObject> {
  const s = keys.get('s');
  if (s === undefined) return refuseMissingScenario();
  const preset = findPreset(catalogue, s);
  if (!preset.ok) return refuseUnknownScenario(s, getPresetIds(catalogue));
  const world = findWorld(catalogue, preset.value.world);
  if (!world.ok) return world;
  const seed = readSeed(keys);
  if (!seed.ok) return seed;
  const until = keys.get('until');
  if (until !== undefined && !MS_PATTERN.test(until))
    return refuse('until', `the link's until is ${describeValue(until)}: expected milliseconds`);
  const set = keys.get('set');
  const parameters = set === undefined ? accept({}) : readParameters(world.value, set);
  if (!parameters.ok) return parameters;
  const actionsText = keys.get('do');
  const actions = actionsText === undefined ? accept([]) : readActions(world.value, actionsText);
  if (!actions.ok) return actions;
  const base = keys.has('vs') ? compareWithPreset(preset.value, keys.get('vs')!, catalogue) : preset;
  if (!base.ok) return base;
  const inherited = until === undefined ? base.value : endingAt(base.value, Number(until));
  const changed = withChanges(inherited, parameters.value, seed.value);
  return accept({
    format: 1,
    preset: preset.value.preset!,
    seed: changed.seed,
    ...(keys.has('vs') && diffFromPreset(changed, preset.value)),
    ...(changed.compare && { compare: changed.compare }),
    ...(until !== undefined && { untilMs: Number(until) }),
    parameters: changed.parameters,
    script: mergeScripts(changed.script, actions.value),
  });
}

/** The comparison of a preset with another preset of the same world. */
export function compareWithPreset(preset: Scenario, id: string, catalogue: Catalogue): Checked<Scenario> {
  const other = findPreset(catalogue, id);
  if (!other.ok) return refuseWithin('vs', "the link's vs: ", other.problem);
  if (areComparable(preset, other.value)) return accept(sideBySide(preset, other.value));
  return refuse(
    'vs',
    `the link's vs is ${describeValue(id)}: expected a scenario with the same system and start as ${preset.preset}`,
  );
}

/** Applies parameters and a seed, on both sides of a comparison. */
export function withChanges(scenario: Scenario, parameters: Parameters, seed = scenario.seed): Scenario {
  const changed = Object.entries(parameters).reduce(
    (result, [name, value]) => withParameter(result, name, value),
    scenario,
  );
  return seed === scenario.seed ? changed : withSeed(changed, seed);
}
