import type { LinkView } from '#engine/simulation/scenarios/linkFormat.ts';
import { isPlaygroundPreset } from '#engine/simulation/scenarios/playgroundPreset.ts';
import type { SessionState } from '#runs/playback/types.ts';
import { isListed } from '#worlds/registry/worldIndex.ts';
import { getOtherSiteUrl, isServedLive } from '../../state/absoluteUrl.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { isRound } from '../../state/gameRound.ts';
import { isCustomLessonId } from '../../state/lessonPosition.ts';
import { createLink, createPublicLink, toLessonLink } from '../../state/links.ts';
import type { LessonPlace } from '../../state/positionStore.ts';
import { writeStoryLink } from '../../state/storyLink.ts';
import { listTextKeys, readSavedText } from '../../state/texts/savedText.ts';
import { RULE_PREFIX } from '../../state/texts/textKeys.ts';
import { getCounterfactualKeys } from '../../state/viewLink.ts';
import { getPlayground } from '../../state/worldModules.ts';
import { toWorkshopPageId, toWorldPageId } from './previewPages.ts';
import { getScenarioAuthor } from './scenarioAuthor.ts';

type SharedRun = Pick<SessionState, 'scenario' | 'opened' | 'isPlayground' | 'edited'>;

type SharedLink = {
  /** The fragment that opens the run alone. */
  readonly runLink: string;
  /** The fragment that opens the run, and its step if it is in a workshop. */
  readonly link: string;
  /** The address that forwards to `link`, relative to the folder of the preview pages. */
  readonly previewPath: string;
};

/** Link parameters that a scenario's preview page already implies: its preset, seed and engine version. */
const IMPLIED_PARAMETERS = /^(s|r|e)=/;

/** What *Share* passes on. Undefined if the scenario is invalid. */
export function createSharedLink(
  run: SharedRun,
  view: LinkView,
  place: LessonPlace | undefined,
): SharedLink | undefined {
  const runLink = createPublicLink(run.scenario, view);
  if (runLink === undefined) return undefined;
  const isInWorkshop = place !== undefined && place.lesson !== '' && !isCustomLessonId(place.lesson);
  if (!isInWorkshop) return { runLink, link: runLink, previewPath: getRunPreviewPath(run, view, runLink) };
  const link = isHiddenByStep(run) ? runLink : toLessonLink(runLink, place.lesson, place.stage, place.step, place.plan);
  return { runLink, link, previewPath: `${toWorkshopPageId(place.lesson)}/${link}` };
}

/** A story leaves a workshop's step behind, so it has its playground's preview page. */
export function createSharedStoryLink(run: SessionState, viewMs: number): Omit<SharedLink, 'runLink'> | undefined {
  const link = writeStoryLink(run, { viewMs, ...getCounterfactualKeys(run) }, createPublicLink);
  return link === undefined ? undefined : { link, previewPath: getRunPreviewPath(run, {}, link) };
}

/** Whether a step would show the recipient its own editor, game or text in place of the sender's work. */
function isHiddenByStep({ scenario, opened, edited }: SharedRun): boolean {
  const hasOwnCode = scenario.code !== undefined && isLearnersCode(scenario.code);
  const isPlayedRound = edited && isRound(scenario);
  // A step may itself open a variant with other text than its preset's.
  const hasOwnText = getScenarioAuthor(scenario) !== getScenarioAuthor(opened);
  return hasOwnCode || isPlayedRound || hasOwnText;
}

/** An exercise saves what the learner writes, but not its starter. */
const isLearnersCode = (code: string): boolean =>
  listTextKeys(RULE_PREFIX).some((key) => readSavedText(key).code === code);

function getRunPreviewPath({ scenario, isPlayground }: SharedRun, view: LinkView, link: string): string {
  const { preset, world } = scenario;
  const builtIn = getLoadedPreset(preset);
  if (builtIn !== undefined && isPlaygroundPreset(scenario)) return `${preset}/${link}`;
  if (isPlayground) return `${getPlayground(scenario).preset}/${link}`;
  // A scenario's page has its question, its outcome and maybe a vendor, and any change may make those untrue.
  const hasOwnPage = builtIn !== undefined && isListed(preset) && createLink(builtIn, view) === link;
  if (!hasOwnPage) return `${toWorldPageId(world)}/${link}`;
  const keys = link.slice(link.indexOf('?') + 1).split('&');
  const extra = keys.filter((key) => !IMPLIED_PARAMETERS.test(key)).join('&');
  return `${preset}/${extra && `#${extra}`}`;
}

/** Undefined if the site has no preview pages (see `scripts/pictures/previews.ts`), or if this is only a local copy of it. */
export function getPreviewPageUrl(previewPath: string): string | undefined {
  const folder = document.querySelector<HTMLMetaElement>('meta[name="scenario-pages"]')?.content;
  const isLocalCopy = isServedLive() || getOtherSiteUrl() !== undefined;
  return folder === undefined || isLocalCopy ? undefined : new URL(folder + previewPath, location.href).href;
}
