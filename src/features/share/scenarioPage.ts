import type { LinkView } from '../../simulation/scenarios/linkFormat.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { linkOf } from '../../state/address.ts';
import { presetHere } from '../../state/catalogues.ts';
import { isListed } from '../../worlds/worldIndex.ts';

/** What the page need not say: it means the library's run, in this engine. */
const KNOWN_KEYS = /^(s|r|e)=/;

/**
 * The address of a library scenario's own page, which shows a preview where it is shared and then opens the link. Undefined for a
 * run that was changed, and where the site has no such pages (`scripts/previews.ts`).
 */
export function scenarioPage({ preset }: Scenario, link: string, view: LinkView): string | undefined {
  const pages = document.querySelector<HTMLMetaElement>('meta[name="scenario-pages"]')?.content;
  const known = presetHere(preset);
  if (pages === undefined || known === undefined || !isListed(preset) || linkOf(known, view) !== link) return undefined;
  const keys = link.slice(link.indexOf('?') + 1).split('&');
  const more = keys.filter((key) => !KNOWN_KEYS.test(key)).join('&');
  return new URL(`${pages}${preset}/${more && `#${more}`}`, location.href).href;
}
