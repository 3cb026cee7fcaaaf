import { toSiteBaseUrl } from '#cli/live/site.ts';

/** Returns `SITE_URL`, the address of the published site, with a final slash. Undefined if the variable is not set. */
export function getSiteUrl(env: NodeJS.ProcessEnv): string | undefined {
  const given = env.SITE_URL?.trim();
  if (!given) return undefined;
  const url = toSiteBaseUrl(given);
  if (url === undefined)
    throw new Error(
      `SITE_URL is ${JSON.stringify(given)}: expected the address that the site will have, such as https://example.org/lockstep/.`,
    );
  return url;
}
