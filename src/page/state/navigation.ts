import { isPlaygroundId } from '#engine/simulation/scenarios/playgroundPreset.ts';
import { PLAYGROUNDS, type WorldTab } from '#worlds/registry/playgrounds.ts';
import { getNextDetourState } from './lessonPosition.ts';
import { parseRoute, to } from './route.ts';
import { isString } from './storage.ts';
import { readTabValue, writeTabValue } from './tabStorage.ts';

/*
 * The site's own navigation resumes a set-up, whereas the same URL from outside opens it afresh. So the request to
 * resume is in the history entry, where `playgroundTabs.ts` finds it.
 */

/** For a link that stands for all set-ups, or for its world's: it leads to the one used last. Anchors set `data-resumes`. */
export type ResumeScope = 'playground' | 'world';

/** Any other key describes a particular run. */
const PLAIN_LINK_KEYS: readonly string[] = ['s', 'theme', 'view'];

const LAST_SETUP_KEY = 'lockstep.setup';
const getLastSetupKey = (tab: WorldTab) => `${LAST_SETUP_KEY}.${tab.preset}`;

const findWorldTab = (preset: string | undefined): WorldTab | undefined =>
  Object.values(PLAYGROUNDS).find(({ setups }) => setups.some((setup) => setup.preset === preset));

let getOpenSetup: (() => string | undefined) | undefined;

/** While the player is open, it tells which set-up it shows. */
export function setOpenSetupGetter(getter: typeof getOpenSetup): void {
  getOpenSetup = getter;
}

export function saveLastSetup(preset: string): void {
  const tab = findWorldTab(preset);
  if (tab === undefined) return;
  writeTabValue(LAST_SETUP_KEY, preset);
  writeTabValue(getLastSetupKey(tab), preset);
}

function findLastSetup(scope: ResumeScope, tab: WorldTab): string | undefined {
  const key = scope === 'world' ? getLastSetupKey(tab) : LAST_SETUP_KEY;
  const recent = [getOpenSetup?.(), readTabValue(key, isString)];
  return recent.find((preset) => (scope === 'world' ? findWorldTab(preset) === tab : findWorldTab(preset)));
}

/** The set-up that a link resumes. Undefined if it leads to another page, or to a particular run. */
function findSetupLink(
  href: string,
  scope?: ResumeScope,
): { readonly preset: string; readonly href: string } | undefined {
  const { page, query } = parseRoute(href);
  const linked = query.get('s') ?? '';
  const isPlain = page === 'play' && [...query.keys()].every((key) => PLAIN_LINK_KEYS.includes(key));
  if (!isPlain || !isPlaygroundId(linked)) return undefined;
  const tab = findWorldTab(linked);
  const preset = (scope && tab && findLastSetup(scope, tab)) ?? linked;
  query.set('s', preset);
  return { preset, href: `#/play?${query}` };
}

/** For the history entry that *Tell your incident* leads to, and for the set-ups that the user chooses from there. */
export const NEW_STORY_STATE = { isNewStory: true };

export const isNewStory = (): boolean => history.state?.isNewStory === true;

/** Goes to one of the site's routes. A set-up opens as the user left it, or stays if it is already open. */
export function navigate(href: string, scope?: ResumeScope): void {
  const setup = findSetupLink(href, scope);
  if (setup === undefined) return location.assign(href);
  if (setup.preset === getOpenSetup?.()) return;
  history.pushState({ opensTab: true, ...getNextDetourState(), ...(isNewStory() && NEW_STORY_STATE) }, '', setup.href);
  window.dispatchEvent(new PopStateEvent('popstate', { state: history.state }));
}

/** Opens a link in a new history entry, even if the URL is the same, because the user may have moved on from its moment. */
export function openAfresh(link: string, state: object | null = null): void {
  history.pushState(state, '', link);
  window.dispatchEvent(new HashChangeEvent('hashchange'));
}

/** The document's click listener, so that every link to a set-up resumes it, whichever page renders it. */
export function resumeClickedSetup(event: MouseEvent): void {
  const link = event.target instanceof Element ? event.target.closest<HTMLAnchorElement>('a[href^="#"]') : null;
  const isModified = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey || event.button !== 0;
  if (link === null || link.target || isModified || event.defaultPrevented || !findSetupLink(link.hash)) return;
  event.preventDefault();
  navigate(link.hash, link.dataset.resumes as ResumeScope | undefined);
}

/** Call at startup. Troubleshoot's static pages have no script, so only the referrer shows that a link was ours. */
export function resumeFromStaticPage(): void {
  if (history.state !== null || document.referrer === '') return;
  if (!document.referrer.startsWith(new URL('failures/', document.baseURI).href)) return;
  const setup = findSetupLink(location.hash, location.hash === to.playground ? 'playground' : undefined);
  if (setup !== undefined) history.replaceState({ opensTab: true }, '', setup.href);
}
