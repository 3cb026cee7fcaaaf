/** Normalises a published site's URL to the base for links. Returns undefined unless it is an HTTP(S) URL. */
export function toSiteBaseUrl(url: string | undefined): string | undefined {
  if (url === undefined || !/^https?:\/\//.test(url) || !URL.canParse(url)) return undefined;
  const { origin, pathname } = new URL(url);
  return `${origin}${pathname.replace(/(\/index\.html|\/*)$/, '/')}`;
}
