import { useEffect, useState } from 'react';
import type { Micros } from '#engine/simulation/kernel/types.ts';
import { findMissedSteps, findUndoneStep, type MissedStep, type MissedSteps } from '#runs/dares/missedSteps.ts';
import type { Topic } from '#runs/forks/help/offers.ts';
import { findWhatHelps, type Help } from '#runs/forks/help/whatHelps.ts';
import { toPlaygroundRun } from '#runs/forks/playgroundRun.ts';
import type { Task } from '#runs/forks/task.ts';
import type { Session } from '#runs/playback/session.ts';
import type { RowRun } from '#runs/stories/table/fixTable.ts';
import { listDareIds } from '../../state/viewLink.ts';
import { runInSlices } from '../../ui/runInSlices.ts';
import { usePlayground } from '../controls/usePlayground.ts';
import { dareTrackers } from '../session/dareTrackers.ts';
import { useSessionStore } from '../session/useSession.ts';
import { getUsualParameters } from '../session/usualParameters.ts';

const SLICE_MS = 8;

/** Once the trials have ended, there is no `help` only if the run can't be played ahead. */
export type HelpSearch = {
  readonly isPending: boolean;
  readonly help: Help | undefined;
  readonly missedSteps?: MissedSteps | undefined;
};

function findOpenDare(session: Session) {
  const { scenario, dareIndex: index } = session.getState();
  const tracker = listDareIds(scenario).length > 0 ? dareTrackers.get(session) : undefined;
  return tracker && index !== undefined ? { tracker, index } : undefined;
}

/** The dare's step that another past would undo. */
export function useUndoneStep({ script }: RowRun, nowMicros: Micros): MissedStep | undefined {
  const session = useSessionStore();
  const playground = usePlayground();
  const [step, setStep] = useState<MissedStep>();
  useEffect(() => {
    const dare = findOpenDare(session);
    return (
      dare &&
      runInSlices(findUndoneStep(toPlaygroundRun(session, playground), script, dare, nowMicros), SLICE_MS, setStep)
    );
  }, [session, playground, script, nowMicros]);
  return step;
}

/** Runs the trials of one question between the frames. */
export function useWhatHelps(topic: Topic, nowMicros: Micros): HelpSearch {
  const session = useSessionStore();
  const playground = usePlayground();
  const [search, setSearch] = useState<HelpSearch>({ isPending: true, help: undefined });
  useEffect(() => {
    const state = session.getState();
    const run = toPlaygroundRun(session, playground);
    function* findOffers(): Task<HelpSearch> {
      const help = yield* findWhatHelps(run, { ...topic, nowMicros, usual: getUsualParameters(state) });
      const dare = findOpenDare(session);
      if (!help || !dare) return { isPending: false, help };
      return { isPending: false, help, missedSteps: yield* findMissedSteps(run, help, dare, nowMicros) };
    }
    return runInSlices(findOffers(), SLICE_MS, setSearch);
  }, [session, playground, topic, nowMicros]);
  return search;
}
