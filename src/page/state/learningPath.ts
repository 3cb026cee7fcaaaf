import { sumBy } from '#common/utils/math.ts';
import { getForWorld } from '#worlds/registry/ids.ts';
import { PLAYGROUNDS } from '#worlds/registry/playgrounds.ts';
import { TOUR_OF_WORLD } from '#worlds/registry/tours.ts';
import { workshops } from '#worlds/registry/workshops/workshops.prepared.ts';
import { useFinishedTours } from './finishedTours.ts';
import { to } from './route.ts';
import { useSolvedDares } from './solvedDares.ts';
import { getResumeLink, useWorkshopPlaces } from './workshopProgress.ts';

/* Every system has the same three steps: understand it in the tour, break it in the playground, and go deeper in the workshop. */

export const DARES_PER_SETUP = 3;

/** The three steps of a world, with this browser's progress in each. */
export function useLearningPath(world: string) {
  const { name } = getForWorld(TOUR_OF_WORLD, world);
  const workshop = workshops.find((candidate) => candidate.world === world)!;
  const place = useWorkshopPlaces(workshops)[workshop.lesson];
  const solvedIds = useSolvedDares();
  const setups = getForWorld(PLAYGROUNDS, world).setups.map((setup) => ({
    ...setup,
    // The stored list may name dares that don't exist.
    solvedCount: Math.min(DARES_PER_SETUP, solvedIds.filter((id) => id.startsWith(`${setup.preset}/`)).length),
  }));
  const solvedCount = sumBy(setups, (setup) => setup.solvedCount);
  const dareCount = setups.length * DARES_PER_SETUP;
  return {
    tour: { href: to.tour(name), isFinished: useFinishedTours().includes(name) },
    playground: {
      href: to.play(setups[0]!.preset),
      isFinished: solvedCount === dareCount,
      setups,
      solvedCount,
      dareCount,
    },
    workshop: {
      href: getResumeLink(workshop, place),
      isFinished: place?.isFinished === true,
      isBegun: place !== undefined,
      name: `Workshop ${workshop.number}`,
    },
  };
}

export const describeSolved = (solvedCount: number, dareCount = DARES_PER_SETUP): string =>
  `${solvedCount} of ${dareCount} dares solved`;
