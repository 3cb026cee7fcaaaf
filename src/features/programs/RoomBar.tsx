import { useEffect } from 'react';
import { useParticipant } from '../../state/liveSession.ts';
import type { RunStore } from './pageStore.ts';
import { getPassedInOrder } from './programStore.ts';

/** In a live room, submits the participant's own code whenever it runs, and says so. */
export function RoomBar({ store }: { readonly store: RunStore }) {
  const participant = useParticipant();
  const { program } = store;
  const isOwn = store.kind === 'browser' && store.getState().link === undefined;
  useEffect(() => {
    if (participant === undefined || !isOwn) return;
    return store.subscribe(({ ranCode: code, results }, before) => {
      // Code that doesn't compile gets no grade, and leaves the submitted version in place.
      const hasNewGrade = results !== before.results && Object.keys(results).length > 0;
      if (!hasNewGrade || code === program.starter) return;
      participant.reportProgram({ program: program.id, passed: getPassedInOrder(program, results), code });
    });
  }, [participant, isOwn, store, program]);
  return participant && <participant.ProgramBar programId={isOwn ? program.id : undefined} />;
}
