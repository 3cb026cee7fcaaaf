import { useMemo } from 'react';
import { useSession } from '../session/useSession.ts';
import { getScenarioAuthor } from '../share/scenarioAuthor.ts';
import { Byline } from './Byline.tsx';

/** Byline of the current scenario. Renders nothing for built-in text. */
export function ScenarioByline() {
  const scenario = useSession((state) => state.scenario);
  const by = useMemo(() => getScenarioAuthor(scenario), [scenario]);
  if (by === undefined) return null;
  return <Byline by={by || undefined} />;
}
