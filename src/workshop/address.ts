import type { LinkView } from '../scenarios/linkForm.ts';
import type { Scenario } from '../scenarios/types.ts';
import type { Arrival } from '../ui/index.ts';
import { arrivalOf, catalogueOf } from './catalogues.ts';
import { openLink } from './opening.ts';
import { packing } from './packing.ts';

/**
 * The link to a scenario in the present engine, undefined where it is none that can be opened again, and where what
 * it needs has not come (`missingForLinks`): then `withLinkOf` waits for it.
 */
export function linkOf(scenario: Scenario, view: LinkView = {}): string | undefined {
  return packing.here()?.linkTo(scenario, view, catalogueOf(scenario.world));
}

/** Writing a link needs the packing code, and often the world's library. Returns the first of them that has not arrived yet. */
export const missingForLinks = (world: string): Arrival<unknown> | undefined =>
  [packing, arrivalOf(world)].find((part) => part !== undefined && part.here() === undefined);

/**
 * Does something with the link to a scenario: at once, or when what it needs has come. It does nothing if the scenario has no link, and
 * calls `onMissing` if a part could not be fetched.
 */
export function withLinkOf(
  scenario: Scenario,
  view: LinkView,
  use: (link: string) => void,
  onMissing = () => {},
): void {
  const link = linkOf(scenario, view);
  if (link !== undefined) use(link);
  else
    missingForLinks(scenario.world)
      ?.load()
      .then(() => withLinkOf(scenario, view, use, onMissing), onMissing);
}

/** The link to a scenario, undefined where none would open again: the scenario is bad, or too large for a link. */
export function readableLinkOf(scenario: Scenario, view: LinkView = {}): string | undefined {
  const link = linkOf(scenario, view);
  return link !== undefined && openLink(link).ok ? link : undefined;
}

/** The link as it stands in a lesson's address, so that the lesson stays with the run. */
export function inLesson(link: string, lesson: string | undefined, stage: string | undefined): string {
  if (lesson === undefined) return link;
  const query = link.slice(link.indexOf('?') + 1);
  return `#/learn/${lesson}?${stage === undefined ? '' : `stage=${stage}&`}${query}`;
}
