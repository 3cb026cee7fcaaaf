import type { LinkView } from '../../simulation/scenarios/linkFormat.ts';
import type { Scenario } from '../../simulation/scenarios/types.ts';
import { getLoadedPreset } from '../../state/catalogues.ts';
import { createLink } from '../../state/links.ts';
import { isListed } from '../../worlds/worldIndex.ts';

/** Link parameters that the preview page already implies: the preset and its versions. */
const IMPLIED_PARAMETERS = /^(s|r|e)=/;

/**
 * URL of a preset's static page, which provides a link preview and then opens the run. Undefined if the run was changed
 * or the site has no such pages (see `scripts/previews.ts`).
 */
export function getPreviewPageUrl({ preset }: Scenario, link: string, view: LinkView): string | undefined {
  const pages = document.querySelector<HTMLMetaElement>('meta[name="scenario-pages"]')?.content;
  const builtIn = getLoadedPreset(preset);
  if (pages === undefined || builtIn === undefined || !isListed(preset) || createLink(builtIn, view) !== link)
    return undefined;
  const keys = link.slice(link.indexOf('?') + 1).split('&');
  const extra = keys.filter((key) => !IMPLIED_PARAMETERS.test(key)).join('&');
  return new URL(`${pages}${preset}/${extra && `#${extra}`}`, location.href).href;
}
