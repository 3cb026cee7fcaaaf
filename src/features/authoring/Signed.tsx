import { useMemo } from 'react';
import { useSession } from '../panels/useSession.ts';
import { authorOf } from '../share/authorOf.ts';
import { Author } from './Author.tsx';

/** Says whose words a run brings along; nothing where they are ours. */
export function Signed() {
  const scenario = useSession((state) => state.scenario);
  const by = useMemo(() => authorOf(scenario), [scenario]);
  if (by === undefined) return null;
  return <Author by={by || undefined} />;
}
