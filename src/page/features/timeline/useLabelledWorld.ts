import { useMemo } from 'react';
import type { World } from '#engine/simulation/scenarios/types.ts';
import { isShallowEqual, useSession } from '../session/useSession.ts';
import { withControlLabels } from './controlLabels.ts';

/** The run's world, with its controls' labels. */
export function useLabelledWorld(): World {
  const run = useSession(({ world, scenario, isPlayground }) => ({ world, scenario, isPlayground }), isShallowEqual);
  return useMemo(() => withControlLabels(run), [run]);
}
