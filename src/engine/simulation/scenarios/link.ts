import type { Catalogue } from './catalogue.ts';
import { isPacked, type OpenedLink, splitLink } from './linkFormat.ts';
import { unpackLink } from './linkPacking.ts';
import { openSplitLink } from './linkReading.ts';
import type { Checked } from './types.ts';
import { accept } from './validation.ts';

export {
  type LinkView,
  linkClass,
  type OpenedLink,
  parseAppearance,
} from './linkFormat.ts';
export { writeLink } from './linkPacking.ts';

/**
 * Parses and validates a link: a fragment starting at `#/` or a full URL, even if it was percent-encoded in transit.
 * Never throws, clamps or guesses: a bad link yields a one-sentence error. For the CLI and tests, where all worlds are
 * loaded. The page runs the steps separately, because it must load the link's world in between.
 */
export function readLink(text: unknown, catalogue: Catalogue): Checked<OpenedLink> {
  const link = splitLink(text);
  if (!link.ok) return link;
  const content = isPacked(link.value) ? unpackLink(link.value) : accept(undefined);
  return content.ok ? openSplitLink(link.value, content.value, catalogue) : content;
}
