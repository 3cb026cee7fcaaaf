import { findForWorld } from '#worlds/registry/ids.ts';
import { listProgramIds } from '#worlds/registry/programIds.ts';
import { TOUR_OF_WORLD } from '#worlds/registry/tours.ts';
import { to } from '../../../state/route.ts';
import { useSession } from '../../session/useSession.ts';

/** The open world's last program, or the list of programs if it has none. */
export function useProgramHref(): string {
  const id = useSession(({ world }) => listProgramIds(world.id).at(-1));
  return id === undefined ? to.programs : to.build(id);
}

/** The open world's tour. Only a playground has it, because it would give away a scenario's bet. */
export function useTourHref(): string | undefined {
  const name = useSession(({ world, isPlayground }) => isPlayground && findForWorld(TOUR_OF_WORLD, world.id)?.name);
  return name ? to.tour(name) : undefined;
}
