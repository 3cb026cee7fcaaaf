import type { LinkView } from '../simulation/scenarios/linkFormat.ts';
import { linkTo } from '../simulation/scenarios/linkPacking.ts';
import type { Scenario } from '../simulation/scenarios/types.ts';
import { catalogueOf } from './catalogues.ts';
import { openLink } from './opening.ts';

/** The link to a scenario of a loaded world, in the current engine. Undefined if the scenario is invalid. */
export function linkOf(scenario: Scenario, view: LinkView = {}): string | undefined {
  return linkTo(scenario, view, catalogueOf(scenario.world));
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
