import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import { splitFragment, to } from '../state/route.ts';
import { findPlaceInPlan } from '../state/workshopProgress.ts';

/** The real address of one that people guess from the header's labels. Undefined for any other address. */
export function resolveAlias(fragment: string): string | undefined {
  const { path, query } = splitFragment(fragment);
  const [section, ...rest] = path.split('/').filter((part) => part !== '');
  const href = findSectionHref(section, rest.join('/'), query);
  const search = String(query);
  if (href === undefined || search === '') return href;
  return `${href}${href.includes('?') ? '&' : '?'}${search}`;
}

function findSectionHref(section: string | undefined, subPath: string, query: URLSearchParams): string | undefined {
  switch (section) {
    case 'troubleshoot':
      return to.failures(subPath);
    case 'tour':
      return subPath === '' ? to.tours : undefined;
    case 'tours':
      return subPath === '' ? to.tours : `#/tour/${subPath}`;
    case 'workshops':
      if (subPath === '') return undefined;
      return findLessonHref(subPath, query) ?? `#/workshop/${subPath}`;
    case 'workshop':
      // `WorkshopAddressPage` has the rest, so that it stays out of the first load.
      return subPath === '' ? to.workshops : findLessonHref(subPath, query);
    case 'play':
      // Any other key belongs to a link that has lost its scenario, which the player explains.
      return subPath === '' && [...query.keys()].every((key) => key === 'theme') ? to.playground : undefined;
    case 'playground': {
      const hasScenario = query.has('s') || query.has('d');
      if (hasScenario) return '#/play';
      return subPath === '' ? to.playground : to.play(findSetup(subPath) ?? subPath);
    }
    default:
      return undefined;
  }
}

const toSlug = (name: string): string => name.toLowerCase().replaceAll(' ', '-');

function findLessonHref(slug: string, query: URLSearchParams): string | undefined {
  const found = workshops.find(({ number, title, lesson }) => [String(number), toSlug(title), lesson].includes(slug));
  if (found === undefined) return undefined;
  const place = findPlaceInPlan(found.lesson, {}, query);
  return to.lesson(found.lesson, place?.stage, place?.step);
}

function findSetup(slug: string): string | undefined {
  const listings = Object.values(PLAYGROUNDS).flatMap((tab) => [tab, ...tab.setups]);
  return listings.find(({ name }) => toSlug(name) === slug)?.preset;
}
