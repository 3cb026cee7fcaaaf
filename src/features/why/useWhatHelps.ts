import { useEffect, useState } from 'react';
import { findMissedSteps, type MissedSteps } from '../../dares/missedSteps.ts';
import type { Topic } from '../../forks/help/offers.ts';
import { findWhatHelps, type Help } from '../../forks/help/whatHelps.ts';
import { toPlaygroundRun } from '../../forks/playgroundRun.ts';
import type { Task } from '../../forks/task.ts';
import type { Micros } from '../../simulation/kernel/types.ts';
import { listDareIds } from '../../state/viewLink.ts';
import { runInSlices } from '../../ui/runInSlices.ts';
import { getUsualParameters } from '../controls/playgroundMoves.ts';
import { usePlayground } from '../controls/usePlayground.ts';
import { dareTrackers } from '../session/dareTrackers.ts';
import { useSessionStore } from '../session/useSession.ts';

const SLICE_MS = 8;

/** Once the trials have ended, there is no `help` only if the run can't be played ahead. */
export type HelpSearch = {
  readonly isPending: boolean;
  readonly help: Help | undefined;
  readonly missedSteps?: MissedSteps | undefined;
};

/** Runs the trials of one question between the frames. */
export function useWhatHelps(topic: Topic, nowMicros: Micros): HelpSearch {
  const session = useSessionStore();
  const playground = usePlayground();
  const [search, setSearch] = useState<HelpSearch>({ isPending: true, help: undefined });
  useEffect(() => {
    const state = session.getState();
    const run = toPlaygroundRun(session, playground);
    function* findOffers(): Task<HelpSearch> {
      const help = yield* findWhatHelps(run, { ...topic, nowMicros, usual: getUsualParameters(state.opened) });
      const tracker = listDareIds(run.scenario).length > 0 ? dareTrackers.get(session) : undefined;
      const index = session.getState().dareIndex;
      if (!help || !tracker || index === undefined) return { isPending: false, help };
      return { isPending: false, help, missedSteps: yield* findMissedSteps(run, help, { tracker, index }, nowMicros) };
    }
    return runInSlices(findOffers(), SLICE_MS, setSearch);
  }, [session, playground, topic, nowMicros]);
  return search;
}
