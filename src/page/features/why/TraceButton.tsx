import { getJobName } from '#engine/simulation/scenarios/names.ts';
import type { SideName } from '#engine/simulation/scenarios/types.ts';
import { Button } from '../../ui/index.ts';
import { openCard } from '../session/cards/openCard.ts';
import { getSideSession } from '../session/sides.ts';
import { useSession, useSessionStore } from '../session/useSession.ts';

/** Opens a job's card. In a comparison, `side` chooses the run. */
export function TraceButton({ job, side }: { readonly job: number; readonly side?: SideName }) {
  const session = useSessionStore();
  const noun = useSession((state) => getJobName(state.world));
  return (
    <Button
      size="small"
      onClick={() => openCard(side ? getSideSession(session, side) : session, { kind: 'job', id: job })}
    >
      {`Open ${noun} ${job}’s trace`}
    </Button>
  );
}
