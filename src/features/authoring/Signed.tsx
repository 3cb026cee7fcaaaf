import { useMemo } from 'react';
import { useSession } from '../panels/useSession.ts';
import { authorOf } from '../share/authorOf.ts';
import { Author } from './Author.tsx';

/** Byline of the current scenario. Renders nothing for built-in text. */
export function Signed() {
  const scenario = useSession((state) => state.scenario);
  const by = useMemo(() => authorOf(scenario), [scenario]);
  if (by === undefined) return null;
  return <Author by={by || undefined} />;
}
