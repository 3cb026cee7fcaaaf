import { getAddedEntries, writeActions, writeParameters } from './actionWriting.ts';
import { decodeBlob, encodeBlob } from './blob.ts';
import { canonicalScenario } from './canonical.ts';
import { formatCardSubject } from './cardSubject.ts';
import { type Catalogue, findWorld, getBasePreset } from './catalogue.ts';
import { ENGINE_VERSION } from './engine.ts';
import { type JsonObject, sortedJson } from './json.ts';
import { type LinkView, readSeed, type SplitLink, splitLink } from './linkFormat.ts';
import { compareWithPreset, openSplitLink, withChanges } from './linkReading.ts';
import { differingParameters, diffFromPreset, isSameScenario } from './scenario.ts';
import { recheckScenario } from './schema.ts';
import { writeTaps } from './taps.ts';
import type { Checked, Scenario, World } from './types.ts';
import { accept, refuse } from './validation.ts';

/** The most actions, and the most changed parameters, in a readable link. Beyond that, a blob is shorter and safer. */
const MAX_READABLE_CHANGES = 3;

/**
 * The link to a scenario, starting at `#/`. A preset with at most three actions and three changed parameters gets a
 * readable link; anything else gets a checksummed blob. The scenario must have passed `checkScenario`.
 */
export function writeLink(scenario: Scenario, view: LinkView, catalogue: Catalogue): string {
  return packScenario(scenario, catalogue)(view);
}

/** Validates a scenario and returns its link, or undefined if it is invalid. */
export function linkTo(scenario: Scenario, view: LinkView, catalogue: Catalogue): string | undefined {
  return createLinkWriter(scenario, catalogue)?.(view);
}

/** Writes one scenario's link for any view. */
export type LinkWriter = (view: LinkView) => string;

/** Validates and packs a scenario once, which takes milliseconds for a long script. Undefined if it is invalid. */
export function createLinkWriter(scenario: Scenario, catalogue: Catalogue): LinkWriter | undefined {
  const checked = recheckScenario(scenario, catalogue);
  return checked.ok ? packScenario(checked.value, catalogue) : undefined;
}

function packScenario(scenario: Scenario, catalogue: Catalogue): LinkWriter {
  const readableParts = getReadableParts(scenario, catalogue);
  if (readableParts === undefined) return packBlob(scenario, catalogue);
  const write: LinkWriter = (view) => fragment([...readableParts, ...viewParts(view), ['e', String(ENGINE_VERSION)]]);
  return opensAs(write({}), scenario, catalogue) ? write : packBlob(scenario, catalogue);
}

/** The readable form is used only if it round-trips to the same scenario. */
function opensAs(link: string, scenario: Scenario, catalogue: Catalogue): boolean {
  const split = splitLink(link);
  const opened = split.ok ? openSplitLink(split.value, undefined, catalogue) : split;
  return opened.ok && isSameScenario(opened.value.scenario, scenario);
}

function getReadableParts(scenario: Scenario, catalogue: Catalogue): readonly Part[] | undefined {
  const preset = getBasePreset(catalogue, scenario);
  const world = findWorld(catalogue, scenario.world);
  if (preset === undefined || !world.ok) return undefined;
  const vs = findComparedPreset(scenario, preset, catalogue);
  const base = vs === undefined ? accept(preset) : compareWithPreset(preset, vs, catalogue);
  if (!base.ok) return undefined;
  const changed = differingParameters(scenario, base.value);
  // Link keys apply to both sides of a comparison.
  const { untilMs, script, ...rest } = diffFromPreset(scenario, withChanges(base.value, changed, scenario.seed));
  const actions = script === undefined ? [] : getAddedEntries(base.value.script, scenario.script);
  if (Object.keys(rest).length > 0 || actions === undefined) return undefined;
  if (Object.keys(changed).length > MAX_READABLE_CHANGES) return undefined;
  const set = writeParameters(world.value, changed);
  const actionsText = actions.length > MAX_READABLE_CHANGES ? writeTaps(actions) : writeActions(world.value, actions);
  if (set === undefined || actionsText === undefined) return undefined;
  return [
    ['s', scenario.preset],
    ['vs', vs],
    ['r', String(scenario.seed)],
    ['until', untilMs === undefined ? undefined : String(untilMs)],
    ['set', set],
    ['do', actionsText],
  ];
}

/** The id of the preset on the second side, if the scenario compares two presets. */
function findComparedPreset({ compare }: Scenario, preset: Scenario, { presets }: Catalogue): string | undefined {
  if (compare === undefined || sortedJson(compare) === sortedJson(preset.compare)) return undefined;
  return presets.find(({ title }) => title === compare.second.label)?.preset;
}

function packBlob(scenario: Scenario, catalogue: Catalogue): LinkWriter {
  const preset = getBasePreset(catalogue, scenario);
  const world = findWorld(catalogue, scenario.world);
  const s = preset?.preset ?? '';
  const r = String(scenario.seed);
  const e = String(ENGINE_VERSION);
  const content = preset === undefined ? withoutPreset(scenario, world) : diffFromPreset(scenario, preset);
  const d = encodeBlob(content, `${e}|${s}|${r}`);
  return (view) => fragment([['s', s], ['r', r], ...viewParts(view), ['e', e], ['d', d]]);
}

function withoutPreset(scenario: Scenario, world: Checked<World>): JsonObject {
  const ordered = world.ok ? canonicalScenario(scenario, world.value) : scenario;
  const { format: _, preset: __, seed: ___, ...rest } = ordered;
  return rest;
}

type Part = readonly [key: string, value: string | undefined];

const writeParts = (parts: readonly Part[]): string =>
  parts
    .filter(([, value]) => value !== undefined && value !== '')
    .map(([key, value]) => `${key}=${value}`)
    .join('&');

const fragment = (parts: readonly Part[]): string => `#/play?${writeParts(parts)}`;

/** A link's keys for a view, such as `t=5000&card=job-3`. */
export const writeView = (view: LinkView): string => writeParts(viewParts(view));

function viewParts(view: LinkView): readonly Part[] {
  return [
    ['t', view.viewMs === undefined ? undefined : String(view.viewMs)],
    ['sel', view.selection === undefined ? undefined : String(view.selection.id)],
    ['view', view.stageView === 'picture' ? undefined : view.stageView],
    ['side', view.selectedSide === 'first' ? undefined : view.selectedSide],
    ['both', view.showsBoth === undefined ? undefined : view.showsBoth ? 'on' : 'off'],
    ['tried', view.tried && [...new Set([view.tried.atMs, view.tried.keptUntilMs])].join('~')],
    ['was', view.tried?.replaced?.map(({ parameter, value, atMs }) => `${parameter}:${value}@${atMs}`).join(',')],
    ['dare', view.dare],
    ['card', view.card && formatCardSubject(view.card)],
    ['event', view.event?.toString()],
    ['ran', view.ranMs?.toString()],
    ['why', view.why],
    ['p', view.panel],
    ['theme', view.theme],
    ['ui', view.ui],
  ];
}

/** The unvalidated scenario data in a blob link. */
export function unpackLink({ keys }: SplitLink): Checked<JsonObject> {
  for (const key of ['vs', 'until', 'set', 'do']) {
    if (keys.has(key)) return refuse(key, `the link has ${key} beside d: expected only d, which already contains it`);
  }
  const covered = ['e', 's', 'r'].map((key) => keys.get(key) ?? '').join('|');
  const content = decodeBlob(keys.get('d')!, covered);
  if (!content.ok) return content;
  for (const key of ['format', 'preset', 'seed']) {
    if (Object.hasOwn(content.value, key))
      return refuse('d', `the link's d holds ${key}: expected it outside, as s or r`);
  }
  const seed = readSeed(keys);
  if (!seed.ok) return seed;
  if (seed.value === undefined) return refuse('r', 'the link has d but no r (seed): expected a whole number');
  const preset = keys.get('s');
  return accept({ format: 1, ...(preset !== undefined && { preset }), seed: seed.value, ...content.value });
}
