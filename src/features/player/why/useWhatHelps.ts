import { useEffect, useMemo, useState } from 'react';
import { findWhatHelps, type HelpSection } from '../../../forks/help/whatHelps.ts';
import { toPlaygroundRun } from '../../../forks/playgroundRun.ts';
import { runInSlices } from '../../../ui/runInSlices.ts';
import type { Playground } from '../../../worlds/shared/picture/playground.ts';
import { getUsualParameters } from '../../controls/playgroundMoves.ts';
import { useSessionStore } from '../../panels/useSession.ts';
import type { WhyQuery } from '../../panels/whyStore.ts';
import { getPlaygroundReading } from '../readout/usePlaygroundReading.ts';
import { chooseHelpAlarm, withSubjects } from './helpAlarm.ts';

const SLICE_MS = 8;

/** Runs the trials for the question with which the component mounts. Undefined if that is about no alarm's harm. */
export function useWhatHelps(query: WhyQuery, playground: Playground): readonly HelpSection[] | 'pending' | undefined {
  const session = useSessionStore();
  // Read once, because a step's link moves the playhead. During a seek, the reading is that of another moment.
  const [raised] = useState(() =>
    query.status !== undefined || session.getState().pendingSeekMicros !== undefined
      ? []
      : withSubjects(session, playground, getPlaygroundReading(session).raised),
  );
  const alarm = useMemo(() => chooseHelpAlarm(playground, raised, query), [playground, raised, query]);
  const [sections, setSections] = useState<readonly HelpSection[]>();
  const nowMicros = query.askedMicros;
  useEffect(() => {
    if (alarm === undefined) return;
    const usual = getUsualParameters(session.getState().opened);
    return runInSlices(
      findWhatHelps(toPlaygroundRun(session, playground), { alarm, nowMicros, usual }),
      SLICE_MS,
      setSections,
    );
  }, [session, playground, alarm, nowMicros]);
  return alarm && (sections ?? 'pending');
}
