import { ENGINE_VERSION } from '#engine/simulation/scenarios/engine.ts';
import type { JsonObject } from '#engine/simulation/scenarios/json.ts';
import {
  isPacked,
  isPlain,
  type OpenedLink,
  openPlainLink,
  refuseMissingScenario,
  refuseUnknownScenario,
  type SplitLink,
  splitLink,
} from '#engine/simulation/scenarios/linkFormat.ts';
import { unpackLink } from '#engine/simulation/scenarios/linkPacking.ts';
import { openSplitLink } from '#engine/simulation/scenarios/linkReading.ts';
import { CARD_PANEL_ID, resolvePanelAlias } from '#engine/simulation/scenarios/migrations/panels.ts';
import type { Checked } from '#engine/simulation/scenarios/types.ts';
import { accept, describeValue, formatAlternatives, refuse } from '#engine/simulation/scenarios/validation.ts';
import { getWorldIdFromInput } from '#worlds/registry/inputWorld.ts';
import { ALL_PRESET_IDS, resolveWorldId } from '#worlds/registry/resolveWorldId.ts';
import { getLoadedWorld } from './catalogues.ts';
import { LONG_RUN_KEY, longRuns } from './longRuns.ts';
import { EDITOR_PANEL_ID, getPanelIds, PLAYGROUND_PANEL_ID } from './panelIds.ts';
import { getWorldModule, type WorldModule } from './worldModules.ts';

/** The opened link, or the world that must be loaded before it can be opened. */
export type OpenLinkResult = Checked<OpenedLink> | { readonly ok?: undefined; readonly missingWorld: WorldModule };

export function openLink(text: string): OpenLinkResult {
  const link = splitLink(text);
  if (!link.ok) return link;
  const content = isPacked(link.value) ? unpackLink(link.value) : accept(undefined);
  if (!content.ok) return content;
  const world = getWorldIdFromLink(link.value, content.value);
  if (!world.ok) return world;
  const module = getWorldModule(world.value);
  const loaded = module.get();
  if (loaded === undefined) return { missingWorld: module };
  if (isPlain(link.value)) return validatePanel(openPlainLink(link.value, loaded.catalogue));
  return validatePanel(openSplitLink(link.value, content.value, loaded.catalogue));
}

/** Opens a run that is too long for a link, if the page hasn't been reloaded since. */
export function openLongRun(id: string): OpenLinkResult {
  const run = longRuns.find(id);
  if (run === undefined)
    return refuse(LONG_RUN_KEY, 'this run was too long for a link, so open its log or its file again');
  const module = getWorldModule(run.scenario.world);
  return module.get() ? validatePanel(accept({ ...run, engine: ENGINE_VERSION })) : { missingWorld: module };
}

/** Validates the link's panel ID, and resolves an alias. The link parser can't, because it doesn't know the player's panels. */
function validatePanel(opened: Checked<OpenedLink>): Checked<OpenedLink> {
  if (!opened.ok) return opened;
  const view = resolvePanelAlias(opened.value.view);
  const resolved = accept({ ...opened.value, view });
  const { panel } = view;
  if (panel === undefined) return resolved;
  const world = getLoadedWorld(opened.value.scenario.world);
  const ids: readonly string[] = world === undefined ? [] : getPanelIds(world);
  if ([...ids, CARD_PANEL_ID, EDITOR_PANEL_ID, PLAYGROUND_PANEL_ID].includes(panel)) return resolved;
  return refuse(
    'p',
    `the link's p (panel) is ${describeValue(panel)}: expected ${formatAlternatives(ids, ids.length)}`,
  );
}

/** Finds a link's world id. `content` is the result of `unpackLink`, or undefined for a short link. */
function getWorldIdFromLink({ keys }: SplitLink, content: JsonObject | undefined): Checked<string> {
  if (content !== undefined) {
    const world = getWorldIdFromInput(content);
    return world.ok ? world : refuse('link', `in the link, ${world.problem.sentence}`);
  }
  const preset = keys.get('s');
  if (preset === undefined) return refuseMissingScenario();
  const world = resolveWorldId({ preset });
  return world.ok ? world : refuseUnknownScenario(preset, ALL_PRESET_IDS);
}
