import { useMemo } from 'react';
import { useSession } from '../../panels/useSession.ts';
import { Author } from './Author.tsx';
import { authorOf } from './authorOf.ts';

/** Says whose words a run brings along; nothing where they are ours. */
export function Signed() {
  const scenario = useSession((state) => state.scenario);
  // More can be said when the world's library is here.
  const world = useSession((state) => state.world);
  const by = useMemo(() => authorOf(scenario), [scenario, world]);
  if (by === undefined) return null;
  return <Author by={by || undefined} />;
}
