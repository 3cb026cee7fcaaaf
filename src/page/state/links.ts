import type { Plan } from '#engine/curriculum/plan.ts';
import { withoutWithheldText } from '#engine/simulation/scenarios/authorsText.ts';
import { MAX_BLOB_BYTES } from '#engine/simulation/scenarios/blob.ts';
import { type LinkView, MAX_LINK_LENGTH } from '#engine/simulation/scenarios/linkFormat.ts';
import { createLinkWriter, type LinkWriter } from '#engine/simulation/scenarios/linkPacking.ts';
import type { Scenario } from '#engine/simulation/scenarios/types.ts';
import { getCatalogue, getLoadedPreset } from './catalogues.ts';
import { longRuns } from './longRuns.ts';
import { type OpenLinkResult, openLink } from './openLink.ts';
import { to } from './route.ts';
import { isString } from './storage.ts';
import { readTabValue, writeTabValue } from './tabStorage.ts';

/** The URL, the draft and *Share* link to the same scenario, each with another view. */
const writers = new WeakMap<Scenario, LinkWriter>();

/**
 * Creates a link to a scenario of a loaded world, for the current engine version. Undefined if the scenario is invalid.
 */
export function createLink(scenario: Scenario, view: LinkView = {}): string | undefined {
  const write = writers.get(scenario) ?? createLinkWriter(scenario, getCatalogue(scenario.world));
  if (write !== undefined) writers.set(scenario, write);
  return write?.(view);
}

/** Like `createLink`, but also undefined if the link would fail to open, for example because it is too long. */
export function createVerifiedLink(scenario: Scenario, view: LinkView = {}): string | undefined {
  const link = createLink(scenario, view);
  return link !== undefined && openLink(link).ok ? link : undefined;
}

/** A blob holds a part of its scenario, and at most this much more: removed fields and padding. */
const MAX_BLOB_OVERHEAD_BYTES = 1_024;

/** Opening a link validates its whole script again, so only a run near the limit is tried. */
function fitsInLink(scenario: Scenario): boolean {
  const link = createLink(scenario);
  if (link === undefined || link.length > MAX_LINK_LENGTH) return false;
  const bytes = new TextEncoder().encode(JSON.stringify(scenario)).length;
  return bytes + MAX_BLOB_OVERHEAD_BYTES <= MAX_BLOB_BYTES || openLink(link).ok === true;
}

const tooLongCache = new WeakMap<Scenario, boolean>();

/** Whether a valid scenario's link would not open, because it is too long, packed or unpacked. */
export function isTooLongForLink(scenario: Scenario): boolean {
  const isTooLong = tooLongCache.get(scenario) ?? !fitsInLink(scenario);
  tooLongCache.set(scenario, isTooLong);
  return isTooLong;
}

const publicRuns = new WeakMap<Scenario, Scenario>();

/** A run as others may get it: without the words that a change has withheld. */
export function toPublicRun(scenario: Scenario): Scenario {
  const run = publicRuns.get(scenario) ?? withoutWithheldText(scenario, getLoadedPreset(scenario.preset));
  publicRuns.set(scenario, run);
  return run;
}

/** A link for others. */
export const createPublicLink = (scenario: Scenario, view: LinkView = {}): string | undefined =>
  createLink(toPublicRun(scenario), view);

const getWholeRunKey = (publicRun: Scenario): string => `lockstep.withheld.${createLink(publicRun)}`;

/** People copy the address bar, so a story's withheld words stay in this tab's storage instead, if that takes them. */
export function createTabLink(scenario: Scenario, view: LinkView = {}): string | undefined {
  if (scenario.story === undefined) return createLink(scenario, view);
  const run = toPublicRun(scenario);
  // Words that have since been deleted must not return.
  const isKept = writeTabValue(getWholeRunKey(run), run === scenario ? undefined : createLink(scenario));
  return createLink(isKept ? run : scenario, view);
}

/** Opens a link with the words that `createTabLink` has kept for it. */
export function openTabLink(text: string): OpenLinkResult {
  const opened = openLink(text);
  if (!opened.ok || opened.value.scenario.story === undefined) return opened;
  const wholeLink = readTabValue(getWholeRunKey(opened.value.scenario), isString);
  const whole = wholeLink === undefined ? undefined : openLink(wholeLink);
  return whole?.ok ? { ...opened, value: { ...opened.value, scenario: whole.value.scenario } } : opened;
}

/** An address that opens the run in this tab, even if the run is too long for a link. */
export const createAddress = (scenario: Scenario, view: LinkView = {}): string | undefined =>
  isTooLongForLink(scenario) ? longRuns.keep(scenario, view) : createTabLink(scenario, view);

/** Rewrites a playground link as a lesson URL, so that the lesson stays open with the run. */
export function toLessonLink(
  link: string,
  lesson: string | undefined,
  stage?: string,
  step?: string,
  plan?: Plan,
): string {
  if (lesson === undefined) return link;
  const place = to.lesson(lesson, stage, step, plan);
  return `${place}${place.includes('?') ? '&' : '?'}${link.slice(link.indexOf('?') + 1)}`;
}

/** A link to a playground, whose world need not be loaded. */
export const toPlaygroundLink = (preset: string, theme: string | undefined): string =>
  `#/play?s=${preset}${theme ? `&theme=${theme}` : ''}`;
