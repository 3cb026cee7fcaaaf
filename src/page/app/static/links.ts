import { parseRoute } from '../../state/route.ts';

/* Paths are relative to the site's root, and end with a slash. */

export const INDEX_PATH = 'failures/';

export const getFailurePath = (pageId: string): string => `${INDEX_PATH}${pageId}/`;

export const getPathToRoot = (path: string): string => path.replace(/[^/]+/g, '..');

/** Points the routes in a page's markup to their static pages, or else into the app. */
export function resolveLinks(markup: string, path: string): string {
  const root = getPathToRoot(path);
  // React escapes the quotes in text, so this matches only attributes.
  return markup.replace(/ href="(#\/[^"]*)"/g, (_, href: string) => ` href="${root}${findStaticPath(href) ?? href}"`);
}

function findStaticPath(href: string): string | undefined {
  const route = parseRoute(href);
  if (route.page !== 'failures') return undefined;
  const isSearch = route.query.has('q');
  if (isSearch) return undefined;
  if (route.id !== undefined) return getFailurePath(`${route.world}/${route.id}`);
  const group = route.query.get('group');
  return group === null ? INDEX_PATH : `${INDEX_PATH}#${group}`;
}
