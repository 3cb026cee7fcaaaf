import { to } from '../../../state/route.ts';
import { findForWorld } from '../../../worlds/registry/ids.ts';
import { PROGRAM_IDS } from '../../../worlds/registry/programIds.ts';
import { useSession } from '../../panels/useSession.ts';

/** The open world's program, or the list of programs if it has none. */
export function useProgramHref(): string {
  const id = useSession(({ world }) => findForWorld(PROGRAM_IDS, world.id));
  return id === undefined ? to.programs : to.build(id);
}
