import { capitalize } from '#common/utils/text.ts';
import { type CloudService, cloudTable } from '#engine/curriculum/reference/cloud.ts';
import { getCloudHref } from '../../../state/serviceLinks.ts';

const PROVIDERS = [
  ['aws', 'AWS'],
  ['azure', 'Azure'],
  ['google', 'Google'],
] as const;

/** `address` is a fragment. */
export type ProviderLinks = Readonly<{ provider: string; links: readonly { title: string; address: string }[] }>;

/**
 * The scenarios of a workshop's cloud services. A service in several rows gets the scenario that has its own words.
 * A plan passes the presets that it has `played`, and gets only the services that behave like one of those.
 */
export function getCloudLinks(workshopNumber: number, played?: readonly string[]): readonly ProviderLinks[] {
  const rows = cloudTable.filter(({ workshops }) => workshops.includes(workshopNumber));
  const isTaught = (entry: CloudService) =>
    played === undefined || ('preset' in entry && played.includes(entry.preset));
  return PROVIDERS.flatMap(([key, provider]) => {
    const entries = rows.flatMap((row) => row[key]).filter(isTaught);
    const links = [...new Set(entries.map(({ name }) => name))].map((name) => {
      const named = entries.filter((entry) => entry.name === name);
      return { title: capitalize(name), address: getCloudHref(named.find((entry) => 'service' in entry) ?? named[0]!) };
    });
    return links.length === 0 ? [] : { provider, links };
  });
}
