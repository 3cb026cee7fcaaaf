import { useMemo } from 'react';
import type { World } from '../../../simulation/scenarios/types.ts';
import { withControlLabels } from '../controlLabels.ts';
import { isShallowEqual, useSession } from '../useSession.ts';

/** The run's world, with its controls' labels. */
export function useLabelledWorld(): World {
  const run = useSession(({ world, scenario, isPlayground }) => ({ world, scenario, isPlayground }), isShallowEqual);
  return useMemo(() => withControlLabels(run), [run]);
}
